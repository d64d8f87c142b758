package dev.quorate.diagnosis.detect;

import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Precondition;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.cluster.log.RecentErrors;
import dev.quorate.cluster.log.RecurringFaults;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.MachineAdvice;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.EvidenceObservations;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.repair.Repair;
import dev.quorate.diagnosis.repair.Repairs;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Observation;
import dev.quorate.format.store.Integrity;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.Location;
import dev.quorate.kernel.finding.Severity;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.RaftRole;
import dev.quorate.session.health.Role;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Detectors for what has not stopped the cluster yet, and for checks that failed.  */
final class RiskDetectors {

    private RiskDetectors() {}

    static Optional<Problem> quota(ClusterEvidence evidence) {
        List<Finding> findings = CheckTable.findings("quota", evidence);
        if (findings.isEmpty()) {
            return Optional.empty();
        }
        Severity severity = findings.getFirst().severity();
        return Problem.ifAny(
                        MemberCauses.fullest(evidence),
                        Repair.of(repairs -> repairs.space().options().next()))
                .map(problem -> severity == Severity.BLOCKER
                        ? problem.named(ClusterCondition.ALMOST_FULL)
                        : problem.rated(severity));
    }

    static Optional<Problem> fullDisk(ClusterEvidence evidence) {
        List<Finding> findings = CheckTable.findings("disk-space", evidence);
        List<String> full = blocked(evidence, findings);
        return Problem.when(
                evidence.quorum() && !full.isEmpty(),
                ClusterCondition.SERVES_ON_FULL_DISK,
                repairs -> RepairOptions.of(repairs.machines().freeSpace(full, MachineAdvice.SpaceUse.NEXT_LOG_FILE)));
    }

    /** Some clusters, such as one for Kubernetes events, are kept in memory on purpose. */
    static Optional<Problem> temporaryStorage(ClusterEvidence evidence) {
        return Problem.ifAny(
                        temporaryData(evidence),
                        repairs -> RepairOptions.of(repairs.step(
                                        Action.MOVE_DATA,
                                        evidence.reporting(HostFact.Kind.VOLATILE),
                                        CheckTable.findings("temporary-storage", evidence)
                                                .getFirst()
                                                .remedy())
                                .onlyIf(Precondition.Kind.DATA_MUST_LAST)))
                .map(problem -> problem.rated(Severity.WARNING));
    }

    static List<Cause> temporaryData(ClusterEvidence evidence) {
        return CheckTable.findings("temporary-storage", evidence).stream()
                .map(found -> Cause.of(Cause.Kind.TEMPORARY_STORAGE, found, found.message()))
                .toList();
    }

    /** The members whose hosts have a blocker. */
    private static List<String> blocked(ClusterEvidence evidence, List<Finding> findings) {
        if (!evidence.hosts()) {
            return List.of();
        }
        return findings.stream()
                .filter(found -> found.severity() == Severity.BLOCKER)
                .map(found -> ((Location.Named) found.location()).name())
                .toList();
    }

    static Optional<Problem> clocks(ClusterEvidence evidence) {
        List<Finding> findings = CheckTable.findings("host-clock", evidence);
        List<String> wrong = blocked(evidence, findings);
        return Problem.ifAny(
                ClusterCondition.CLOCK_WRONG,
                wrong.stream()
                        .map(name -> Cause.fact(
                                Cause.Kind.CLOCK_WRONG,
                                name,
                                "certificates and leases do not work correctly while its clock is wrong"))
                        .toList(),
                Repair.of(Action.CORRECT_CLOCK, wrong));
    }

    /** The step for a known error that members which serve are still logging. */
    static Optional<Problem> recurringErrors(ClusterEvidence evidence) {
        Map<String, String> remedies = new LinkedHashMap<>();
        for (MemberEvidence member : evidence.members()) {
            LogCauses.ongoing(evidence, member)
                    .ifPresent(known -> remedies.put(member.name(), known.remedyFor(member.name())));
        }
        return Problem.when(!remedies.isEmpty(), Repair.each(Action.CHANGE_SETTING, remedies));
    }

    /** What the host shows of a process that runs: it hangs, or it would not survive a restart. */
    static Optional<Problem> processes(ClusterEvidence evidence) {
        if (evidence.site().served().values().stream().anyMatch(Integrity.Damaged.class::isInstance)) {
            return Optional.empty(); // it must stop at once
        }
        List<Cause> causes = new ArrayList<>();
        Map<String, String> remedies = new LinkedHashMap<>();
        for (MemberEvidence member : evidence.members()) {
            for (HostFact problem : evidence.runProblems(member)) {
                if (problem.kind() == HostFact.Kind.LOG_BLOCKED
                        || problem.kind() == HostFact.Kind.HARMFUL_HOOK
                        || (problem.kind() == HostFact.Kind.AT_RISK
                                && evidence.conditionOf(member) == MemberCondition.SERVES)) {
                    causes.add(Cause.fact(Cause.Kind.HOST_OBSTACLE, member.name(), problem.what()));
                    remedies.putIfAbsent(member.name(), problem.remedy());
                }
            }
        }
        return Problem.ifAny(causes, Repair.each(Action.REMOVE_OBSTACLE, remedies))
                .map(problem -> evidence.quorum() ? problem.named(ClusterCondition.AT_RISK) : problem);
    }

    /** A check that could have found a fault has failed. */
    static Optional<Problem> unverified(ClusterEvidence evidence) {
        boolean failed = new EvidenceObservations(evidence).unchecked().stream().anyMatch(Observation::preventsHealthy);
        return Problem.when(failed, ClusterCondition.UNVERIFIED, Repair.of(Repairs::checkAgain));
    }

    /** etcd refuses to promote a member that it lists as a voter, so such a learner must join again. */
    static Optional<Problem> votesDiffer(ClusterEvidence evidence, ClusterState state) {
        return state.members().stream()
                .filter(member -> member.healthy() && member.raft() != RaftRole.AS_LISTED)
                .max(Comparator.comparing(MemberState::votes))
                .map(member -> {
                    Action replace = evidence.hosts() ? Action.REPLACE_MEMBER : Action.REPLACE_THROUGH_API;
                    String votes = "raft counts %d of the members as voting, not %d; failures that can be tolerated: %d"
                            .formatted(
                                    state.votes().voters(),
                                    state.asListed().votes().voters(),
                                    state.votes().tolerance());
                    return Problem.of(
                            ClusterCondition.VOTES_DIFFER,
                            List.of(
                                    Cause.fact(
                                            Cause.Kind.VOTE_DIFFERS,
                                            member.name(),
                                            member.raft().difference().orElseThrow()),
                                    Cause.fact(Cause.Kind.VOTE_DIFFERS, votes)),
                            Repair.of(member.votes() ? Action.PROMOTE_LEARNER : replace, List.of(member.name())));
                });
    }

    /**
     * A learner reports no hash, but at the same index of the log it must have the leader's revision. A status is not atomic, so its later
     * metrics must confirm the difference.
     */
    static Optional<Problem> incompleteLearner(ClusterEvidence evidence, ClusterState state) {
        return state.leader()
                .flatMap(MemberState::status)
                .flatMap(leader -> state.members().stream()
                        .filter(member -> member.status()
                                .filter(own -> own.learner()
                                        && own.raftAppliedIndex() == leader.raftIndex()
                                        && own.header().revision()
                                                < leader.header().revision())
                                .isPresent())
                        .filter(member -> Optional.ofNullable(
                                        evidence.client().serving().traffic().get(member.name()))
                                .filter(later -> later.lacks(leader.header().revision()))
                                .isPresent())
                        .findFirst())
                .map(
                        learner -> Problem.of(
                                ClusterCondition.AT_RISK,
                                List.of(
                                        Cause.fact(
                                                Cause.Kind.DATA_DIFFERS,
                                                learner.name(),
                                                "it has applied the whole raft log, but lacks writes of the leader, so it must not be promoted")),
                                Repair.of(
                                        Action.REMOVE_MEMBER,
                                        List.of(learner.name()),
                                        "removes this learner; before a member can join, the cluster needs a new raft log: save a snapshot, and run recover restore FILE")));
    }

    /**
     * A learner whose join is on record as unfinished, as after {@code member replace} was interrupted. One that was adopted, or is not in
     * the cluster file, may be meant to stay a learner.
     */
    static Optional<Problem> unfinishedJoin(ClusterEvidence evidence, ClusterState state) {
        return state.members().stream()
                .filter(member -> member.role() == Role.LEARNER
                        && evidence.site().recovery().isEmpty())
                .map(MemberState::name)
                .filter(evidence.site().history().outsiders()::contains)
                .findFirst()
                .map(learner -> Problem.of(
                        ClusterCondition.JOINING,
                        Repair.of(Action.REPLACE_MEMBER, List.of(learner), "its join was not completed; ")));
    }

    /** Other rules have the advice for a member that is down with a fatal error. */
    static Optional<Problem> crashes(ClusterEvidence evidence) {
        List<Cause> causes = evidence.members().stream()
                .filter(member -> member.lastError().isEmpty()
                        && evidence.votesAtBest().present()
                        && evidence.conditionOf(member).canVote())
                .flatMap(member -> evidence
                        .log(member)
                        .map(RecentErrors::recurring)
                        .filter(RecurringFaults::keepsCrashing)
                        .map(found -> LogCauses.crashes(member, found.crashes()))
                        .stream())
                .toList();
        List<String> names = causes.stream().map(Cause::member).toList();
        return Problem.ifAny(
                        causes,
                        Repair.of(
                                Action.REMOVE_OBSTACLE,
                                names,
                                "fix what keeps ending etcd (that error, a lack of memory, or Type, WatchdogSec or another time limit in its unit), and restart etcd"))
                .map(problem -> evidence.quorum() ? problem.named(ClusterCondition.AT_RISK) : problem);
    }
}
