package dev.quorate.feature.rescue.recover;

import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.session.health.Advice;
import dev.quorate.session.health.ClusterCondition;
import dev.quorate.session.health.MemberState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds a pod that has lost its data and begun again as a cluster of one, as the first node of kubeadm does. It has the old IDs and
 * a quorum of its own, and its API server soon raises its revision. So the other members look like the broken ones.
 */
record LoneStart(ClusterEvidence evidence) {
    static boolean isAlone(MemberEvidence member) {
        return member.findings().filter(found -> found.custody().alone()).isPresent();
    }

    Optional<Assessment> assess() {
        List<MemberEvidence> joined = evidence.members().stream()
                .filter(member -> !evidence.history().outsiders().contains(member.name()))
                .toList();
        List<MemberEvidence> alone = joined.stream().filter(LoneStart::isAlone).toList();
        List<MemberEvidence> others =
                joined.stream().filter(member -> !isAlone(member)).toList();
        if (alone.isEmpty() || joined.size() < 2) {
            return Optional.empty();
        }
        if (others.stream().filter(LoneStart::runs).count() >= Quorum.majorityOf(joined.size())) {
            return stray(alone, others);
        }
        List<MemberEvidence> withData =
                others.stream().filter(member -> member.data().isPresent()).toList();
        Optional<MemberEvidence> best =
                DataDirectory.byKeptData(withData, member -> member.data().orElseThrow()).stream()
                        .findFirst();
        return found(best.isPresent() ? ClusterCondition.QUORUM_LOST : ClusterCondition.DATA_LOST, alone, advice(best));
    }

    /** Empty if it answers, which is a split, or if other members need a repair too. */
    private Optional<Assessment> stray(List<MemberEvidence> alone, List<MemberEvidence> others) {
        boolean down = alone.stream().allMatch(member -> evidence.conditionOf(member) == MemberCondition.STOPPED);
        return down && others.stream().allMatch(member -> evidence.conditionOf(member) == MemberCondition.SERVES)
                ? found(
                        ClusterCondition.DEGRADED,
                        alone,
                        Advice.inOrder(alone.stream()
                                .map(member -> new MemberAdvice(evidence).rebuild(member.name()))
                                .toList()))
                : Optional.empty();
    }

    private Optional<Assessment> found(ClusterCondition condition, List<MemberEvidence> alone, List<Advice> advice) {
        Stream<String> causes = alone.stream()
                .map(member -> member.name() + ": it has lost its data, and has begun again as a cluster of its own");
        return Optional.of(new Assessment(
                evidence,
                condition,
                Stream.concat(causes, Assessor.reasons(evidence).stream()).toList(),
                advice));
    }

    private static boolean runs(MemberEvidence member) {
        return member.state().filter(MemberState::healthy).isPresent()
                || (member.host()
                                .filter(host -> host.service() == ServiceStatus.State.RUNNING)
                                .isPresent()
                        && member.data().filter(DataDirectory::startable).isPresent());
    }

    private List<Advice> advice(Optional<MemberEvidence> best) {
        RebuildAdvice rebuilding = new RebuildAdvice(evidence);
        List<Advice> advice = new ArrayList<>();
        List<MemberEvidence> silent = evidence.members(MemberCondition.HOST_SILENT::equals);
        if (!silent.isEmpty()) {
            advice.add(RebuildAdvice.startFirst(silent));
        }
        int next = advice.size();
        best.ifPresent(member -> advice.add(rebuilding.continueFrom(member.name())));
        boolean restoresMore = best.flatMap(MemberEvidence::data)
                .flatMap(evidence::snapshotAfter)
                .isPresent();
        rebuilding.restore().ifPresent(restore -> advice.add(restoresMore ? next : advice.size(), restore));
        if (advice.size() == next) {
            advice.add(new Advice(
                    "snapshot list" + evidence.context(),
                    "find a snapshot from before the loss, here or on the hosts, then run recover restore FILE"));
        }
        return advice;
    }
}
