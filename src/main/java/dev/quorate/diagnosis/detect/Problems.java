package dev.quorate.diagnosis.detect;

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
import java.util.stream.Stream;

/**
 * What the {@link Ladder} has found in one cluster.
 *
 * @param faults the violated invariants; the last one may only say that the cluster is available
 * @param blockers those of the routine checks, which {@code doctor} shows under their own IDs
 */
public record Problems(
        List<Problem> faults,
        List<Problem> obstacles,
        List<Problem> later,
        List<Problem> blockers,
        List<Problem> offers,
        List<Cause> explanations) {

    public static Problems of(ClusterEvidence evidence) {
        Optional<Problem> ended = RecordDetectors.ended(evidence);
        if (ended.isPresent()) { // everything else would compare the hosts with a cluster that no longer exists
            return new Problems(List.of(ended.get()), List.of(), List.of(), List.of(), List.of(), List.of());
        }
        List<Problem> violated = Detector.all(Ladder.INVARIANTS, evidence);
        Optional<ClusterCondition> verdict = verdict(violated);
        List<Problem> obstacles = new ArrayList<>(Detector.all(Ladder.OBSTACLES, evidence));
        if (!verdict.equals(Optional.of(ClusterCondition.RECOVERING))) {
            obstacles.addAll(Detector.all(Ladder.START_OBSTACLES, evidence));
        }
        List<Problem> later = new ArrayList<>(Detector.all(Ladder.LATER, evidence));
        if (verdict.isEmpty()) {
            later.addAll(Detector.all(Ladder.WITHOUT_FAULT, evidence));
        }
        List<Problem> faults = withRemembered(violated, evidence);
        List<Problem> blockers = CheckTable.blockers(evidence, verdict.isEmpty());
        boolean named = Stream.of(faults, obstacles, later, blockers)
                .anyMatch(list -> verdict(list).isPresent());
        Optional<Problem> unverified = named ? Optional.empty() : RiskDetectors.unverified(evidence);
        unverified.ifPresent(later::add);
        List<Problem> offers = named || unverified.isPresent() ? List.of() : Detector.all(Ladder.OFFERS, evidence);
        return new Problems(faults, obstacles, later, blockers, offers, Explanations.of(evidence, verdict.isEmpty()));
    }

    private static Optional<ClusterCondition> verdict(List<Problem> problems) {
        return problems.stream().flatMap(each -> each.condition().stream()).findFirst();
    }

    /** An earlier finding that could not be checked again leads if it is worse. Data that differs is worse than a full database. */
    private static List<Problem> withRemembered(List<Problem> violated, ClusterEvidence evidence) {
        Optional<Problem> earlier = RecordDetectors.foundEarlier(evidence)
                .filter(found ->
                        violated.stream().allMatch(now -> now.severity().compareTo(found.severity()) < 0)
                                || (found.condition().equals(Optional.of(ClusterCondition.CORRUPT))
                                        && verdict(violated).equals(Optional.of(ClusterCondition.NO_SPACE))));
        return Stream.concat(earlier.stream(), violated.stream()).toList();
    }

    /** The most urgent comes first. */
    public List<Problem> all() {
        return Stream.of(faults, obstacles, later, blockers, offers)
                .flatMap(List::stream)
                .toList();
    }

    /** A cluster is healthy only if it is available, and no problem has a condition. */
    public ClusterCondition condition() {
        return verdict(faults)
                .or(() -> verdict(Stream.of(later, blockers, obstacles)
                        .flatMap(List::stream)
                        .sorted(Comparator.comparing(Problem::severity).reversed())
                        .toList()))
                .orElse(ClusterCondition.HEALTHY);
    }

    public Severity severity() {
        return Collections.max(all().stream().map(Problem::severity).toList());
    }

    /** The obstacles, and the faults up to the one that gives the verdict. */
    private List<Problem> due() {
        long unnamed =
                faults.stream().takeWhile(each -> each.condition().isEmpty()).count();
        return Stream.concat(obstacles.stream(), faults.stream().limit(unnamed + 1))
                .toList();
    }

    /** The steps that follow the repair. */
    public List<Problem> afterwards() {
        return Stream.concat(later.stream(), blockers.stream()).toList();
    }

    /** The causes of the problems that are repaired first. Those that can wait count only if there is no fault. */
    public List<Cause> mainCauses() {
        boolean sound = verdict(faults).isEmpty();
        Stream<Problem> waiting = Stream.concat(afterwards().stream(), offers.stream())
                .filter(problem -> sound && !problem.repair().equals(Repair.NONE));
        return causesOf(Stream.concat(
                due().stream().filter(each -> !sound || !each.equals(faults.getLast())), waiting));
    }

    /** In the order of the repairs, so that the cause of the first step comes first. */
    public List<Cause> causes(ClusterEvidence evidence) {
        List<Cause> causes = new ArrayList<>(causesOf(due().stream()));
        if (evidence.subject().ended().isPresent()) {
            return causes;
        }
        causes.addAll(MemberCauses.of(evidence));
        causes.addAll(causesOf(Stream.concat(afterwards().stream(), offers.stream())));
        causes.addAll(explanations);
        if (condition() != ClusterCondition.SPLIT) { // the other faults would mix the members of two clusters
            causes.addAll(
                    causesOf(faults.stream().filter(each -> each.condition().isPresent())));
        }
        causes.addAll(MemberCauses.ofFiles(evidence));
        return Cause.factsFirst(NamedSettings.addTo(causes.stream().distinct().toList(), evidence.settings()));
    }

    private static List<Cause> causesOf(Stream<Problem> problems) {
        return problems.flatMap(problem -> problem.causes().stream()).toList();
    }
}
