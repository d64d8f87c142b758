package dev.quorate.adapter.etcd;

import java.util.List;

/**
 * A known problem in some releases of etcd.
 *
 * @param fixed the releases that fix it
 * @param source where it is documented
 * @param command the etcdctl command, or the flag of etcd, that triggers it; empty if none does
 */
public record Advisory(
        Severity severity, List<Range> affected, String fixed, String what, String source, String command) {

    /** Most severe first. */
    public enum Severity {
        NEVER_RUN("never run"),
        CRITICAL("critical"),
        HIGH("high"),
        SECURITY("security"),
        UPGRADE("upgrade"),
        MEDIUM("medium"),
        LOW("low");

        private final String text;

        Severity(String text) {
            this.text = text;
        }

        /** Whether it is worth a warning, and not only a note. */
        public boolean warns() {
            return compareTo(SECURITY) <= 0;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    /** Both ends are included. */
    public record Range(EtcdVersion from, EtcdVersion to) {
        boolean contains(EtcdVersion version) {
            return version.atLeast(from) && to.atLeast(version);
        }
    }

    public Advisory {
        affected = List.copyOf(affected);
    }

    public boolean concerns(EtcdVersion version) {
        return affected.stream().anyMatch(range -> range.contains(version));
    }

    /** Whether the etcdctl command {@code name} triggers it. */
    public boolean isBroughtAboutBy(String name) {
        return command.equals(name);
    }

    /** Severity, description, fix and source in one line. */
    public String text() {
        return severity + ": " + what + "; fixed in " + fixed + " (" + source + ")";
    }
}
