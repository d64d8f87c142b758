package dev.quorate.feature.rescue.disasters;

import java.util.List;
import java.util.Locale;

/**
 * One thing that goes wrong.
 *
 * @param part the files that it changes, if it is of a kind that does
 * @param restarted whether the victims are started again afterwards, as systemd or a reboot does
 * @param detail chooses what else there is to choose, such as the place in a file
 */
record Fault(Kind kind, Part part, List<String> victims, boolean restarted, int detail) {

    enum Kind {
        KILL,
        PAUSE,
        PARTITION,
        HOST_GONE,
        HOST_BACK_LATER,
        WIPE,
        FLIP,
        CUT,
        DELETE,
        ROLL_BACK,
        FULL_DISK,
        NEW_ADDRESS,
        EXPIRY,
        KILLED_CONSOLE,
        UNRESOLVED_NAMES,
        ONE_WAY_BLOCK,
        CLOCK_SKEW,
        WRONG_OWNER,
        MISTYPED_SETTING,
        LEARNER,
        SLOW_HASH;

        boolean needsHosts() {
            return switch (this) {
                case PARTITION, FULL_DISK, UNRESOLVED_NAMES, ONE_WAY_BLOCK, CLOCK_SKEW, WRONG_OWNER -> true;
                default -> false;
            };
        }

        /** Whether it is a fault that is easily mistaken for another one, or overlooked. */
        boolean misleads() {
            return compareTo(UNRESOLVED_NAMES) >= 0;
        }

        /** Whether its victims are killed first. */
        boolean kills() {
            return switch (this) {
                case KILL, HOST_GONE, HOST_BACK_LATER, NEW_ADDRESS -> true;
                default -> changesFiles() || showsAtStart();
            };
        }

        /** Whether it has an effect only when etcd starts. */
        boolean showsAtStart() {
            return this == UNRESOLVED_NAMES || this == WRONG_OWNER || this == MISTYPED_SETTING;
        }

        boolean changesFiles() {
            return this == WIPE || this == FLIP || this == CUT || this == DELETE || this == ROLL_BACK;
        }
    }

    enum Part {
        LOG,
        DATABASE,
        RAFT_SNAPSHOT,
        ALL
    }

    boolean changes(Part files) {
        return kind.changesFiles() && (part == files || part == Part.ALL);
    }

    @Override
    public String toString() {
        String files = kind.changesFiles() ? " " + part : "";
        String who = kind == Kind.KILLED_CONSOLE || kind == Kind.EXPIRY || kind == Kind.LEARNER
                ? ""
                : " " + String.join("+", victims);
        return (kind + files + who + (restarted ? " restarted" : "")).toLowerCase(Locale.ROOT);
    }
}
