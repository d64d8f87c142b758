package dev.quorate.change.step.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.cluster.membership.JoiningMember;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.testing.FakeCluster;
import dev.quorate.testing.FakeHost;
import java.util.List;
import org.junit.jupiter.api.Test;

class InterruptedJoinTest {

    private static final String PEER = "https://10.0.0.4:2380";

    private final FakeCluster cluster = LivingMembers.three();
    private final JoiningMember newcomer = LivingMembers.newcomer(
            new FakeHost("etcd4").answering("mountpoint -q /var/lib/etcd", 1, "", ""),
            "etcd4",
            NodeSettings.NONE.with(Setting.INITIAL_ADVERTISE_PEER_URLS, PEER),
            new EtcdVersion(3, 5, 30));
    private final Step step = new MoveFormerDataAside(newcomer, LivingMembers.living(cluster), "now");

    @Test
    void beginsAgainIfTheLearnerHasLostItsData() throws Exception {
        cluster.startedLearner(4, "etcd4", PEER);

        assertThat(step.inspect()).isInstanceOf(StepState.Needed.class);
        assertThat(new AddMember(newcomer, LivingMembers.living(cluster), true, List.of()).inspect())
                .isInstanceOf(StepState.UnknownUntil.class);
        step.apply();

        assertThat(cluster.changes()).containsExactly("remove 4");
    }

    @Test
    void keepsALearnerThatHasNotStartedYet() throws Exception {
        cluster.unstarted(4, PEER, true);

        assertThat(step.inspect()).isEqualTo(StepState.done("already a member"));
    }

    @Test
    void neverRemovesAVoter() throws Exception {
        cluster.member(4, "etcd4", "http://e4");

        assertThat(step.inspect()).isEqualTo(StepState.done("already a member"));
    }
}
