package dev.quorate.feature.data.kube;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Flag;
import java.util.Optional;

/** A way to keep the {@link GarbageCollector} from deleting restored objects. */
sealed interface CollectorReset {

    Flag<Boolean> RESTARTED = Flag.bool(
            "controllers-restarted",
            "confirm that every kube-controller-manager was restarted or stopped after the deletion");

    /** The best that is possible. */
    static CollectorReset choose(Optional<ControllerPause> pause, GarbageCollector collector, boolean restarted) {
        if (pause.isPresent() && pause.get().isPossible(new ControllerRecords(collector.now()))) {
            return new ByPause(pause.get());
        }
        if (restarted) {
            return new Restarted();
        }
        return collector.obstacle().<CollectorReset>map(ByOperator::new).orElseGet(ByLease::new);
    }

    /** What the operator must know before the confirmation. */
    default Optional<String> notice() {
        return switch (this) {
            case WithoutKubernetes _, Restarted _ -> Optional.empty();
            case ByPause(ControllerPause pause) ->
                Optional.of(
                        "kube-controller-manager will be stopped on %s while the objects are written; running pods are not affected"
                                .formatted(String.join(", ", pause.managers().names())));
            case ByLease _ ->
                Optional.of("Quorate will first create a temporary Lease in kube-system, so that the garbage"
                        + " collector of Kubernetes forgets which owners were deleted");
            case ByOperator(String reason) ->
                Optional.of(
                        "warning: restart every kube-controller-manager before you continue. Its garbage collector remembers"
                                + " deleted owners, and can delete restored objects again. Quorate cannot prevent that, because "
                                + reason);
        };
    }

    /** @param reason why Quorate cannot reset the collector itself */
    static OperatorException refusal(String reason) {
        return OperatorException.of(
                ExitCode.ERROR,
                "nothing was restored, because the garbage collector of Kubernetes could delete the objects again: "
                        + reason,
                "restart or stop every kube-controller-manager, then run the command again with --controllers-restarted");
    }

    /** No API server has used these keys. */
    record WithoutKubernetes() implements CollectorReset {}

    record ByPause(ControllerPause pause) implements CollectorReset {}

    record ByLease() implements CollectorReset {}

    /** The operator has said so with {@link #RESTARTED}. */
    record Restarted() implements CollectorReset {}

    /**
     * The operator restarts them before answering the question, so this needs a terminal.
     *
     * @param reason why the Lease cannot be used
     */
    record ByOperator(String reason) implements CollectorReset {}
}
