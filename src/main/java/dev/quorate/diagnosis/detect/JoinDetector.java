package dev.quorate.diagnosis.detect;

import dev.quorate.adapter.etcd.KnownLogLine;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.diagnosis.evidence.AddedMembers;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.repair.Repair;
import dev.quorate.diagnosis.repair.Repairs;
import dev.quorate.diagnosis.result.Cause;
import java.util.List;
import java.util.Optional;

/** Detects a member that was added, and whose start would repair the cluster without rebuilding anything. */
final class JoinDetector {

    private JoinDetector() {}

    /** With a quorum, a plain start is already among the steps, so this needs a known reason why it has not joined. */
    static Optional<Problem> added(ClusterEvidence evidence) {
        var members = new AddedMembers(evidence);
        List<Member> added = members.all().stream()
                .filter(member -> member.peerUrlFault().isEmpty())
                .filter(member -> evidence.quorum() ? remedy(members, member).isPresent() : !member.learner())
                .toList();
        if (added.isEmpty()
                || (!evidence.quorum() && added.size() < evidence.votesAtBest().missing())) {
            return Optional.empty();
        }
        List<Cause> causes = added.stream()
                .flatMap(
                        member -> members
                                .factOf(member)
                                .map(fact -> Cause.fact(Cause.Kind.UNSTARTED, member.hexId(), fact.what()))
                                .stream())
                .toList();
        return Optional.of(Problem.of(
                ProblemKind.JOINER_MISSING,
                causes,
                Repair.of(repairs -> added.stream()
                        .map(member -> start(repairs, members, member))
                        .toList())));
    }

    private static Advice start(Repairs repairs, AddedMembers members, Member added) {
        List<String> name =
                List.of(members.inFile(added).map(MemberEvidence::name).orElse(added.hexId()));
        return remedy(members, added)
                .map(remedy -> repairs.step(Action.REMOVE_OBSTACLE, name, remedy))
                .orElse(repairs.step(Action.START_ETCD, name));
    }

    /** Quorate writes the settings of its own members when it adds them again. */
    private static Optional<String> remedy(AddedMembers members, Member added) {
        return members.factOf(added)
                .map(HostFact::remedy)
                .or(() -> members.inFile(added)
                        .filter(_ -> members.evidence().site().runs().isAdopted())
                        .flatMap(MemberEvidence::known)
                        .filter(KnownLogLine::isAboutSettings)
                        .map(line -> line.remedy() + ", and start etcd"));
    }
}
