package dev.quorate.feature.rescue.recover;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.session.health.Advice;
import dev.quorate.session.health.ClusterCondition;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.Diagnosis;
import dev.quorate.session.health.MemberHashes;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.QuotaUse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Judges a cluster that has a quorum. What endangers data comes first, then what stops writes, then what costs votes. */
record ServingCluster(ClusterEvidence evidence, ClusterState state, MemberAdvice members) {

    /** How many times faster another disk must be: moving the leader does not help if all are slow. */
    private static final int FASTER = 4;

    Assessment assess() {
        return new OlderData(evidence, state, members)
                .assess()
                .or(this::corrupt)
                .or(this::hanging)
                .or(this::full)
                .or(this::partlyHidden)
                .or(this::degraded)
                .or(this::fullDisk)
                .or(this::mixedVersions)
                .or(this::slowLeader)
                .orElseGet(this::healthy);
    }

    /** The hashes count more than the alarm: a corrupt leader raises it for the members that differ from itself. */
    private Optional<Assessment> corrupt() {
        MemberHashes hashes = evidence.serving().hashes();
        if (!hashes.differ() && !state.raised(Alarm.Type.CORRUPT)) {
            return Optional.empty();
        }
        List<Advice> advice = hashes.differ()
                ? members.rebuildAll(outvoted(hashes))
                : alarmed(hashes).stream().map(members::rebuild).toList();
        return found(
                ClusterCondition.CORRUPT,
                List.of(hashes.differ() ? hashes.text(state.members()) : "the alarm CORRUPT is raised"),
                advice.isEmpty() ? withoutSuspect(hashes) : Advice.inOrder(advice));
    }

    private List<String> outvoted(MemberHashes hashes) {
        return state.members().stream()
                .filter(member ->
                        member.endpoint().filter(hashes.outvoted()::contains).isPresent())
                .map(MemberState::name)
                .toList();
    }

    /** Only those that are down, or that cannot be compared with a majority that agrees. */
    private List<String> alarmed(MemberHashes hashes) {
        boolean majority = hashes.hashes().size() >= state.votes().needed();
        return state.members().stream()
                .filter(member -> !member.healthy()
                        || (majority
                                && member.endpoint()
                                        .filter(hashes.hashes()::containsKey)
                                        .isEmpty()))
                .filter(member -> state.alarmsOf(member).stream().anyMatch(alarm -> alarm.type() == Alarm.Type.CORRUPT))
                .map(MemberState::name)
                .toList();
    }

    /** A member that is down is repaired first, as its hash may decide. */
    private List<Advice> withoutSuspect(MemberHashes hashes) {
        List<MemberEvidence> stopped = evidence.members(MemberCondition.STOPPED::equals);
        return stopped.isEmpty()
                ? List.of(compareOrDisarm(hashes))
                : Advice.inOrder(List.of(members.start(stopped.getFirst()), Diagnosis.closerCheck(evidence.scope())));
    }

    private Advice compareOrDisarm(MemberHashes hashes) {
        return !hashes.differ() && hashes.hashes().size() == state.members().size()
                ? new Advice(
                        "alarm disarm" + evidence.context(),
                        "all members have the same data now; " + Advice.NOTHING_LOST)
                : new Advice(
                        "endpoint hashkv --cluster --command-timeout 2m" + evidence.context(),
                        "it is not known which member is wrong: rebuild one that differs from the majority with recover member; if there is no majority, restore a snapshot");
    }

    /** Hanging writes are a lost quorum if the files of too many members are damaged. Otherwise the leader's log has the cause. */
    private Optional<Assessment> hanging() {
        if (!state.writesHang()) {
            return Optional.empty();
        }
        if (!evidence.votesAtBest().present()) {
            return Optional.of(new LostQuorum(evidence, members).assess());
        }
        String leader = state.leader().map(MemberState::name).orElseThrow();
        return found(
                ClusterCondition.WRITES_HANG,
                List.of(),
                List.of(new Advice(
                        evidence.hosts() ? "host logs --explain" + evidence.context() : "",
                        "as a rule, the disk of %s hangs, or it was started with a write-ahead log that is older than its database: see runbook writes-hang"
                                .formatted(leader))));
    }

    /** Defragmenting pauses one member after another, so members that are down come first. */
    private Optional<Assessment> full() {
        return state.raised(Alarm.Type.NOSPACE)
                ? found(
                        ClusterCondition.NO_SPACE,
                        List.of(),
                        Advice.inOrder(Stream.concat(
                                        members.steps(broken()).stream(),
                                        Stream.of(QuotaUse.makeRoom(evidence.context())))
                                .toList()))
                : Optional.empty();
    }

    /** What cannot be seen is not repaired, unless its host shows that it is down. */
    private Optional<Assessment> partlyHidden() {
        List<MemberEvidence> unseen = evidence.members(MemberCondition.UNSEEN::equals);
        if (unseen.isEmpty() || !broken().isEmpty()) {
            return Optional.empty();
        }
        return found(
                ClusterCondition.PARTLY_HIDDEN,
                List.of(
                        state.votes().present()
                                ? "the members that answer get messages from others"
                                : "a read that needs a quorum has succeeded"),
                Diagnosis.of(ClusterCondition.PARTLY_HIDDEN, evidence.context()).advice());
    }

    private List<MemberEvidence> broken() {
        return evidence.members(
                condition -> condition != MemberCondition.SERVES && condition != MemberCondition.UNSEEN);
    }

    private Optional<Assessment> fullDisk() {
        List<MemberEvidence> full =
                evidence.members().stream().filter(MemberEvidence::diskFull).toList();
        Advice room = new Advice(
                "",
                "make room on the hosts of %s: etcd ends when it cannot begin the next file of its log"
                        .formatted(MemberEvidence.names(full)));
        return full.isEmpty()
                ? Optional.empty()
                : found(ClusterCondition.SERVES_ON_FULL_DISK, List.of(), List.of(room));
    }

    private Optional<Assessment> degraded() {
        List<MemberEvidence> broken = broken();
        if (broken.isEmpty()) {
            return Optional.empty();
        }
        if (broken.stream()
                .allMatch(member ->
                        evidence.conditionOf(member) == MemberCondition.NO_LEADER && !member.misconfigured())) {
            return cutOff(broken);
        }
        boolean damaged = !evidence.members(MemberCondition.DAMAGED::equals).isEmpty();
        return found(
                damaged ? ClusterCondition.DAMAGED_MEMBER : ClusterCondition.DEGRADED,
                removedWithData(),
                members.steps(broken));
    }

    /** A member that is started with force-new-cluster removes the others, even if they have writes that it lacks. */
    private List<String> removedWithData() {
        return evidence.members(MemberCondition.NOT_LISTED::equals).stream()
                .flatMap(member -> member
                        .data()
                        .map(data ->
                                "%s is no longer a member, and its data (revision %d) may have writes that the cluster lacks; before rebuilding it, run 'snapshot diff' on a copy of its member/snap/db"
                                        .formatted(member.name(), data.revision()))
                        .stream())
                .toList();
    }

    private Optional<Assessment> cutOff(List<MemberEvidence> minority) {
        String urls = minority.stream()
                .flatMap(member -> member.state().stream())
                .flatMap(member -> member.member().peerUrls().stream())
                .collect(Collectors.joining(", "));
        Advice repair = new Advice(
                "",
                "repair the network or firewall between %s and %s; members then catch up by themselves, and %s"
                        .formatted(
                                urls,
                                MemberEvidence.names(evidence.members(MemberCondition.SERVES::equals)),
                                Advice.NOTHING_LOST));
        return found(
                ClusterCondition.NETWORK_SPLIT,
                List.of("no message of the leader reaches " + MemberEvidence.names(minority)),
                List.of(repair, members.of(minority.getFirst(), MemberCondition.NO_LEADER)));
    }

    private Optional<Assessment> mixedVersions() {
        var running = state.versions();
        if (running.size() < 2) {
            return Optional.empty();
        }
        Advice up = changeVersion("upgrade", running.lastKey());
        Advice down = changeVersion("downgrade", running.firstKey());
        return found(
                ClusterCondition.MIXED_VERSIONS,
                running.entrySet().stream()
                        .map(each -> "etcd " + each.getKey() + ": " + String.join(", ", each.getValue()))
                        .toList(),
                isDowngrading() ? List.of(down) : List.of(up, down));
    }

    private boolean isDowngrading() {
        return state.members().stream()
                .flatMap(member ->
                        member.status().flatMap(status -> status.storage().downgrade()).stream())
                .anyMatch(EndpointStatus.DowngradeInfo::enabled);
    }

    private Advice changeVersion(String verb, EtcdVersion version) {
        return members.onHosts(
                "cluster " + verb + " " + version + evidence.scope(),
                "restarts the other members with that version, one at a time; " + Advice.NOTHING_LOST);
    }

    private Optional<Assessment> slowLeader() {
        Map<String, Double> syncs = evidence.serving().syncs();
        String leader = state.leader().map(MemberState::name).orElse("");
        double slow = syncs.getOrDefault(leader, 0.0);
        return syncs.entrySet().stream()
                .filter(other ->
                        slow > ServingEvidence.SLOW_SYNC && other.getValue() * FASTER < slow && votes(other.getKey()))
                .min(Map.Entry.comparingByValue())
                .flatMap(fast -> found(
                        ClusterCondition.SLOW_DISK,
                        List.of("the leader %s takes %d ms to sync its log, %s %d ms"
                                .formatted(
                                        leader,
                                        Math.round(slow * 1000),
                                        fast.getKey(),
                                        Math.round(fast.getValue() * 1000))),
                        List.of(new Advice(
                                "move-leader " + Quoting.of(fast.getKey()) + evidence.context(),
                                Advice.NOTHING_LOST + "; then check the disk of " + leader))));
    }

    private boolean votes(String name) {
        return state.members().stream()
                .anyMatch(member -> member.votes() && member.name().equals(name));
    }

    private Assessment healthy() {
        MassDeletion.Search deletion = evidence.serving().deletion();
        Stream<String> proxy = state.behindProxy()
                ? Stream.of("a gRPC proxy hides the members: to check them, name their own endpoints")
                : Stream.empty();
        return assessment(
                ClusterCondition.HEALTHY,
                Stream.of(deletion.lines(), slowDisks(), proxy)
                        .flatMap(each -> each)
                        .toList(),
                deletion.found().map(found -> found.undo(evidence.context())).stream()
                        .toList());
    }

    private Stream<String> slowDisks() {
        return evidence.serving().syncs().entrySet().stream()
                .filter(sync -> sync.getValue() > ServingEvidence.SLOW_SYNC)
                .map(sync -> "the disk of %s is slow: it takes %d ms to sync the log"
                        .formatted(sync.getKey(), Math.round(sync.getValue() * 1000)));
    }

    private Optional<Assessment> found(ClusterCondition condition, List<String> reasons, List<Advice> advice) {
        return Optional.of(assessment(condition, reasons, advice));
    }

    private Assessment assessment(ClusterCondition condition, List<String> reasons, List<Advice> advice) {
        return new Assessment(
                evidence,
                condition,
                Stream.concat(reasons.stream(), Assessor.reasons(evidence).stream())
                        .toList(),
                advice);
    }
}
