package dev.quorate.feature.rescue.recover;

import dev.quorate.session.audit.AuditEntry;
import dev.quorate.session.audit.AuditEvent;
import dev.quorate.session.health.Advice;
import dev.quorate.session.health.ClusterCondition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps {@code recover} from advising again what has just failed, while the members are as that left them. An alternative that
 * can lose data never moves up, because the failure may have a passing cause.
 *
 * @param log the newest entries of the audit log
 */
record SecondAttempt(List<AuditEntry> log, Instant now) {

    /** A line that only left members out has done the rest, so it counts as failed only if nothing is different. */
    Assessment after(Assessment found) {
        return found.diagnosis().steps().stream()
                .findFirst()
                .filter(first -> !first.command().isEmpty())
                .flatMap(first ->
                        FailedRepair.of(first.command(), found.evidence().cluster(), log, now))
                .filter(failed -> isAs(found, failed.since()) && (!failed.completed() || isAs(found, failed.before())))
                // Without an error of its plan, a recovery was interrupted, and only its own line continues it.
                .filter(failed -> failed.error().isPresent() || found.condition() != ClusterCondition.RECOVERING)
                .map(failed -> instead(found, failed))
                .orElse(found);
    }

    private static boolean isAs(Assessment found, Optional<AuditEntry> earlier) {
        return earlier.stream().allMatch(entry -> facts(entry.event()).equals(facts(found.event())));
    }

    /** Without numbers, such as times and revisions, which change by themselves. */
    private static List<String> facts(AuditEvent assessment) {
        return Stream.concat(Stream.of(assessment.text()), assessment.notes().stream())
                .filter(note -> !note.startsWith(Assessment.RECOMMENDED) && !note.startsWith("'"))
                .map(note -> note.replaceAll("\\b\\d[\\w.]*", ""))
                .toList();
    }

    private Assessment instead(Assessment found, FailedRepair failed) {
        List<Advice> usual = found.diagnosis().advice();
        List<Advice> rebuilds = rebuilds(found.evidence(), failed);
        List<Advice> advice =
                new ArrayList<>(rebuilds.isEmpty() ? List.of(fixCause(found.evidence(), failed)) : rebuilds);
        advice.add(new Advice(
                failed.line(),
                "only after the cause of its failure is fixed: "
                        + usual.getFirst().effect(),
                rebuilds.isEmpty()));
        advice.addAll(usual.subList(1, usual.size()));
        List<String> reasons = Stream.concat(Stream.of(failed.text(now)), found.reasons().stream())
                .toList();
        return new Assessment(found.evidence(), found.condition(), reasons, advice);
    }

    private static Advice fixCause(ClusterEvidence evidence, FailedRepair failed) {
        String how = failed.hint().orElse("see etcd's log with host logs --explain" + evidence.context());
        return new Advice("", "fix the cause of that failure: " + how);
    }

    /** While the others have a quorum, a member that ends whenever it is started can get their data. */
    private static List<Advice> rebuilds(ClusterEvidence evidence, FailedRepair failed) {
        MemberAdvice members = new MemberAdvice(evidence);
        return Advice.inOrder(evidence.members(MemberCondition.STOPPED::equals).stream()
                .filter(_ -> evidence.quorum() && failed.line().equals(members.up()))
                .filter(member -> failed.error()
                        .filter(error -> error.contains(member.name() + " has ended"))
                        .isPresent())
                .filter(member -> !member.misconfigured()
                        && member.findings().stream()
                                .allMatch(files -> files.installation().canRun()))
                .map(member -> members.rebuild(member.name()))
                .toList());
    }
}
