package dev.quorate.feature.observe.doctor;

import dev.quorate.cluster.advice.Advice;
import dev.quorate.diagnosis.check.CheckGap;
import dev.quorate.diagnosis.check.CheckInput;
import dev.quorate.diagnosis.check.CheckOutcome;
import dev.quorate.diagnosis.check.ExaminedCluster;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.diagnosis.result.Observation;
import dev.quorate.diagnosis.rules.Assessment;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.Location;
import dev.quorate.kernel.finding.Severity;
import dev.quorate.session.health.MemberState;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Presents each condition that the diagnosis has found as a finding. It decides nothing itself. */
public record RuleFindings(Assessment assessment, ExaminedCluster cluster) {

    private record Coverage(String topic, CheckInput input) {}

    /** These conditions have an outcome even if they were not found, so that the output says whether they were checked. */
    private static final List<ClusterCondition> ALWAYS_LISTED = List.of(
            ClusterCondition.DEGRADED,
            ClusterCondition.CORRUPT,
            ClusterCondition.NO_SPACE,
            ClusterCondition.MIXED_VERSIONS,
            ClusterCondition.PEER_UNREACHABLE);

    private static final Map<ClusterCondition, Coverage> COVERAGE = Map.of(
            ClusterCondition.DEGRADED,
            new Coverage("members", CheckInput.MEMBERS),
            ClusterCondition.CORRUPT,
            new Coverage("data hashes", CheckInput.HASHES),
            ClusterCondition.NO_SPACE,
            new Coverage("alarms", CheckInput.MEMBERS),
            ClusterCondition.MIXED_VERSIONS,
            new Coverage("versions", CheckInput.STATUS),
            ClusterCondition.PEER_UNREACHABLE,
            new Coverage("hosts", CheckInput.HOST));

    /** With their effects, because a step may cost data. If every step needs a decision first, {@code recover} explains it. */
    public static String steps(Diagnosis diagnosis) {
        return diagnosis.steps().isEmpty()
                ? "recover"
                : diagnosis.steps().stream().map(Advice::text).collect(Collectors.joining(", then "));
    }

    List<CheckOutcome> outcomes() {
        Map<ClusterCondition, List<Finding>> found = conditions();
        for (MemberEvidence member : assessment.evidence().members()) {
            MemberCondition state = assessment.conditionOf(member);
            List<Finding> findings = found.get(explaining(state, found));
            if (state != MemberCondition.SERVES && findings != null) {
                findings.add(new Finding(
                        findings.getFirst().severity(),
                        new Location.Named(member.name()),
                        text(member, state),
                        "recover"));
            }
        }
        found.remove(ClusterCondition.FORCE_FLAG); // ForceFlagCheck has the same ID, and a finding for each member
        ALWAYS_LISTED.forEach(condition -> found.putIfAbsent(condition, List.of()));
        List<CheckOutcome> outcomes = new ArrayList<>();
        found.forEach((condition, findings) -> {
            Coverage coverage = COVERAGE.get(condition);
            outcomes.add(
                    coverage == null
                            ? new CheckOutcome(condition.id(), "members", findings, List.of())
                            : new CheckOutcome(condition.id(), coverage.topic(), findings, gaps(condition, coverage)));
        });
        return outcomes;
    }

    private List<CheckGap> gaps(ClusterCondition condition, Coverage coverage) {
        List<CheckGap> gaps = coverage.input().gaps(cluster);
        if (condition != ClusterCondition.PEER_UNREACHABLE || !gaps.isEmpty()) {
            return gaps;
        }
        return assessment.diagnosis().unchecked().stream()
                .filter(each -> each.subject() == Observation.Subject.PEER_CONNECTIONS)
                .map(each -> new CheckGap(each.member(), each.reason(), each.answer() == Observation.Answer.SKIPPED))
                .toList();
    }

    /** Only the main condition shows its repair, because the repairs of the others have to wait for it. */
    private Map<ClusterCondition, List<Finding>> conditions() {
        Diagnosis diagnosis = assessment.diagnosis();
        Map<ClusterCondition, List<Finding>> found = new LinkedHashMap<>();
        if (!diagnosis.healthy()) {
            found.put(diagnosis.condition(), new ArrayList<>());
        }
        for (Diagnosis each : assessment.findings()) {
            String remedy = each.condition() == diagnosis.condition() ? steps(diagnosis) : "recover";
            found.computeIfAbsent(each.condition(), _ -> new ArrayList<>())
                    .add(new Finding(severity(each), Location.NONE, text(each), remedy));
        }
        for (Cause cause : diagnosis.causes()) {
            if (cause.kind() == Cause.Kind.RECOVERY_OPEN) {
                found.putIfAbsent(ClusterCondition.RECOVERING, List.of(Finding.warning(cause.text(), "recover")));
            }
        }
        return found;
    }

    /** The main condition has the severity of the whole diagnosis, unless another finding accounts for that. */
    private Severity severity(Diagnosis finding) {
        Severity worst = assessment.diagnosis().severity();
        boolean explained = assessment.findings().stream().anyMatch(each -> each.severity() == worst);
        return finding.condition() == assessment.condition() && !explained ? worst : finding.severity();
    }

    private String text(Diagnosis finding) {
        if (finding.condition() == ClusterCondition.UNVERIFIED) {
            List<Observation> failed = assessment.diagnosis().unchecked().stream()
                    .filter(Observation::preventsHealthy)
                    .toList();
            return Stream.concat(Stream.of(finding.condition().text()), Observation.notChecked(failed).stream())
                    .collect(Collectors.joining("; "));
        }
        List<String> details = Cause.merged(causes(finding));
        return finding.condition().text() + (details.isEmpty() ? "" : " (" + String.join("; ", details) + ")");
    }

    /** The main condition has the advice, so it also has the failures and the errors that the advice refers to. */
    private List<Cause> causes(Diagnosis finding) {
        Diagnosis all = assessment.diagnosis();
        Set<Cause.Kind> kinds = EnumSet.of(Cause.Kind.REPAIR_FAILED, Cause.Kind.REPAIR_REFUSED);
        if (all.condition() == ClusterCondition.NO_SPACE) {
            kinds.add(Cause.Kind.QUOTA);
        }
        if (all.steps().stream().anyMatch(step -> step.action().refersToLog())) {
            kinds.addAll(List.of(Cause.Kind.LOG_ENTRY, Cause.Kind.SETTING_REFUSED));
        }
        Stream<Cause> more = all.causes().stream()
                .filter(cause -> finding.condition() == all.condition() && kinds.contains(cause.kind()));
        return Stream.concat(finding.causes().stream(), more).distinct().toList();
    }

    /** The condition under whose ID a member in {@code state} is listed. */
    private ClusterCondition explaining(MemberCondition state, Map<ClusterCondition, List<Finding>> found) {
        List<ClusterCondition> candidates = new ArrayList<>();
        if (state == MemberCondition.UNSEEN) {
            candidates.addAll(List.of(ClusterCondition.PARTLY_HIDDEN, ClusterCondition.MEMBER_TLS_FAILED));
        }
        if (state == MemberCondition.NO_LEADER) {
            candidates.add(ClusterCondition.NETWORK_SPLIT);
        }
        candidates.addAll(List.of(ClusterCondition.DEGRADED, ClusterCondition.DAMAGED_MEMBER));
        return candidates.stream().filter(found::containsKey).findFirst().orElse(assessment.condition());
    }

    private static String text(MemberEvidence member, MemberCondition state) {
        String what = state == MemberCondition.NO_LEADER
                ? "the member has no leader, so it cannot serve requests"
                : state.text();
        return member.state()
                .flatMap(MemberState::failure)
                .map(failure -> what + ": " + failure.what())
                .orElse(what);
    }
}
