package dev.quorate.diagnosis.detect;

import dev.quorate.cluster.advice.Action;
import dev.quorate.diagnosis.check.CheckGap;
import dev.quorate.diagnosis.check.CheckInput;
import dev.quorate.diagnosis.check.CheckOutcome;
import dev.quorate.diagnosis.check.ExaminedCluster;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.Depth;
import dev.quorate.diagnosis.repair.Repair;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.kernel.finding.Check;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.kernel.finding.Severity;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * A row of {@link Detectors} that has an ID of its own. Users keep IDs in alert rules and scripts, so an ID never changes.
 *
 * @param inputs the readings without which the check cannot tell that all is well
 * @param verdict takes the place of {@code weight} for findings that have their own problem and repair
 */
record RoutineCheck(
        String id,
        String topic,
        Weight weight,
        Check<ExaminedCluster> check,
        List<CheckInput> inputs,
        Optional<Verdict> verdict)
        implements Detectors.Row {

    /** Makes a problem of the findings of a check. There is at least one, and the worst comes first. */
    interface Verdict extends BiFunction<ClusterEvidence, List<Finding>, Optional<Problem>> {}

    /** What the findings of a check mean for the verdict. */
    enum Weight {
        /** Nothing: they can wait, or a detector judges the same facts and has the repair. */
        SHOWN,
        /** Its blockers count unless there is a fault, which they may only follow from. */
        BLOCKS,
        /** Its warnings are reported then too, because clients may notice them. */
        NOTICED,
        /** Its blockers count whatever else is wrong, because no repair of the cluster ends them. */
        LASTS
    }

    RoutineCheck judgedBy(Verdict own) {
        return new RoutineCheck(id, topic, weight, check, inputs, Optional.of(own));
    }

    @Override
    public Detectors.Result apply(ClusterEvidence evidence) {
        boolean readable = evidence.depth().level() != Depth.Level.ENDPOINTS || inputs.isEmpty();
        boolean listed = readable && (weight != Weight.SHOWN || evidence.depth().routine());
        if (!listed && verdict.isEmpty()) {
            return new Detectors.Result(List.of(), List.of());
        }
        var cluster = new ExaminedCluster(evidence);
        var findings = new Findings();
        check.check(cluster, findings);
        List<Finding> found = findings.worstFirst();
        List<Problem> problems = verdict.isEmpty() || found.isEmpty()
                ? problems(found, evidence.quorum())
                : verdict.get().apply(evidence, found).stream().toList();
        return new Detectors.Result(
                problems, listed ? List.of(new CheckOutcome(id, topic, found, gaps(cluster))) : List.of());
    }

    private List<CheckGap> gaps(ExaminedCluster cluster) {
        return inputs.stream()
                .flatMap(input -> input.gaps(cluster).stream())
                .distinct()
                .toList();
    }

    /** One warning stands for all of a check, because they have the same remedy. */
    private List<Problem> problems(List<Finding> findings, boolean quorum) {
        List<Finding> blockers = findings.stream()
                .filter(found -> found.severity() == Severity.BLOCKER)
                .toList();
        if (weight == Weight.SHOWN || findings.isEmpty() || (blockers.isEmpty() && weight != Weight.NOTICED)) {
            return List.of();
        }
        if (blockers.isEmpty() || !quorum) {
            Finding first = findings.getFirst();
            return List.of(Problem.of(
                    weight == Weight.LASTS ? ProblemKind.WARNINGS : ProblemKind.NOTICEABLE,
                    List.of(Cause.of(Cause.Kind.WARNING, first, first.text())),
                    Repair.NONE));
        }
        return List.of(Problem.of(
                weight == Weight.LASTS ? ProblemKind.LASTING_BLOCKERS : ProblemKind.BLOCKERS,
                blockers.stream()
                        .map(found -> Cause.of(Cause.Kind.BLOCKER, found, found.message()))
                        .toList(),
                Repair.of(
                        Action.FIX_BLOCKERS,
                        List.of(),
                        blockers.stream().map(Finding::remedy).distinct().collect(Collectors.joining("; ")),
                        id)));
    }
}
