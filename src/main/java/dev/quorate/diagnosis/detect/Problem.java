package dev.quorate.diagnosis.detect;

import dev.quorate.diagnosis.repair.Repair;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.kernel.finding.Severity;
import java.util.List;
import java.util.Optional;

/**
 * What one detector has found.
 *
 * @param condition empty if the problem says nothing about the state of the cluster as a whole
 */
public record Problem(Optional<ClusterCondition> condition, Severity severity, List<Cause> causes, Repair repair) {

    static Problem of(ClusterCondition condition, List<Cause> causes, Repair repair) {
        return of(causes, repair).named(condition);
    }

    static Problem of(ClusterCondition condition, Repair repair) {
        return of(condition, List.of(), repair);
    }

    static Problem of(List<Cause> causes, Repair repair) {
        return new Problem(Optional.empty(), Severity.NOTE, causes, repair);
    }

    static Optional<Problem> when(boolean found, Repair repair) {
        return found ? Optional.of(of(List.of(), repair)) : Optional.empty();
    }

    static Optional<Problem> when(boolean found, ClusterCondition condition, Repair repair) {
        return when(found, repair).map(problem -> problem.named(condition));
    }

    /** Empty if there are no {@code causes}. */
    static Optional<Problem> ifAny(List<Cause> causes, Repair repair) {
        return causes.isEmpty() ? Optional.empty() : Optional.of(of(causes, repair));
    }

    static Optional<Problem> ifAny(ClusterCondition condition, List<Cause> causes, Repair repair) {
        return ifAny(causes, repair).map(problem -> problem.named(condition));
    }

    Problem named(ClusterCondition exact) {
        return new Problem(Optional.of(exact), exact.severity(), causes, repair);
    }

    Problem rated(Severity rating) {
        return new Problem(condition, rating, causes, repair);
    }
}
