package dev.quorate.feature.rescue.mistakes;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * One thing that an operator does to the member on {@code host}. Hosts are numbered from 1.
 *
 * @param other the member whose value, list entry or data is involved
 * @param consistent a changed name or peer URL is also used in every list and in {@code member add}; a command of
 *     {@code member} is followed by the matching start
 */
record Mistake(Kind kind, Slip slip, int host, int other, boolean consistent) {

    /** What the operator handles. */
    enum Subject {
        SETTING,
        MEMBERSHIP,
        DATA
    }

    /** How a value goes wrong. */
    enum Slip {
        NONE,
        WRONG,
        EMPTY,
        /** The value of another member. */
        COPIED,
        SCHEME,
        /** An unused address on the hosts' own network. */
        ADDRESS,
        LOOPBACK,
        PORT;

        static Slip[] ofUrl() {
            return new Slip[] {EMPTY, COPIED, SCHEME, ADDRESS, LOOPBACK, PORT};
        }
    }

    enum Kind {
        NAME(Subject.SETTING, Slip.WRONG, Slip.EMPTY, Slip.COPIED),
        LISTEN_PEER_URLS(Subject.SETTING, Slip.ofUrl()),
        INITIAL_ADVERTISE_PEER_URLS(Subject.SETTING, Slip.ofUrl()),
        LISTEN_CLIENT_URLS(Subject.SETTING, Slip.ofUrl()),
        ADVERTISE_CLIENT_URLS(Subject.SETTING, Slip.ofUrl()),
        INITIAL_CLUSTER_STATE(Subject.SETTING, Slip.WRONG, Slip.EMPTY),
        INITIAL_CLUSTER_TOKEN(Subject.SETTING, Slip.WRONG, Slip.EMPTY),
        /** The entry of {@code other} in {@code initial-cluster}. It has a wrong name or URL, or is left out. */
        ENTRY(Subject.SETTING, Slip.WRONG, Slip.EMPTY, Slip.COPIED, Slip.SCHEME, Slip.ADDRESS, Slip.PORT),
        /** Adds the spare host. Without the start, nobody wants that member. */
        MEMBER_ADD(Subject.MEMBERSHIP, Slip.NONE),
        /** The matching start adds the member again, and leaves its data in place. */
        MEMBER_REMOVE(Subject.MEMBERSHIP, Slip.NONE),
        MEMBER_UPDATE(Subject.MEMBERSHIP, Slip.COPIED, Slip.SCHEME, Slip.ADDRESS, Slip.LOOPBACK, Slip.PORT),
        JOIN_WITHOUT_ADD(Subject.MEMBERSHIP, Slip.NONE),
        JOIN_WITHOUT_START(Subject.MEMBERSHIP, Slip.NONE),
        DATA_DELETED(Subject.DATA, Slip.NONE),
        DATA_OF_PEER(Subject.DATA, Slip.NONE),
        DATA_OLDER(Subject.DATA, Slip.NONE),
        DATA_FOREIGN(Subject.DATA, Slip.NONE),
        HOST_RESET(Subject.DATA, Slip.NONE);

        private final Subject subject;

        @SuppressWarnings("ImmutableEnumChecker") // List.of
        private final List<Slip> slips;

        Kind(Subject subject, Slip... slips) {
            this.subject = subject;
            this.slips = List.of(slips);
        }

        static List<Kind> of(Subject subject) {
            return Arrays.stream(values())
                    .filter(kind -> kind.subject == subject)
                    .toList();
        }

        Subject subject() {
            return subject;
        }

        List<Slip> slips() {
            return slips;
        }

        boolean canBeConsistent() {
            return switch (this) {
                case NAME, INITIAL_ADVERTISE_PEER_URLS, MEMBER_ADD, MEMBER_REMOVE, MEMBER_UPDATE -> true;
                default -> false;
            };
        }
    }

    static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    @Override
    public String toString() {
        boolean hasOther = slip == Slip.COPIED || kind == Kind.ENTRY || kind == Kind.DATA_OF_PEER;
        String how = kind.subject == Subject.SETTING ? " everywhere" : " and start";
        return "node%d %s%s%s%s"
                .formatted(
                        host,
                        word(kind),
                        slip == Slip.NONE ? "" : " " + word(slip),
                        hasOther ? " (node" + other + ")" : "",
                        consistent ? how : "");
    }
}
