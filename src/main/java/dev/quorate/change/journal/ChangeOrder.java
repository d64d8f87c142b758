package dev.quorate.change.journal;

import dev.quorate.change.step.member.RestartRules;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.Values;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * What the operator asked for in a rolling change: enough for any console to continue it.
 *
 * @param arguments words without blanks; each {@link Kind} says which
 * @param soak how long the cluster must be stable after each member
 * @param resumed whether it was read from the hosts, not typed
 */
public record ChangeOrder(Kind kind, List<String> arguments, Duration soak, boolean resumed) {

    /** The commands that change one member after another. */
    public enum Kind {
        /** With the SHA-256 of the cluster file. */
        UP("cluster up", UnfinishedOperation.Kind.SETTINGS),
        /** With the names of the members. */
        RESTART("cluster restart", UnfinishedOperation.Kind.RESTART),
        /** With the last version. */
        UPGRADE("cluster upgrade", UnfinishedOperation.Kind.VERSION),
        /** With the last version. */
        DOWNGRADE("cluster downgrade", UnfinishedOperation.Kind.VERSION),
        /** With the number of the last step. */
        ROTATE_CA("pki rotate-ca", UnfinishedOperation.Kind.ROTATION);

        private final String command;
        private final UnfinishedOperation.Kind operation;

        Kind(String command, UnfinishedOperation.Kind operation) {
            this.command = command;
            this.operation = operation;
        }

        public UnfinishedOperation.Kind operation() {
            return operation;
        }
    }

    /** Carries out orders of some kind, from where the cluster is. */
    @FunctionalInterface
    public interface Handler {
        void run(Invocation invocation, KnownCluster cluster, ChangeOrder order) throws Exception;
    }

    public ChangeOrder {
        arguments = List.copyOf(arguments);
    }

    public ChangeOrder(Kind kind, List<String> arguments, Duration soak) {
        this(kind, arguments, soak, false);
    }

    /** Whether both lead to the same result, at whatever pace. */
    public boolean isSameAs(ChangeOrder other) {
        return kind == other.kind && Set.copyOf(arguments).equals(Set.copyOf(other.arguments));
    }

    /** For messages: {@code cluster upgrade 3.6.16}. */
    public String title() {
        return kind == Kind.UPGRADE || kind == Kind.DOWNGRADE
                ? kind.command + " " + arguments.getFirst()
                : kind.command;
    }

    /** An outage must be allowed on each line again. */
    public RestartRules rules(Values values) {
        return new RestartRules(values.get(RollingFlags.OUTAGE), soak);
    }
}
