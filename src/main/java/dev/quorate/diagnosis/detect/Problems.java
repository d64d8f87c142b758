package dev.quorate.diagnosis.detect;

import dev.quorate.diagnosis.detect.ProblemRole.Timing;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.repair.Repair;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.kernel.finding.Severity;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The problems of one cluster, after the relations between them have been resolved. */
public final class Problems {

    private static final Comparator<Problem> MOST_URGENT_FIRST =
            Comparator.comparing(Problem::kind, ProblemKind.MOST_URGENT_FIRST);

    private final List<Problem> found;
    private final Problem leading;
    private final List<Problem> reported;

    /** @param detected in any order; at least one is a fault, or says that the cluster is available */
    public Problems(List<Problem> detected) {
        found = detected.stream().sorted(MOST_URGENT_FIRST).toList();
        leading = found.stream().filter(Problems::isFault).findFirst().orElseThrow();
        reported = found.stream().filter(this::holds).toList();
    }

    private static boolean isFault(Problem problem) {
        return problem.role().timing() == Timing.FAULT;
    }

    private boolean holds(Problem problem) {
        return problem.kind().fits(leading.kind())
                && found.stream().noneMatch(other -> explains(other, problem) && holds(other));
    }

    private boolean explains(Problem other, Problem problem) {
        if (other.kind().accountsFor(problem.kind())) {
            return true;
        }
        if (MOST_URGENT_FIRST.compare(other, problem) >= 0) {
            return false;
        }
        if (problem.role() == ProblemRole.EARLIER_FINDING) {
            return other.severity().compareTo(problem.severity()) >= 0
                    && !problem.kind().comesBefore(leading.kind());
        }
        return (problem.role().explainsQuorum() && other.role().explainsQuorum())
                || ((problem.role() == ProblemRole.FAILED_CHECK || problem.role() == ProblemRole.PRECAUTION)
                        && other.condition().isPresent());
    }

    /** The most urgent comes first. */
    public List<Problem> reported() {
        return reported;
    }

    /** The problems whose repairs make up the advice. Each is added to those before it, as its {@link Timing} says. */
    public List<Problem> due() {
        Optional<Problem> exclusive = reported.stream()
                .filter(problem -> problem.role().timing() == Timing.ONLY)
                .findFirst();
        return exclusive
                .map(only -> shown().stream()
                        .dropWhile(problem -> problem.kind() != only.kind())
                        .filter(problem -> !only.kind().comesBefore(problem.kind()))
                        .toList())
                .orElseGet(this::shown);
    }

    /** The leading fault, and all problems that are not faults. Of those that are put in front, the most urgent is added last. */
    private List<Problem> shown() {
        List<Problem> shown = new ArrayList<>(List.of(leading));
        for (ProblemRole role : ProblemRole.values()) {
            List<Problem> own = reported.stream()
                    .filter(problem -> problem.role() == role && !isFault(problem))
                    .toList();
            shown.addAll(
                    Set.of(Timing.AFTER, Timing.ALTERNATIVE, Timing.IF_IDLE).contains(role.timing())
                            ? own
                            : own.reversed());
        }
        return shown;
    }

    /** A cluster is healthy only if it is available, and no problem has a condition. */
    public ClusterCondition condition() {
        List<Problem> named = shown().stream()
                .filter(problem -> problem.condition().isPresent())
                .toList();
        return named.reversed().stream()
                .filter(problem -> problem.role().namesDiagnosis())
                .findFirst()
                .or(() -> named.stream()
                        .min(Comparator.comparing(Problem::severity).reversed().thenComparing(MOST_URGENT_FIRST)))
                .flatMap(Problem::condition)
                .orElse(ClusterCondition.HEALTHY);
    }

    public Severity severity() {
        return Collections.max(reported.stream().map(Problem::severity).toList());
    }

    /** The causes of the problems that are repaired first. Those that can wait count only if there is no fault. */
    public List<Cause> mainCauses() {
        return shown().stream()
                .filter(problem -> problem.role() != ProblemRole.NO_FAULT)
                .filter(problem -> !canWait(problem)
                        || (leading.role() == ProblemRole.NO_FAULT
                                && !problem.repair().equals(Repair.NONE)))
                .flatMap(problem -> problem.causes().stream())
                .toList();
    }

    private static boolean canWait(Problem problem) {
        return problem.role() == ProblemRole.OPTIONAL
                || (problem.role().timing() == Timing.AFTER && !problem.role().namesDiagnosis());
    }

    /** In the order of the repairs, so that the cause of the first step comes first. */
    public List<Cause> causes(ClusterEvidence evidence) {
        if (leading.kind() == ProblemKind.ENDED) {
            return leading.causes();
        }
        List<Cause> causes = new ArrayList<>(MemberCauses.of(evidence));
        for (Problem problem : shown()) {
            causes.addAll(canWait(problem) ? causes.size() : 0, problem.causes());
        }
        // In a split, the other faults mix the members of two clusters.
        reported.stream()
                .filter(problem -> isFault(problem)
                        && problem.role() != ProblemRole.NO_FAULT
                        && !leading.condition().equals(Optional.of(ClusterCondition.SPLIT)))
                .forEach(problem -> causes.addAll(problem.causes()));
        causes.addAll(MemberCauses.ofFiles(evidence));
        return Cause.factsFirst(NamedSettings.addTo(causes.stream().distinct().toList(), evidence.settings()));
    }
}
