package dev.quorate.diagnosis.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.session.health.MemberHashes;
import dev.quorate.session.health.RevisionGap;
import dev.quorate.session.health.UncomparedMember;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** etcd accepts one learner at a time, and a member rejoins as a learner. */
class LearnerAdviceTest {

    @Test
    void promotesARunningLearnerBeforeAMemberIsReplaced() {
        assertThat(twoServing().withoutData().serving().asLearner().diagnosis().next())
                .isEqualTo("member promote etcd4 --context prod, then member replace etcd3 prod");
    }

    @Test
    void removesALearnerWhoseHostIsOffBeforeAMemberIsReplaced() {
        assertThat(twoServing().withoutData().off().asLearner().diagnosis().next())
                .startsWith("member remove etcd4 --context prod, then member replace etcd3 prod");
    }

    @Test
    void removesALearnerBeforeAMemberWithWrongDataIsRebuilt() {
        BrokenCluster cluster =
                twoServing().serving().off().asLearner().measured(Map.of("etcd1", 7, "etcd2", 8, "etcd3", 8), Map.of());

        assertThat(cluster.diagnosis().next())
                .isEqualTo("member remove etcd4 --context prod, then recover member etcd1 prod");
    }

    @Test
    void changesTheLearnerOnlyIfTheReplacementIsNeeded() {
        var advice = twoServing().off().serving().asLearner().diagnosis().advice();

        assertThat(advice)
                .extracting(Advice::command)
                .containsExactly("", "member promote etcd4 --context prod", "member replace etcd3 prod --host ADDRESS");
        assertThat(advice.get(1).preconditions()).isEqualTo(advice.get(2).preconditions());
    }

    @Test
    void startsAStoppedLearnerInsteadOfRemovingIt() {
        assertThat(twoServing()
                        .withoutData()
                        .stopped(2, 9)
                        .asLearner()
                        .diagnosis()
                        .next())
                .isEqualTo("cluster up prod --start-only --member etcd4, then member replace etcd3 prod");
    }

    @Test
    void replacesALearnerWithoutRemovingItFirst() {
        assertThat(twoServing().serving().withoutData().asLearner().diagnosis().next())
                .isEqualTo("member replace etcd4 prod");
    }

    private static BrokenCluster twoServing() {
        return new BrokenCluster().serving().serving();
    }

    @Test
    void aLearnerThatHasTheLogButNotTheWritesIsRemoved() {
        assertThat(withLearnerAt(10, 99).steps()).extracting(Advice::action).containsExactly(Action.REMOVE_MEMBER);
        assertThat(withLearnerAt(10, 100).healthy())
                .as("if its status was read during a write")
                .isTrue();
        assertThat(withLearnerAt(9, 99).healthy()).as("while it is catching up").isTrue();
    }

    private static Diagnosis withLearnerAt(long index, long laterRevision) {
        var status = new EndpointStatus(
                new ResponseHeader(MemberFixtures.CLUSTER, 2, 99, 2), "3.5.30", 1, 1, 1, 10, 2, index, true, List.of());
        var alone = new UncomparedMember("etcd1", UncomparedMember.Reason.ALONE, "no other member");
        BrokenCluster cluster = new BrokenCluster()
                .serving()
                .add(
                        Optional.of(status),
                        Optional.of(MemberFixtures.host(ServiceStatus.State.RUNNING, 1L << 40)),
                        "",
                        Optional.empty())
                .asLearner()
                .with(new MemberHashes(0, Map.of(), RevisionGap.NONE, List.of(alone)));
        return MemberFixtures.counting(cluster, "etcd2", "etcd_debugging_mvcc_current_revision " + laterRevision)
                .diagnosis();
    }
}
