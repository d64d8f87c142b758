package dev.quorate.diagnosis.detect;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.Precondition;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.diagnosis.evidence.AddedMembers;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.repair.Repairs;
import dev.quorate.diagnosis.result.Cause;
import java.util.List;
import java.util.Optional;

/** Detects a member that was added on a host on which Quorate cannot work, and whose start would repair the cluster. */
final class JoinDetector {

    private JoinDetector() {}

    /** With a quorum, a plain start is already among the steps, so this needs a known reason why it has not joined. */
    static Optional<Problem> added(ClusterEvidence evidence) {
        var members = new AddedMembers(evidence);
        List<Member> added = members.all().stream()
                .filter(member -> member.peerUrlFault().isEmpty() && !members.hasRow(member))
                .filter(member -> evidence.quorum() ? members.factOf(member).isPresent() : !member.learner())
                .toList();
        int missing = evidence.votesAtBest().missing();
        boolean enough =
                evidence.lacksQuorum() && evidence.survivor().isPresent() && missing > 0 && added.size() >= missing;
        if (added.isEmpty() || !(evidence.quorum() || enough)) {
            return Optional.empty();
        }
        List<Cause> causes = added.stream()
                .flatMap(
                        member -> members
                                .factOf(member)
                                .map(fact -> Cause.fact(Cause.Kind.UNSTARTED, member.hexId(), fact.what()))
                                .stream())
                .toList();
        List<String> ids = added.stream().map(Member::hexId).toList();
        return Optional.of(Problem.of(
                causes,
                repairs -> RepairOptions.of(added.stream()
                                .map(member -> start(repairs, members, member))
                                .toList())
                        .orElse(repairs.next()
                                .mapSteps(step -> step.action().replacesAllData()
                                        ? step.onlyIf(Precondition.Kind.JOIN_GIVEN_UP, ids)
                                        : step))));
    }

    private static Advice start(Repairs repairs, AddedMembers members, Member added) {
        List<String> name =
                List.of(members.inFile(added).map(MemberEvidence::name).orElse(added.hexId()));
        return members.factOf(added)
                .map(HostFact::remedy)
                .map(remedy -> repairs.step(Action.REMOVE_OBSTACLE, name, remedy))
                .orElse(repairs.step(Action.START_ETCD, name));
    }
}
