package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.change.node.JoiningMember;
import dev.quorate.change.node.RunningCluster;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.session.health.MemberState;
import java.util.List;
import java.util.Optional;

/**
 * Moves aside the data that a former member left on the host of a joining one: with it, etcd would start as the member that
 * was removed. Data of a current member is never touched.
 *
 * @param mark a timestamp, appended to the new name
 */
public record ParkFormerData(JoiningMember newcomer, RunningCluster cluster, String mark) implements Step {

    static final String TITLE = "move former data aside";

    @Override
    public String title() {
        return TITLE;
    }

    @Override
    public String target() {
        return newcomer.name();
    }

    @Override
    public StepState inspect() throws InterruptedException {
        try (EtcdClient client = cluster.connect()) {
            List<Member> members = RunningCluster.look(client).members().stream()
                    .map(MemberState::member)
                    .toList();
            if (newcomer.among(members).isPresent()) {
                return StepState.done("it is a member");
            }
            Optional<MemberConflict> conflict = MemberConflict.renamed(newcomer, members);
            if (conflict.isPresent()) {
                return conflict.get().blocked();
            }
        }
        StepState data = data().inspect();
        return data instanceof StepState.UnknownUntil(String step, String why, var changes)
                ? StepState.needed("a former member runs there", changes)
                : data;
    }

    @Override
    public void apply() throws InterruptedException {
        StopMember.afterRemoval(newcomer.node(), cluster).apply();
        data().apply();
    }

    @Override
    public List<String> notes() {
        return data().notes();
    }

    private ParkDataDirectory data() {
        return new ParkDataDirectory(newcomer.node(), mark);
    }
}
