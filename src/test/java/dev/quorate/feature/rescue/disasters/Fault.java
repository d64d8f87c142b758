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
        KILLED_CONSOLE;

        boolean needsHosts() {
            return this == PARTITION || this == FULL_DISK;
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
        String who = kind == Kind.KILLED_CONSOLE || kind == Kind.EXPIRY ? "" : " " + String.join("+", victims);
        return (kind + files + who + (restarted ? " restarted" : "")).toLowerCase(Locale.ROOT);
    }
}
