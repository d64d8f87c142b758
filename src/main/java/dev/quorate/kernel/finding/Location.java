package dev.quorate.kernel.finding;

/** What a finding is about, if its message does not say so. */
public sealed interface Location permits Position, Location.Named {

    /** No location: the message says what it is about. */
    Location NONE = new Named("");

    /** Something with a name: a member, a host, a setting. */
    record Named(String name) implements Location {
        @Override
        public String toString() {
            return name;
        }
    }
}
