package dev.quorate.diagnosis.detect;

import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Refusal;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Loss;
import dev.quorate.cluster.advice.Precondition;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.MachineAdvice;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.EvidenceObservations;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.evidence.RosterRow;
import dev.quorate.diagnosis.repair.Repair;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Observation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Detectors for a cluster without a quorum that can get it back without losing data, or about which too little is known. */
final class QuorumDetectors {
    /** How long members that run get to answer in a second check. */
    private static final Duration LONGER_TIMEOUT = Duration.ofSeconds(30);

    private static final Repair WAIT_LONGER =
            Repair.of(Action.DIAGNOSE_SLOWLY, List.of(), LONGER_TIMEOUT.toSeconds() + "s");

    private QuorumDetectors() {}

    static Optional<Problem> hostsUnknown(ClusterEvidence evidence) {
        if (evidence.hosts()) {
            return Optional.empty();
        }
        Optional<String> connection = connectionHint(evidence);
        if (connection.isPresent()) {
            Repair repair = repairs -> RepairOptions.of(repairs.step(Action.REPAIR_CONNECTION, connection.get()))
                    .or(repairs.members().checkHosts());
            return Optional.of(Problem.of(ClusterCondition.NO_QUORUM, repair).named(ClusterCondition.TLS_FAILED));
        }
        if (evidence.client().loginNeedsQuorum()) {
            return checkHostsOr(ClusterCondition.NO_LOGIN, Repair.NONE);
        }
        if (evidence.state().isEmpty()) {
            boolean slow = evidence.client()
                            .silence()
                            .filter(failure -> failure.refusal() == Refusal.UNANSWERED)
                            .isPresent()
                    && canWaitLonger(evidence);
            return checkHostsOr(
                    ClusterCondition.UNKNOWN, slow ? WAIT_LONGER : Repair.of(Action.EXPLAIN_CONTEXT, List.of()));
        }
        List<String> silent = evidence.names(MemberCondition.SILENT);
        if (evidence.state().get().electing() || silent.isEmpty()) {
            return checkHostsOr(ClusterCondition.LEADERLESS, readLogs("shows etcd's log on the hosts"));
        }
        List<String> startable = evidence.names(member -> silent.contains(member.name()) && !member.canNeverJoin());
        return checkHostsOr(
                ClusterCondition.NO_QUORUM,
                startable.isEmpty() ? Repair.NONE : Repair.of(Action.START_ETCD, startable));
    }

    private static Optional<Problem> checkHostsOr(ClusterCondition condition, Repair other) {
        Repair repair =
                repairs -> RepairOptions.of(repairs.members().checkHosts()).or(other.plan(repairs));
        return Optional.of(Problem.of(ClusterCondition.NO_QUORUM, repair).named(condition));
    }

    /**
     * Data without a record that its members joined is that of an interrupted {@code cluster up}, or of a cluster built elsewhere,
     * which {@code cluster up} would replace by an empty one.
     */
    static Optional<Problem> notCreated(ClusterEvidence evidence) {
        if (evidence.created()) {
            return Optional.empty();
        }
        List<String> used = evidence.names(member -> member.data().isPresent());
        if (used.isEmpty()) {
            return Optional.of(Problem.of(ClusterCondition.NOT_CREATED, Repair.of(Action.CREATE_CLUSTER, List.of())));
        }
        Repair adopt = repairs -> RepairOptions.of(repairs.step(Action.START_AND_ADOPT, used, evidence.cluster()))
                .or(repairs.step(Action.FINISH_CREATION).onlyIf(Precondition.Kind.CREATION_INTERRUPTED));
        return Optional.of(Problem.of(ClusterCondition.NOT_CREATED, adopt).named(ClusterCondition.NOT_ADOPTED));
    }

    /** The members may serve others: a busy machine or a firewall looks the same from here. */
    static Optional<Problem> unanswered(ClusterEvidence evidence) {
        if (evidence.client().loginNeedsQuorum()
                || evidence.members(MemberCondition.RUNS::equals).stream()
                                .filter(member -> !new RosterRow(evidence, member).isMisplaced())
                                .count()
                        < evidence.votesAtBest().needed()) {
            return Optional.empty();
        }
        Repair logs = readLogs("shows the errors in the members' logs");
        Optional<String> connection = connectionHint(evidence);
        Repair first = changedClientUrls(evidence)
                .or(() -> connection)
                .map(hint -> Repair.of(Action.REPAIR_CONNECTION, List.of(), hint))
                .orElse(canWaitLonger(evidence) ? WAIT_LONGER : Repair.NONE);
        Problem problem = Problem.of(
                ClusterCondition.UNANSWERED, repairs -> first.plan(repairs).or(logs.plan(repairs)));
        return Optional.of(connection.isPresent() ? problem.named(ClusterCondition.TLS_FAILED) : problem);
    }

    private static boolean canWaitLonger(ClusterEvidence evidence) {
        return evidence.depth().waited().compareTo(LONGER_TIMEOUT) < 0;
    }

    private static Repair readLogs(String why) {
        return repairs -> RepairOptions.of(repairs.members().readLogs(List.of(), why));
    }

    /** Neither more time nor a restore helps if a member answers, but the handshake with it fails. */
    private static Optional<String> connectionHint(ClusterEvidence evidence) {
        return evidence.client().failedHandshake().map(Failure::hint);
    }

    /** What to do if all silent members listen elsewhere than the cluster file says. They may well be serving there. */
    private static Optional<String> changedClientUrls(ClusterEvidence evidence) {
        if (!evidence.members(MemberCondition.RUNS::equals).stream()
                .allMatch(member -> member.misconfigured() && new RosterRow(evidence, member).hasMovedClients())) {
            return Optional.empty();
        }
        return evidence.site()
                .runs()
                .cluster()
                .map(cluster ->
                        "the hosts have other listen-client-urls than the cluster file. If the hosts are right, give the clients the new URLs, and run 'cluster adopt %s --force --hosts %s'; otherwise correct them, and restart one member at a time"
                                .formatted(
                                        cluster.name(),
                                        cluster.members().getFirst().sshHost()));
    }

    /** Enough members have their data for a quorum. The rung is the first that their state calls for. */
    static Optional<Problem> startable(ClusterEvidence evidence) {
        if (!evidence.votesAtBest().present()) {
            return Optional.empty();
        }
        List<String> full = new EvidenceObservations(evidence).failing(Observation.Subject.FREE_SPACE);
        return moved(evidence)
                .or(() -> Problem.when(
                        !full.isEmpty(),
                        ClusterCondition.DISK_FULL,
                        repairs -> RepairOptions.of(repairs.machines().freeSpace(full, MachineAdvice.SpaceUse.START))))
                .or(() -> misconfigured(evidence))
                .or(() -> Problem.when(
                        cannotStart(evidence),
                        ClusterCondition.CANNOT_START,
                        repairs -> RepairOptions.of(repairs.members().startMajority())))
                .or(() -> Problem.when(
                        evidence.names(MemberCondition.STOPPED).isEmpty(),
                        ClusterCondition.LEADERLESS,
                        readLogs("the logs may show why the members cannot elect a leader")))
                .or(() -> Optional.of(Problem.of(
                        ClusterCondition.STOPPED,
                        repairs -> RepairOptions.of(
                                        repairs.members().steps(evidence.members(MemberCondition::needsData)))
                                .precededBy(List.of(repairs.members().startMajority())))));
    }

    /** A member's address is changed through a quorum, which the members that kept theirs must have. */
    private static Optional<Problem> moved(ClusterEvidence evidence) {
        List<String> moved =
                evidence.names(member -> evidence.site().history().moved().contains(member.name())
                        || new RosterRow(evidence, member).wrongEntry().isPresent());
        long staying = evidence.members(MemberCondition::canVote).stream()
                .filter(member -> member.votes() && !moved.contains(member.name()))
                .count();
        return evidence.survivor()
                .filter(_ ->
                        !moved.isEmpty() && staying < evidence.votesAtBest().needed())
                .map(MemberEvidence::name)
                .map(best -> Problem.of(
                        ClusterCondition.MOVED,
                        repairs -> RepairOptions.of(repairs.rebuild()
                                .continueFrom(
                                        best,
                                        "creates a new cluster at the new addresses from the data of %s, which has the most recent data"
                                                .formatted(best),
                                        Loss.NONE))));
    }

    /** Another difference from the cluster file is a cause only if a member has failed with it, or if enough members run for a quorum. */
    private static Optional<Problem> misconfigured(ClusterEvidence evidence) {
        List<String> misplaced = RosterRow.misplaced(evidence);
        List<MemberEvidence> wrong = evidence.members(MemberCondition::canVote).stream()
                .filter(member -> !member.is(ServiceStatus.State.STOPPED))
                .filter(member -> misplaced.contains(member.name())
                        || (member.misconfigured()
                                && (member.hasProcess()
                                        ? !evidence.tooFewRun() || member.keepsFailing()
                                        : evidence.needsNewFiles(member))))
                .filter(member -> member.misconfigured()
                        || !new RosterRow(evidence, member).wrongSettings().isEmpty())
                .toList();
        // Enough members that run may have a quorum, and serve clients on their own hosts.
        long silent = evidence.members(MemberCondition.RUNS::equals).stream()
                .filter(member -> !member.keepsFailing())
                .count();
        return Problem.when(
                !wrong.isEmpty(),
                silent >= evidence.votesAtBest().needed()
                        ? ClusterCondition.UNANSWERED
                        : ClusterCondition.MISCONFIGURED,
                repairs -> RepairOptions.of(repairs.members().correct(wrong))
                        .or(
                                evidence.subject().unknown().isEmpty()
                                        ? List.of(repairs.step(Action.SHOW_DRIFT))
                                        : List.of()));
    }

    private static boolean cannotStart(ClusterEvidence evidence) {
        long blocked = evidence.members(MemberCondition::canVote).stream()
                .filter(member -> member.votes()
                        && (member.rejectsSetting()
                                || member.keepsFailing()
                                || StartObstacles.of(evidence, member).stream()
                                        .anyMatch(fact -> !fact.is(HostFact.Kind.OTHER_DIRECTORY))))
                .count();
        return evidence.votesAtBest().healthy() - blocked
                < evidence.votesAtBest().needed();
    }
}
