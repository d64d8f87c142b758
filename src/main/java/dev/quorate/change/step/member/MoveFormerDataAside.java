package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.cluster.membership.JoiningMember;
import dev.quorate.cluster.membership.MemberIdentity;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.ForwardingStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Moves aside the data that a former member left on the host of a joining one: with it, etcd would start as the member that
 * was removed. Data of a current member is never touched. A learner that has lost its data since an interrupted
 * join is removed, so that it can be added again.
 */
public record MoveFormerDataAside(JoiningMember newcomer, RunningCluster cluster, MoveDataAside wrapped)
        implements ForwardingStep {

    static final String TITLE = "move former data aside";

    /** @param mark a timestamp, appended to the new name */
    public MoveFormerDataAside(JoiningMember newcomer, RunningCluster cluster, String mark) {
        this(newcomer, cluster, new MoveDataAside(newcomer.node(), mark));
    }

    @Override
    public StepLabel label() {
        return new StepLabel(TITLE, wrapped().target());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        try (EtcdClient client = cluster.connect()) {
            List<Member> members = RunningCluster.probe(client).listed();
            if (hasLostJoin(newcomer, members)) {
                return StepState.needed(
                        "its join was interrupted, and it no longer has that data",
                        Stream.concat(
                                        Stream.of("member remove " + newcomer.name()),
                                        wrapped.plannedChanges().stream().map(Change::text))
                                .toList());
            }
            if (newcomer.among(members).isPresent()) {
                return StepState.done("already a member");
            }
            Optional<MemberConflict> conflict = MemberConflict.renamed(newcomer, members);
            if (conflict.isPresent()) {
                return conflict.get().blocked();
            }
        }
        StepState state = wrapped.inspect();
        return state instanceof StepState.UnknownUntil later
                ? StepState.needed("a former member is running there", later.changes())
                : state;
    }

    /** On a new disk, settings that say that the cluster is new give it the data of its first ID, which has been removed. */
    static boolean hasLostJoin(MemberIdentity newcomer, List<Member> members) throws InterruptedException {
        Optional<Member> learner =
                newcomer.among(members).filter(Member::learner).filter(newcomer::hasUrlsOf);
        if (learner.isEmpty() || newcomer.managed().isEmpty()) {
            return false;
        }
        return newcomer.managed()
                .orElseThrow()
                .readIdentity()
                .map(data ->
                        data.memberId() != 0 && data.memberId() != learner.get().id())
                .orElse(learner.get().started());
    }

    @Override
    public void apply() throws InterruptedException {
        try (EtcdClient client = cluster.connect()) {
            if (hasLostJoin(newcomer, RunningCluster.members(client))) {
                StopMember.keepingQuorum(newcomer.node(), cluster).apply();
                new RemoveMember(newcomer, cluster).apply();
                cluster.awaitKnown(client, members -> newcomer.among(members).isEmpty());
            }
        }
        StopMember.afterRemoval(newcomer.node(), cluster).apply();
        wrapped.apply();
    }
}
