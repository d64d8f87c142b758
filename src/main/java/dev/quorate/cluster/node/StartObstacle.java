package dev.quorate.cluster.node;

import dev.quorate.adapter.remote.ShellCommand;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Something on its host that keeps a member from starting or from joining its peers.
 *
 * @param remedy what a person must do
 * @param commands do that as root on the host; empty if no command can
 */
public record StartObstacle(Kind kind, String what, String remedy, List<ShellCommand> commands) {

    /** What it is about. */
    public enum Kind {
        STORAGE,
        OWNER,
        PERMISSION,
        /** The user that runs it does not exist. */
        USER,
        LOCK,
        PORT,
        ADDRESS,
        /** The member list in its data has a peer URL that its settings do not fit. */
        STORED_URL,
        /** Its unit or its settings cannot work. */
        UNIT,
        /** Its etcd cannot read its data. */
        VERSION,
        LIMIT,
        COPIED_DATA,
        CERTIFICATE,
        /** The same, in a cluster whose certificates {@code cluster up} issues and installs. */
        OWN_CERTIFICATE,
        /** etcd runs with it, but clients refuse it. */
        SERVER_CERTIFICATE
    }

    public StartObstacle(Kind kind, String what, String remedy) {
        this(kind, what, remedy, List.of());
    }

    /** The same obstacle, in a cluster whose CA signs on this machine. */
    public StartObstacle withOwnAuthority() {
        if (kind == Kind.SERVER_CERTIFICATE) {
            return new StartObstacle(kind, what, "run 'recover certificates'");
        }
        return kind == Kind.CERTIFICATE ? new StartObstacle(Kind.OWN_CERTIFICATE, what, "run cluster up") : this;
    }

    static StartObstacle repairedBy(Kind kind, String what, List<ShellCommand> commands) {
        return new StartObstacle(kind, what, "run as root on its host: " + shellText(commands), commands);
    }

    /** One line for a shell that runs all {@code commands}. */
    public static String shellText(List<ShellCommand> commands) {
        return commands.stream().map(ShellCommand::line).collect(Collectors.joining(" && "));
    }
}
