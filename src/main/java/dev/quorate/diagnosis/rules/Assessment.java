package dev.quorate.diagnosis.rules;

import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.Option;
import dev.quorate.diagnosis.check.CheckOutcome;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.ClusterSides;
import dev.quorate.diagnosis.evidence.EvidenceObservations;
import dev.quorate.diagnosis.evidence.FailedRepair;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.diagnosis.result.Observation;
import dev.quorate.kernel.command.DryRunResult;
import dev.quorate.session.audit.AuditEvent;
import dev.quorate.session.audit.AuditNote;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The result of {@link DiagnosisRules}.
 *
 * @param findings each condition that was found, with its causes but without advice; the most urgent comes first
 * @param outcomes those of the checks that have an ID
 * @param mainCauses the causes of the problems that are repaired first
 */
public record Assessment(
        ClusterEvidence evidence,
        Diagnosis diagnosis,
        List<Diagnosis> findings,
        List<CheckOutcome> outcomes,
        List<Cause> mainCauses) {
    public static final String EMPTY = "the store is empty: no key has ever been written to it through the v3 API";

    public ClusterCondition condition() {
        return diagnosis.condition();
    }

    public MemberCondition conditionOf(MemberEvidence member) {
        return condition() == ClusterCondition.SPLIT
                ? new ClusterSides(evidence).conditionOf(member)
                : evidence.conditionOf(member);
    }

    public List<String> commands() {
        return diagnosis.advice().stream()
                .filter(step -> !step.isManual())
                .map(Advice::command)
                .distinct()
                .toList();
    }

    /** The commands that the advice begins with, and whose dry runs are not part of the evidence yet. */
    public List<String> untriedCommands() {
        return diagnosis.options().all().stream()
                .map(Option::first)
                .filter(Advice::canBeTried)
                .map(Advice::command)
                .filter(command -> !evidence.records().dryRuns().containsKey(command))
                .distinct()
                .toList();
    }

    /** The untried commands that may do more than they say. Restoring deleted keys does not, and its dry run would read them all. */
    public List<String> commandsWithUnknownEffects() {
        return diagnosis.advice().stream()
                .filter(step -> step.action() != Action.REVERT_KEYS && step.action() != Action.RESTORE_NAMESPACE)
                .map(Advice::command)
                .filter(untriedCommands()::contains)
                .distinct()
                .toList();
    }

    /** For a healthy cluster, whose advice is only an offer: a dry run adds what else a command would do, and withdraws nothing. */
    public Assessment withSideEffects(Map<String, DryRunResult> dryRuns) {
        Map<String, DryRunResult> results = new HashMap<>(dryRuns);
        results.replaceAll((_, result) -> DryRunResult.CHANGES.with(result.sideEffects()));
        return DiagnosisRules.assess(evidence.with(evidence.records().with(List.of(), results)));
    }

    /**
     * Whether a second look is worth its time. A repair that would change nothing suggests that the fault has ended. If members run
     * and none answers, the route from here may have failed briefly, or they may have been seen between two crashes. A leader whose log ends before its database
     * completes writes again once the log has caught up, and its recovery is then refused. A member that was still starting may
     * have completed an election by now.
     */
    public boolean mayBeOutdated() {
        boolean needless = (evidence.records().dryRuns().containsValue(DryRunResult.NO_CHANGE) || evidence.writesHang())
                && diagnosis.causes().stream().anyMatch(cause -> cause.kind() == Cause.Kind.REPAIR_REFUSED);
        boolean incomplete = diagnosis.unchecked().stream()
                .anyMatch(each -> each.subject() == Observation.Subject.BLOCKERS && each.preventsHealthy());
        List<MemberEvidence> silent = evidence.members(MemberCondition.RUNS::equals);
        return needless
                || incomplete
                || (condition() == ClusterCondition.LEADERLESS && !silent.isEmpty())
                || condition() == ClusterCondition.UNANSWERED;
    }

    /** What "healthy" covers: the checks that have passed. */
    public List<String> passed() {

        return Stream.concat(
                        Stream.of("quorum", "alarms"),
                        Observation.passed(new EvidenceObservations(evidence).all()).stream())
                .toList();
    }

    /** Whether no key has ever been written. A member that has lost its data and begun again is healthy, and looks like this. */
    public boolean isEmpty() {
        return condition() != ClusterCondition.SPLIT
                && evidence.quorum()
                && evidence.state()
                        .orElseThrow()
                        .statuses()
                        .mapToLong(status -> status.header().revision())
                        .max()
                        .equals(OptionalLong.of(1));
    }

    /** For the audit log: the condition, its reasons and the recommendation. */
    public AuditEvent event() {
        List<String> notes = new ArrayList<>();
        evidence.members().stream()
                .filter(member -> conditionOf(member) != MemberCondition.SERVES)
                .forEach(member ->
                        notes.add(member.name() + ": " + conditionOf(member).text()));
        notes.addAll(diagnosis.reasons());
        diagnosis.steps().forEach(step -> notes.add("recommended: " + step.text()));
        if (!diagnosis.healthy()) {
            notes.add(AuditNote.STATE.of(FailedRepair.fingerprint(evidence)));
        }
        return AuditEvent.of(AuditEvent.Kind.ASSESSMENT, condition().text(), notes)
                .naming(evidence.members().stream().map(MemberEvidence::name).toList());
    }
}
