package dev.quorate.change.step.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.session.health.MemberState;
import dev.quorate.testing.FakeCluster;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.GuardTrial;
import dev.quorate.testing.TestNode;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DataComparisonTest {

    private final FakeCluster members = LivingMembers.three();
    private final GuardTrial trial = new GuardTrial();
    private final Node node = TestNode.on(trial.machine(), GuardTrial.DATA);
    private final RunningCluster majority =
            LivingMembers.living(members).at(members.endpoints().subList(1, 3));

    @Test
    void aMajorityOfAllVotersOutvotesAMember() throws Exception {
        members.hashing("http://e3", 7);

        assertThat(compare().outvoted()).extracting(MemberState::name).containsExactly("etcd3");
    }

    @Test
    void aMajorityOfThoseThatRespondIsNotEnough() throws Exception {
        members.hashing("http://e3", 7).member(4, "etcd4", "http://e4").member(5, "etcd5", "http://e5");

        DataComparison found = compare();

        assertThat(found.differs()).isTrue();
        assertThat(found.outvoted()).isEmpty();
    }

    @Test
    void theOnlyMemberWithAnotherVersionIsNotOutvoted() throws Exception {
        members.hashing("http://e3", 7).running("3.6.16").answering("http://e3", 3, 1, 100);

        assertThat(compare().outvoted()).isEmpty();
    }

    @Test
    void withoutALoginThePeerPortsAreAsked() throws Exception {
        DataComparison found = DataComparison.of(
                members.withoutPermissions(), List.of(peer(1, 5), peer(2, 5), peer(3, 6)), Set.of("etcd3"));

        assertThat(found.outvoted()).extracting(MemberState::name).containsExactly("etcd3");
    }

    @Test
    void aHashThatNoOtherMemberCanConfirmIsNoComparison() throws Exception {
        FakeHost host = new FakeHost("etcd2").answeringBeginning("sh -c", "");
        Node silent = LivingMembers.newcomer(host, "etcd2", "https://peer2:2380", 3, 6)
                .node();

        DataComparison found =
                DataComparison.of(members.withoutPermissions(), List.of(silent, peer(3, 6)), Set.of("etcd3"));

        assertThat(found.uncompared(Set.of("etcd3"))).hasSize(1);
    }

    @Test
    void theOnlyMemberNeedsNoLogin() throws Exception {
        DataComparison found = DataComparison.of(members.withoutPermissions(), List.of(peer(3, 6)), Set.of("etcd3"));

        assertThat(found.uncompared(Set.of("etcd3"))).isEmpty();
    }

    @Test
    void aMemberThatIsTakenOutKeepsItsDatabaseAndIsNotStartedAgain() throws Exception {
        trial.startMember();

        new TakeOutOfService(node, majority, 2).apply();

        assertThat(node.status().alive()).isFalse();
        assertThat(node.files().presentText(TakeOutOfService.kept(node))).contains("keys");
        assertThat(TakeOutOfService.refusalOfStart(node)).isPresent();
    }

    @Test
    void aMemberIsNotTakenOutIfTheMajorityHasFailedSince() throws Exception {
        trial.startMember();
        members.answering("http://e3", 3, 0, 100);

        assertThatThrownBy(new TakeOutOfService(node, majority, 2)::apply).hasMessageContaining("no quorum");

        assertThat(node.status().alive()).isTrue();
    }

    @Test
    void aDatabaseThatWasSetAsideSinceThePreviewIsNotReplacedByTheNote() {
        StepState found = trial.after(
                TakeOutOfService.class,
                () -> new TakeOutOfService(trial.node(), majority, 2),
                () -> trial.machine().withFile(TakeOutOfService.kept(node), "keys", FileAccess.PRIVATE));

        assertThat(found).isInstanceOf(StepState.Done.class);
    }

    private DataComparison compare() throws InterruptedException {
        return DataComparison.of(members, List.of(), Set.of("etcd3"));
    }

    private static Node peer(int number, int hash) {
        FakeHost host = new FakeHost("etcd" + number)
                .answeringBeginning(
                        "sh -c", "{\"header\":{\"revision\":9},\"hash\":%d,\"compact_revision\":-1}".formatted(hash));
        return LivingMembers.newcomer(host, host.name(), "https://peer%d:2380".formatted(number), 3, 6)
                .node();
    }
}
