package dev.quorate.diagnosis.detect;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.base.failure.Failure;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.Precondition;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.EvidenceObservations;
import dev.quorate.diagnosis.evidence.MassDeletion;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.evidence.RosterRow;
import dev.quorate.diagnosis.load.PathTrial;
import dev.quorate.diagnosis.load.Traffic;
import dev.quorate.diagnosis.repair.Repair;
import dev.quorate.diagnosis.repair.Repairs;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Observation;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.QuotaUse;
import dev.quorate.session.health.Role;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Detectors for a cluster that has a quorum and the right data. */
final class ServingDetectors {
    /** How many times faster another disk must be: moving the leader does not help if all are slow. */
    private static final int FASTER = 4;

    private static final long LARGE_WRITE = 4_000_000;

    private ServingDetectors() {}

    static Optional<Problem> writesHang(ClusterEvidence evidence, ClusterState state) {
        if (!state.writesHang()) {
            return Optional.empty();
        }
        String leader = state.leader().map(MemberState::name).orElseThrow();
        if (state.writesSlow()) {
            return Optional.of(slowWrites());
        }
        // A log that is older than its database would have made the member a damaged one.
        boolean read =
                evidence.members().stream().anyMatch(member -> member.name().equals(leader) && member.hasUsableData());
        String why = "probably the disk of %s hangs%s; see runbook writes-hang"
                .formatted(
                        leader,
                        read
                                ? ""
                                : ", or the member was started with a write-ahead log that is older than its database");
        return Optional.of(Problem.of(
                ClusterCondition.WRITES_HANG,
                repairs -> RepairOptions.of(repairs.members().readLogs(List.of(), why))
                        .or(repairs.step(Action.RESTART_ETCD, List.of(leader)))
                        .or(
                                read
                                        ? List.of(repairs.rebuild()
                                                .continueFrom(leader)
                                                .onlyIf(Precondition.Kind.RESTART_FAILED))
                                        : List.of())));
    }

    /** A restart cures a hang, but makes no disk faster. */
    private static Problem slowWrites() {
        return Problem.of(
                        ClusterCondition.WRITES_HANG,
                        repairs -> RepairOptions.of(repairs.members()
                                .readLogs(List.of(), "a disk is probably slow; see runbook slow-disk")))
                .named(ClusterCondition.WRITES_SLOW);
    }

    /** Defragmenting pauses one member after another, so members that are down come first. */
    static Optional<Problem> noSpace(ClusterEvidence evidence, ClusterState state) {
        if (!state.raised(Alarm.Type.NOSPACE)) {
            return Optional.empty();
        }
        return Optional.of(Problem.of(
                ClusterCondition.NO_SPACE,
                MemberCauses.fullest(evidence),
                repairs -> (hasRoom(evidence, state)
                                ? RepairOptions.of(repairs.step(Action.DISARM_SPACE_ALARM))
                                : repairs.space().options())
                        .precededBy(repairs.members().steps(broken(evidence)))));
    }

    /** After the quota was raised, the history need not go. A single large write can raise the alarm well below the quota. */
    private static boolean hasRoom(ClusterEvidence evidence, ClusterState state) {
        return state.members().stream()
                .allMatch(member -> QuotaUse.of(
                                member,
                                member.endpoint()
                                        .map(evidence.client().serving().quotas()::get))
                        .filter(use -> use.severity().isEmpty() && use.quota() - use.size() > LARGE_WRITE)
                        .isPresent());
    }

    /** What cannot be seen is not repaired, unless its host shows that it is down. */
    static Optional<Problem> partlyHidden(ClusterEvidence evidence, ClusterState state) {
        List<String> unseen = evidence.names(MemberCondition.UNSEEN);
        if (unseen.isEmpty() || !broken(evidence).isEmpty()) {
            return Optional.empty();
        }
        Map<String, String> handshakes = new LinkedHashMap<>();
        for (MemberEvidence member : evidence.members(MemberCondition.UNSEEN::equals)) {
            member.failedHandshake().map(Failure::hint).ifPresent(hint -> handshakes.put(member.name(), hint));
        }
        if (!handshakes.isEmpty()) {
            return Optional.of(
                    Problem.of(ClusterCondition.MEMBER_TLS_FAILED, Repair.each(Action.REMOVE_OBSTACLE, handshakes)));
        }
        String proof = state.votes().present()
                ? "the responding members are receiving messages from the others"
                : "a read that requires a quorum succeeded";
        return Optional.of(Problem.of(
                ClusterCondition.PARTLY_HIDDEN,
                List.of(Cause.fact(Cause.Kind.HIDDEN_MEMBERS, proof)),
                Repair.of(Action.NAME_ENDPOINTS, unseen)));
    }

    private static List<MemberEvidence> broken(ClusterEvidence evidence) {
        return evidence.members(
                condition -> condition != MemberCondition.SERVES && condition != MemberCondition.UNSEEN);
    }

    /** Members that are only cut off need no repair: see {@link #cutOff}. */
    static Optional<Problem> degraded(ClusterEvidence evidence, ClusterState state) {
        List<MemberEvidence> broken = broken(evidence);
        if (broken.stream()
                .allMatch(member -> evidence.conditionOf(member) == MemberCondition.NO_LEADER
                        && !member.misconfigured()
                        && !new RosterRow(evidence, member).isMisplaced())) {
            return Optional.empty();
        }
        List<Cause> removed = evidence.members(MemberCondition.NOT_LISTED::equals).stream()
                .flatMap(member -> member
                        .data()
                        .filter(data -> data.highestRevision() > 1 && (data.lastTerm() > 1 || data.revision() > 1))
                        .map(data -> removedWithData(member.name(), data))
                        .stream())
                .toList();
        boolean damaged = !evidence.names(MemberCondition.DAMAGED).isEmpty();
        return Optional.of(Problem.of(
                damaged ? ClusterCondition.DAMAGED_MEMBER : ClusterCondition.DEGRADED,
                removed,
                repairs -> RepairOptions.of(repairs.members().steps(broken))
                        .or(repairs.members().shrink(broken))));
    }

    /** A member that is started with force-new-cluster removes the others, even if they have writes that it lacks. */
    private static Cause removedWithData(String member, DataDirectory data) {
        String text = ("%s is no longer a member, and its data (revision %d) may contain writes that the cluster"
                        + " does not have; before rebuilding it, run 'snapshot diff' on a copy of its member/snap/db")
                .formatted(member, data.revision());
        return new Cause(Cause.Kind.REMOVED_MEMBER, member, true, text);
    }

    static Optional<Problem> cutOff(ClusterEvidence evidence, ClusterState state) {
        List<MemberEvidence> minority = evidence.members().stream()
                .filter(member -> member.state()
                        .filter(found -> found.role() == Role.LEADERLESS)
                        .isPresent())
                .toList();
        if (minority.isEmpty()) {
            return Optional.empty();
        }
        List<String> names = MemberEvidence.names(minority);
        String urls = minority.stream()
                .flatMap(member -> member.state().stream())
                .flatMap(member -> member.member().peerUrls().stream())
                .collect(Collectors.joining(", "));
        Cause cause =
                Cause.fact(Cause.Kind.CUT_OFF, "messages from the leader do not reach " + String.join(", ", names));
        String majority = String.join(", ", evidence.names(MemberCondition.SERVES));
        return Optional.of(Problem.of(
                ClusterCondition.NETWORK_SPLIT,
                List.of(cause),
                repairs -> RepairOptions.of(repairs.step(
                                Action.REPAIR_NETWORK, names, urls, majority, " (a wrong MTU has the same effect)"))
                        .or(repairs.members().readLog(minority.getFirst()))));
    }

    /** Members that take part, although peers or clients cannot reach them where they should. */
    static Optional<Problem> misplaced(ClusterEvidence evidence, ClusterState state) {
        List<RosterRow> rows = RosterRow.all(evidence)
                .filter(row -> row.isMisplaced() && broken(evidence).isEmpty())
                .toList();
        boolean serving = rows.stream().allMatch(row -> evidence.conditionOf(row.member()) == MemberCondition.SERVES);
        boolean ofPeers = rows.stream().allMatch(RosterRow::concernsPeers);
        return Problem.ifAny(
                serving && ofPeers ? ClusterCondition.PEER_UNREACHABLE : ClusterCondition.CLIENT_PORT_CLOSED,
                rows.stream().flatMap(row -> row.causes().stream()).toList(),
                Repair.of(repairs -> repairs.members()
                        .correct(rows.stream().map(RosterRow::member).toList())));
    }

    /** A member that refuses the read which a majority grants to the same login has lost some of its state in memory. */
    static Optional<Problem> refusing(ClusterEvidence evidence, ClusterState state) {
        List<PathTrial> reads = evidence.client().load().paths().stream()
                .filter(path -> path.path() == Observation.Subject.READ && !path.slow())
                .toList();
        long passed = reads.stream()
                .filter(path -> path.answer() == Observation.Answer.YES)
                .count();
        List<Cause> causes = reads.stream()
                .filter(path -> path.answer() == Observation.Answer.UNKNOWN
                        && passed >= state.votes().needed())
                .filter(path -> evidence.allServe())
                .map(path -> Cause.fact(
                        Cause.Kind.FAILED_REQUESTS,
                        path.member(),
                        "it refuses a read that the other members answer: " + path.problem()))
                .toList();
        return Problem.ifAny(
                ClusterCondition.DEGRADED,
                causes,
                Repair.of(repairs -> causes.stream()
                        .map(cause -> repairs.step(Action.RESTART_MEMBER, List.of(cause.member())))
                        .toList()));
    }

    static Optional<Problem> mixedVersions(ClusterEvidence evidence, ClusterState state) {
        var running = state.versions();
        if (running.size() < 2) {
            return Optional.empty();
        }
        boolean downgrading = state.members().stream()
                .flatMap(member ->
                        member.status().flatMap(status -> status.storage().downgrade()).stream())
                .anyMatch(EndpointStatus.DowngradeInfo::enabled);
        return Optional.of(Problem.of(
                ClusterCondition.MIXED_VERSIONS,
                running.entrySet().stream()
                        .map(each -> Cause.fact(
                                Cause.Kind.VERSION,
                                "etcd " + each.getKey() + ": " + String.join(", ", each.getValue())))
                        .toList(),
                repairs -> (downgrading
                                ? RepairOptions.NONE
                                : RepairOptions.of(repairs.step(
                                        Action.UPGRADE, running.lastKey().toString())))
                        .or(repairs.step(Action.DOWNGRADE, running.firstKey().toString()))));
    }

    static Optional<Problem> slowLeader(ClusterEvidence evidence, ClusterState state) {
        Map<String, Double> syncs = evidence.client().serving().syncs();
        String leader = state.leader().map(MemberState::name).orElse("");
        double slow = syncs.getOrDefault(leader, 0.0);
        if (slow <= Traffic.SLOW_SYNC) {
            return Optional.empty();
        }
        List<String> voters = state.members().stream()
                .filter(MemberState::votes)
                .map(MemberState::name)
                .toList();
        return syncs.entrySet().stream()
                .filter(other -> other.getValue() * FASTER < slow && voters.contains(other.getKey()))
                .min(Map.Entry.comparingByValue())
                .map(fast -> {
                    String text = "WAL fsync takes %2$d ms on the leader %1$s, but only %4$d ms on %3$s"
                            .formatted(
                                    leader, Math.round(slow * 1000), fast.getKey(), Math.round(fast.getValue() * 1000));
                    return Problem.of(
                            ClusterCondition.SLOW_DISK,
                            List.of(new Cause(Cause.Kind.SLOW_DISK, leader, true, text)),
                            Repair.of(Action.MOVE_LEADER, List.of(fast.getKey()), leader));
                });
    }

    /** Its causes are what is worth knowing about a cluster without a fault. */
    static Optional<Problem> available(ClusterEvidence evidence, ClusterState state) {
        Optional<MassDeletion> deletion = evidence.client().serving().deletion().found();
        List<Cause> causes = new ArrayList<>();
        deletion.ifPresent(found -> causes.add(Cause.fact(Cause.Kind.MASS_DELETION, found.text())));
        for (String member : new EvidenceObservations(evidence).failing(Observation.Subject.DISK_SPEED)) {
            if (evidence.client().load().reportsDiskOf(member)) {
                continue;
            }
            long milliseconds = Math.round(evidence.client().serving().syncs().getOrDefault(member, 0.0) * 1000);
            causes.add(new Cause(
                    Cause.Kind.SLOW_DISK,
                    member,
                    true,
                    "slow disk on %s: WAL fsync takes %d ms (it should stay below 10 ms)"
                            .formatted(member, milliseconds)));
        }
        return Optional.of(Problem.of(
                causes,
                Repair.of(repairs ->
                        deletion
                                .map(found -> undo(repairs, found).onlyIf(Precondition.Kind.DELETED_BY_MISTAKE))
                                .stream()
                                .toList())));
    }

    private static Advice undo(Repairs repairs, MassDeletion deletion) {
        if (deletion.namespace().isPresent()) {
            return repairs.step(Action.RESTORE_NAMESPACE, deletion.namespace().get());
        }
        String word = Quoting.of(deletion.prefix().unsafeArray());
        String flags = "--prefix --rev " + (deletion.revision() - 1);
        return deletion.prefix().startsWith(Bytes.of("-"))
                ? repairs.step(Action.REVERT_KEYS, flags, " -- " + word)
                : repairs.step(Action.REVERT_KEYS, word + " " + flags);
    }
}
