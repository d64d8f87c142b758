package dev.quorate.feature.observe.doctor;

import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.diagnosis.check.CheckOutcome;
import dev.quorate.diagnosis.detect.CheckTable;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.diagnosis.result.Observation;
import dev.quorate.diagnosis.rules.Assessment;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.Location;
import dev.quorate.session.health.MemberState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lays out the conditions of a diagnosis as rows of {@code doctor}, with a row for each member that does not serve. */
record ConditionRows(Assessment assessment) {

    /** With their effects, because a step may cost data. If every step needs a decision first, {@code recover} explains it. */
    String steps() {
        List<Advice> steps = assessment.diagnosis().steps();
        return steps.isEmpty() ? recover() : steps.stream().map(Advice::text).collect(Collectors.joining(", then "));
    }

    String recover() {
        return assessment.evidence().target().advise(Action.DIAGNOSE, List.of()).command();
    }

    /** The outcomes of the checks, with these rows under their IDs. The conditions that were found come first. */
    List<CheckOutcome> outcomes() {
        Map<String, CheckOutcome> outcomes = new LinkedHashMap<>();
        // The check with the ID of the force flag has a finding for each member.
        conditions()
                .forEach((condition, rows) -> outcomes.put(
                        condition.id(),
                        new CheckOutcome(
                                condition.id(),
                                "members",
                                condition == ClusterCondition.FORCE_FLAG ? List.of() : rows,
                                List.of())));
        for (CheckOutcome check : assessment.outcomes()) {
            List<Finding> rows = check.id().equals(CheckTable.CLIENT_PATHS)
                    ? refusals()
                    : Optional.ofNullable(outcomes.get(check.id()))
                            .map(CheckOutcome::findings)
                            .orElse(List.of());
            outcomes.put(
                    check.id(),
                    new CheckOutcome(
                            check.id(),
                            check.topic(),
                            Stream.concat(rows.stream(), check.findings().stream())
                                    .toList(),
                            check.gaps()));
        }
        return List.copyOf(outcomes.values());
    }

    /** Only the main condition shows its repair, because the repairs of the others have to wait for it. */
    private Map<ClusterCondition, List<Finding>> conditions() {
        Map<ClusterCondition, List<Finding>> found = new LinkedHashMap<>();
        assessment.findings().stream()
                .sorted(Comparator.comparing(each -> each.condition() != assessment.condition()))
                .forEach(each -> found.put(
                        each.condition(),
                        new ArrayList<>(List.of(new Finding(
                                each.severity(),
                                Location.NONE,
                                text(each),
                                each.condition() == assessment.condition() ? steps() : recover())))));
        causes(Set.of(Cause.Kind.RECOVERY_OPEN))
                .forEach(cause -> found.putIfAbsent(
                        ClusterCondition.RECOVERING, List.of(Finding.warning(cause.text(), recover()))));
        for (MemberEvidence member : assessment.evidence().members()) {
            MemberCondition state = assessment.conditionOf(member);
            List<Finding> rows = found.get(
                    explaining(state).filter(found::containsKey).findFirst().orElse(assessment.condition()));
            if (state != MemberCondition.SERVES
                    && rows != null
                    && assessment.evidence().subject().ended().isEmpty()) {
                String what = state == MemberCondition.NO_LEADER
                        ? "the member has no leader, so it cannot serve requests"
                        : state.text();
                rows.add(new Finding(
                        rows.getFirst().severity(),
                        new Location.Named(member.name()),
                        what
                                + member.state()
                                        .flatMap(MemberState::failure)
                                        .map(failure -> ": " + failure.what())
                                        .orElse(""),
                        recover()));
            }
        }
        return found;
    }

    /** The conditions under whose ID a member in {@code state} can be listed. */
    private static Stream<ClusterCondition> explaining(MemberCondition state) {
        Stream<ClusterCondition> own = switch (state) {
            case UNSEEN -> Stream.of(ClusterCondition.PARTLY_HIDDEN, ClusterCondition.MEMBER_TLS_FAILED);
            case NO_LEADER -> Stream.of(ClusterCondition.NETWORK_SPLIT);
            default -> Stream.empty();
        };
        return Stream.concat(own, Stream.of(ClusterCondition.DEGRADED, ClusterCondition.DAMAGED_MEMBER));
    }

    private String text(Diagnosis finding) {
        if (finding.condition() == ClusterCondition.UNVERIFIED) {
            List<Observation> failed = assessment.diagnosis().unchecked().stream()
                    .filter(Observation::preventsHealthy)
                    .toList();
            return Stream.concat(Stream.of(finding.condition().text()), Observation.notChecked(failed).stream())
                    .collect(Collectors.joining("; "));
        }
        List<String> details = Cause.merged(Stream.concat(
                        finding.causes().stream(),
                        causes(finding.condition() == assessment.condition() ? referredTo() : Set.of()))
                .distinct()
                .toList());
        return finding.condition().text() + (details.isEmpty() ? "" : " (" + String.join("; ", details) + ")");
    }

    /** The main condition has the advice, so it also has the failures and the errors that the advice refers to. */
    private Set<Cause.Kind> referredTo() {
        Set<Cause.Kind> kinds =
                EnumSet.of(Cause.Kind.REPAIR_FAILED, Cause.Kind.REPAIR_REFUSED, Cause.Kind.HOST_OBSTACLE);
        if (assessment.condition() == ClusterCondition.NO_SPACE) {
            kinds.add(Cause.Kind.QUOTA);
        }
        if (assessment.diagnosis().steps().stream()
                .anyMatch(step -> step.action().refersToLog())) {
            kinds.addAll(List.of(Cause.Kind.LOG_ENTRY, Cause.Kind.SETTING_REFUSED));
        }
        return kinds;
    }

    /** Unless the cluster is healthy, the row of its condition has the steps, and the errors that they refer to. */
    private List<Finding> refusals() {
        boolean ongoing = assessment.diagnosis().healthy()
                && !assessment.diagnosis().steps().isEmpty();
        List<Cause> refused = causes(
                        ongoing
                                ? Set.of(Cause.Kind.FAILED_REQUESTS, Cause.Kind.LOG_ENTRY)
                                : Set.of(Cause.Kind.FAILED_REQUESTS))
                .toList();
        return refused.isEmpty()
                ? List.of()
                : List.of(Finding.note(
                        String.join("; ", Cause.merged(refused)),
                        ongoing ? steps() : "check the logs of the clients for these errors"));
    }

    private Stream<Cause> causes(Set<Cause.Kind> kinds) {
        return assessment.diagnosis().causes().stream().filter(cause -> kinds.contains(cause.kind()));
    }
}
