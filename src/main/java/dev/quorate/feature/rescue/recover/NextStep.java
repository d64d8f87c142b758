package dev.quorate.feature.rescue.recover;

import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.Automation;
import dev.quorate.cluster.advice.Option;
import dev.quorate.cluster.advice.Precondition;
import dev.quorate.cluster.advice.RepairOptions;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Chooses from the advice of a diagnosis. An alternative is taken only if it has a precondition and the operator confirms it, so a step
 * that cannot be taken never makes way for one that loses more.
 */
final class NextStep {

    /** These must be done before any alternative, or stand for a better repair. */
    private static final Set<Action> NOT_SKIPPED = EnumSet.of(
            Action.WAIT,
            Action.WAIT_FOR_TRANSFER,
            Action.WAIT_FOR_CONNECTIONS,
            Action.COMPARE_DATA,
            Action.STOP_DAMAGED,
            Action.STOP_COPY,
            Action.MOUNT_DISK,
            Action.ENABLE_COMMAND,
            Action.MAKE_ROOM_FOR_RECOVERY);

    /** The step with which an option begins, and how far it may be taken. */
    record Candidate(Advice step, Automation automation) {

        /** A manual procedure is not begun, because its first command can leave the cluster halfway. */
        static Candidate of(Option option) {
            if (option.isProcedure()) {
                return new Candidate(option.first(), Automation.MANUAL);
            }
            Advice step = isRetry(option) ? option.later().getFirst() : option.first();
            return new Candidate(step, Automation.of(step));
        }

        /** Its precondition is that the manual steps before it were done. */
        private static boolean isRetry(Option option) {
            return option.now().stream().allMatch(Advice::isManual)
                    && option.later().stream()
                            .limit(1)
                            .flatMap(step -> step.preconditions().stream())
                            .anyMatch(each -> each.kind() == Precondition.Kind.CAUSE_FIXED);
        }
    }

    private final List<Candidate> candidates = new ArrayList<>();

    NextStep(RepairOptions options) {
        for (Option option : options.all()) {
            Candidate next = Candidate.of(option);
            if (next.step().conditional()) {
                candidates.add(next);
            } else if (next.automation() != Automation.MANUAL
                    || NOT_SKIPPED.contains(next.step().action())) {
                if (option.equals(options.all().getFirst())) {
                    candidates.add(next);
                }
                break;
            }
        }
        // No question is asked whose answer leads only to manual steps.
        while (!candidates.isEmpty() && candidates.getLast().automation() == Automation.MANUAL) {
            candidates.removeLast();
        }
    }

    /** Whether a step could be run, given the right answers. */
    boolean exists() {
        return candidates.stream().anyMatch(each -> each.automation().runs());
    }

    /** The first candidate whose preconditions are all {@code confirmed}. */
    Optional<Candidate> choose(Predicate<Precondition> confirmed) {
        for (Candidate each : candidates) {
            if (each.step().preconditions().stream().allMatch(confirmed)) {
                return Optional.of(each);
            }
            if (each.step().preconditions().stream().anyMatch(one -> one.kind() == Precondition.Kind.CAUSE_FIXED)) {
                break;
            }
        }
        return Optional.empty();
    }
}
