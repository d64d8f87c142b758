package dev.quorate.cluster.node;

import java.util.List;

/**
 * Something that a {@link MemberRuntime} may refuse, because it is left to the system that owns the members or cannot be done
 * with them. Each task names the commands that need it, with a flag if they need it only then.
 */
public enum OwnerTask {
    /** Creating members, with their accounts, directories and cluster token. */
    CREATE,
    ADD("cluster grow"),
    REMOVE("cluster shrink", "cluster down"),
    MOVE("cluster migrate", "member replace --host"),
    REPLACE_CA("pki rotate-ca", "pki renew --ca", "recover certificates --new-ca"),
    REPAIR_CERTIFICATES("recover certificates"),
    CHANGE_VERSION("cluster upgrade", "cluster downgrade"),
    /** Turning TLS on for members whose other settings Quorate may change. */
    TURN_ON_TLS,
    FORCE_IN_PLACE("recover force-new-cluster --in-place"),
    /** Running any command on the host of a member. */
    LOG_IN("host facts", "host exec", "host trust", "host copy-key", "host logs --unit", "on"),
    /** Keeping snapshots on the host of a member. */
    KEEP_SNAPSHOTS,
    SCHEDULE("snapshot schedule"),
    /** Giving the addresses of members to other tools. */
    EXPORT("cluster export"),
    DRILL("drill start"),
    /** A drill that changes the programs or certificates on hosts. */
    DRILL_ON_FILES,
    /** Keeping the member of a cluster of one from starting without its data. */
    GUARD_ONLY_MEMBER,
    /** Starting and stopping members, and replacing their data. */
    CONTROL,
    /** Changing the settings with which a member starts. An operation needs it unless it declares less access. */
    CONFIGURE(
            "cluster guard",
            "cluster up --option",
            "recover auth",
            "recover certificates",
            "pki renew --install",
            "kube restart",
            "snapshot schedule --continuous",
            "drill start",
            "drill end");

    @SuppressWarnings("ImmutableEnumChecker") // List.of
    private final List<String> commands;

    OwnerTask(String... commands) {
        this.commands = List.of(commands);
    }

    public List<String> commands() {
        return commands;
    }

    /** @param line a command with any arguments and flags, without the name of the program */
    boolean isNeededBy(String line) {
        String words = line.strip().replace('=', ' ') + " ";
        return commands.stream()
                .map(command -> command.split(" (?=--)"))
                .anyMatch(parts -> words.startsWith(parts[0] + " ")
                        && (parts.length == 1 || words.contains(" " + parts[1] + " ")));
    }
}
