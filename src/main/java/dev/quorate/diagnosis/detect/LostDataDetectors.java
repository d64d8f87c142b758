package dev.quorate.diagnosis.detect;

import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Refusal;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.AdviceText;
import dev.quorate.cluster.advice.Loss;
import dev.quorate.cluster.advice.Precondition;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.cluster.records.RevisionRecord;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.repair.MemberAdvice;
import dev.quorate.diagnosis.repair.RebuildAdvice;
import dev.quorate.diagnosis.repair.Repair;
import dev.quorate.diagnosis.repair.Repairs;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.session.health.SizeLog;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Detectors for a cluster without a quorum whose recovery may lose writes. */
final class LostDataDetectors {
    private LostDataDetectors() {}

    /**
     * The members could form a quorum, but have less than their cluster had, as after their disks were reset to an earlier state.
     * Started as they are, they would use revisions a second time, and watchers would miss those writes.
     */
    static Optional<Problem> rolledBack(ClusterEvidence evidence) {
        List<MemberEvidence> able = evidence.members(MemberCondition::canVote);
        if (!evidence.votesAtBest().present()
                || able.stream().anyMatch(member -> member.data().isEmpty())) {
            return Optional.empty();
        }
        long max = able.stream()
                .flatMap(member -> member.data().stream())
                .mapToLong(DataDirectory::highestRevision)
                .max()
                .orElse(0);
        Optional<RevisionRecord> seen =
                evidence.past().highest().filter(record -> record.exact() && record.isLostAt(max));
        if (seen.isEmpty() || evidence.survivor().isEmpty()) {
            return Optional.empty();
        }
        String text = ("the members that can start have at most revision %d, but the cluster had reached revision"
                        + " %d at %s")
                .formatted(
                        max, seen.get().revision(), AdviceText.time(seen.get().time()));
        return Optional.of(Problem.of(
                ClusterCondition.ROLLED_BACK,
                List.of(Cause.fact(Cause.Kind.REVISION_FELL, text)),
                repairs -> raiseRevision(repairs, evidence.survivor().orElseThrow())));
    }

    private static RepairOptions raiseRevision(Repairs repairs, MemberEvidence best) {
        RebuildAdvice rebuild = repairs.rebuild();
        DataDirectory data = best.data().orElseThrow();
        // If etcd has run since the reset, it has reused revisions, so that of the data is no limit of the loss.
        Loss loss = Loss.of(Loss.Kind.LATER_WRITES);
        String effect = "creates a new cluster from the data of " + best.name() + ", and raises the revision";
        return rebuild.startHosts()
                .or(rebuild.orRestore(rebuild.continueFrom(best.name(), effect, loss), data))
                .or(repairs.step(Action.START_MEMBERS, "", MemberAdvice.START_ONLY, "")
                        .losing(loss)
                        .onlyIf(Precondition.Kind.RESET_ON_PURPOSE));
    }

    /**
     * A majority has lost its data and started empty, and a member that is down still has the data. This comes before any advice that
     * lets that member start. A member that runs is not judged, because it may have applied entries after the others were read.
     */
    static Optional<Problem> majorityBehind(ClusterEvidence evidence) {
        List<DataDirectory> voters = evidence.members(MemberCondition::canVote).stream()
                .flatMap(member -> member.data().stream())
                .toList();
        List<MemberEvidence> ahead = evidence.members(MemberCondition.STOPPED::equals).stream()
                .filter(member -> member.data()
                        .filter(data -> data.isAheadOfMajority(voters))
                        .isPresent())
                .toList();
        return evidence.survivorAmong(ahead).map(best -> {
            String text =
                    "%s has writes up to revision %d that the majority has lost; do not start it, because they could be overwritten"
                            .formatted(best.name(), best.data().orElseThrow().revision());
            return Problem.of(
                    ClusterCondition.ROLLED_BACK,
                    List.of(new Cause(Cause.Kind.MEMBER_AHEAD, best.name(), true, text)),
                    repairs -> repairs.rebuild().keep(best));
        });
    }

    /** Data that is out of sight may be the only copy, and a start shows what it has. */
    static Optional<Problem> hiddenInContainer(ClusterEvidence evidence) {
        Map<String, String> remedies = new LinkedHashMap<>();
        evidence.members().stream()
                .filter(member -> member.isUnread(Refusal.HIDDEN_LAYER) && !member.hasProcess())
                .forEach(member -> remedies.put(
                        member.name(), member.unread().flatMap(Failure::remedy).orElse("")));
        return Problem.when(
                !remedies.isEmpty(), ClusterCondition.UNREADABLE, Repair.each(Action.REMOVE_OBSTACLE, remedies));
    }

    /** What is lost depends on the data of all members, so nothing is given up before it is known. */
    static Optional<Problem> unreadable(ClusterEvidence evidence) {
        List<String> unread = evidence.names(MemberCondition.UNREADABLE);
        if (!unread.isEmpty()) {
            return Optional.of(Problem.of(ClusterCondition.UNREADABLE, Repair.of(Action.MAKE_READABLE, unread)));
        }
        List<String> running = MemberEvidence.names(evidence.members(MemberCondition::canVote));
        return Problem.when(
                evidence.survivor().isEmpty() && !running.isEmpty(),
                ClusterCondition.UNREADABLE,
                Repair.of(repairs -> repairs.machines().reachFiles(running)));
    }

    static Optional<Problem> quorumLost(ClusterEvidence evidence) {
        ClusterCondition kind = evidence.members(MemberCondition::canVote).isEmpty()
                ? ClusterCondition.ALL_DAMAGED
                : ClusterCondition.QUORUM_LOST;
        return evidence.survivor()
                .map(survivor -> Problem.of(kind, repairs -> startHosts(repairs).or(fromSurvivor(repairs, survivor))));
    }

    private static RepairOptions startHosts(Repairs repairs) {
        List<String> silent = repairs.rebuild().silent();
        int missing = repairs.evidence().votesAtBest().missing();
        return silent.size() >= missing
                ? RepairOptions.of(
                        repairs.machines().bringBack(silent, "; members needed for a quorum: " + missing + " more"))
                : repairs.rebuild().startHosts();
    }

    private static RepairOptions fromSurvivor(Repairs repairs, MemberEvidence survivor) {
        RebuildAdvice rebuild = repairs.rebuild();
        DataDirectory data = survivor.data().orElseThrow();
        String part = data.part().map(found -> ", using only " + found.text()).orElse("");
        Advice force = repairs.step(
                        Action.FORCE_NEW_CLUSTER,
                        List.of(survivor.name()),
                        rebuild.without(),
                        part,
                        knownLoss(repairs.evidence(), data))
                .losing(rebuild.losing(data.startable() ? Loss.Kind.OTHER_MEMBERS : Loss.Kind.DAMAGED_FILES, data));
        List<String> lackingLog = MemberAdvice.lackingLog(repairs.evidence().members());
        return rebuild.orSalvage(rebuild.orRestore(rebuild.ifHostsGone(force), data), data)
                .or(rebuild.fetchScheduled(true))
                .mapSteps(recovery -> recovery.onlyIf(Precondition.Kind.LOG_GONE, lackingLog));
    }

    /** What the members that are gone are known to have had on top of {@code data}. */
    private static String knownLoss(ClusterEvidence evidence, DataDirectory data) {
        if (evidence.past().seen().isEmpty() || evidence.past().seen().getLast().revision() <= data.highestRevision()) {
            return "";
        }
        SizeLog.Entry last = evidence.past().seen().getLast();
        return "; at least %d later writes are lost, because the cluster had reached revision %d at %s"
                .formatted(last.revision() - data.highestRevision(), last.revision(), AdviceText.time(last.time()));
    }

    static Optional<Problem> dataLost(ClusterEvidence evidence) {

        boolean salvage = evidence.members().stream().anyMatch(MemberEvidence::mayBeSalvaged);
        return Problem.when(
                        !evidence.members(MemberCondition::needsData).isEmpty(),
                        ClusterCondition.DATA_LOST,
                        repairs -> repairs.rebuild()
                                .otherData()
                                .precededBy(repairs.rebuild().stopDamaged()))
                .map(problem -> salvage ? problem.named(ClusterCondition.ALL_DAMAGED) : problem);
    }

    /** Holds if nothing else explains the lack of a quorum. That is more often a problem of this machine than the loss of all hosts. */
    static Optional<Problem> nothingAnswers(ClusterEvidence evidence) {
        return Optional.of(Problem.of(
                ClusterCondition.UNKNOWN,
                repairs -> RepairOptions.of(repairs.machines().checkAll(evidence.names(MemberCondition.HOST_SILENT)))
                        .or(repairs.rebuild().restoreElsewhere())));
    }
}
