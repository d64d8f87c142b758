package dev.quorate.change.step.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.ServiceStatus.State;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.time.Polling;
import dev.quorate.cluster.membership.JoiningMember;
import dev.quorate.cluster.membership.UnmanagedMember;
import dev.quorate.cluster.start.StorageProblem;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.testing.FakeCluster;
import dev.quorate.testing.FakeHost;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** How a member joins a cluster that lives, and leaves it. */
@Timeout(20)
class JoiningTest {

    private static final Path DATA = Path.of("/var/lib/etcd");
    private static final String PEER = "https://10.0.0.4:2380";

    private final FakeHost host = new FakeHost("etcd4");
    private final FakeCluster cluster = LivingMembers.three();

    @Test
    void countsTheVotesAndAddsALearner() throws Exception {
        Step step = new AddMember(newcomer(3, 5), LivingMembers.living(cluster));

        assertThat(step.inspect())
                .isEqualTo(StepState.needed(
                        "now 3 of 3 voting members healthy, 2 required; afterwards 4 of 4 voting members healthy,"
                                + " 3 required; failures tolerated afterwards: 1",
                        List.of("member add etcd4 --peer-urls=https://10.0.0.4:2380 --learner")));
        step.apply();

        assertThat(cluster.changes()).containsExactly("add https://10.0.0.4:2380 as learner");
        assertThat(step.inspect()).isEqualTo(StepState.done("already added, but not started yet"));
    }

    @Test
    void aNewcomerIsEnteredAsTheFoundersWereThoughItAdvertisesAName() throws Exception {
        NodeSettings peers = NodeSettings.NONE
                .with(Setting.INITIAL_ADVERTISE_PEER_URLS, "https://etcd4.example.com:2380")
                .with(Setting.INITIAL_CLUSTER, "etcd1=https://10.0.0.1:2380,etcd4=https://10.0.0.4:2380");
        JoiningMember newcomer = LivingMembers.newcomer(host, "etcd4", peers, new EtcdVersion(3, 5, 30));
        Step step = new AddMember(newcomer, LivingMembers.living(cluster));

        step.apply();

        assertThat(cluster.changes()).containsExactly("add https://10.0.0.4:2380 as learner");
        assertThat(step.inspect()).isEqualTo(StepState.done("already added, but not started yet"));
    }

    @Test
    void anEtcdWithoutLearnersIsAddedAsAVoterIfTheOthersCanSpareIt() throws Exception {
        Step step = new AddMember(newcomer(3, 3), LivingMembers.living(cluster));

        step.apply();

        assertThat(cluster.changes()).containsExactly("add https://10.0.0.4:2380");
    }

    @Test
    void refusesAVoterThatWouldCostTheQuorum() throws Exception {
        FakeCluster twoOfThree = new FakeCluster("http://e1", "http://e2")
                .member(1, "etcd1", "http://e1")
                .member(2, "etcd2", "http://e2")
                .member(3, "etcd3", "http://e3")
                .answering("http://e1", 1, 1, 100)
                .answering("http://e2", 2, 1, 100);

        assertThat(new AddMember(newcomer(3, 3), LivingMembers.living(twoOfThree)).inspect())
                .isEqualTo(StepState.blocked(
                        "the cluster would have no quorum after adding this member: 2 of 4 voting members would be"
                                + " healthy, and 3 are required",
                        "run 'status' to see which other members are unhealthy and repair them first"));
    }

    @Test
    void waitsWhileEtcdFindsItTooEarlyToAdd() throws Exception {
        cluster.refusing(Refusal.MEMBERS_NOT_CONNECTED, Refusal.NO_MEMBER);

        new AddMember(newcomer(3, 5), LivingMembers.living(cluster)).apply();

        assertThat(cluster.changes()).hasSize(1);
    }

    @Test
    void aRefusalForGoodIsNotTriedAgain() {
        cluster.refusing(Refusal.NONE);

        assertThatThrownBy(new AddMember(newcomer(3, 5), LivingMembers.living(cluster))::apply)
                .hasMessage("etcdserver: refused");
        assertThat(cluster.changes()).isEmpty();
    }

    @Test
    void whatWasAddedBeforeTheConsoleWasKilledIsNotAddedAgain() throws Exception {
        cluster.unstarted(4, PEER, true);

        assertThat(new AddMember(newcomer(3, 5), LivingMembers.living(cluster)).inspect())
                .isEqualTo(StepState.done("already added, but not started yet"));
        assertThat(new PromoteMember(newcomer(3, 5), LivingMembers.living(cluster)).inspect())
                .isEqualTo(StepState.unknownUntil("start member", "the new member is not running"));
    }

    @Test
    void waitsUntilWhoIsAskedKnowsOfThePromotion() throws Exception {
        responding(cluster).tellingPromotionsAfter(3);
        host.withService("etcd", State.RUNNING);
        Step step = promotion(cluster);

        step.apply();

        assertThat(cluster.changes()).containsOnlyOnce("promote 4");
        assertThat(step.inspect()).isEqualTo(StepState.done("already a voting member"));
    }

    @Test
    void waitsUntilTheMembersThatAnswerKnowOfAChange() throws Exception {
        Polling polling = new Polling(_ -> cluster.unstarted(4, PEER, true), Duration.ZERO, Duration.ZERO);

        LivingMembers.living(cluster).with(polling).awaitKnown(cluster, members -> members.size() == 4);

        assertThat(cluster.membership().list(false).members()).hasSize(4);
    }

    @Test
    void aMemberThatEndsAtOnceIsReportedWithTheReasonFromItsLog() throws Exception {
        String reason = "etcd.service: Failed at step EXEC spawning /usr/bin/etcd: Permission denied";
        Step step = StartMember.withNewData(newcomer(3, 5).node());

        step.apply();
        host.withPendingRestart("etcd")
                .withLog(
                        "panic: of an earlier process",
                        "Starting etcd...",
                        reason,
                        "etcd.service: Failed with result 'exit-code'.",
                        "Starting etcd...");

        host.answering(StorageProblem.command(newcomer(3, 5).node()).line(), "read-only /var/lib/etcd\n");

        assertThatThrownBy(step::inspect)
                .hasMessage("etcd4 has exited: " + reason + "; the file system of /var/lib/etcd is read-only");
    }

    @Test
    void aChangeThatRaftHasDroppedIsSentAgain() throws Exception {
        cluster.refusing(Refusal.IN_DOUBT);

        new AddMember(newcomer(3, 5), LivingMembers.living(cluster)).apply();

        assertThat(cluster.changes()).hasSize(1);
    }

    @Test
    void aPromotionWithoutAnAnswerIsSentAtMostThreeTimes() throws Exception {
        responding(cluster).refusing(Refusal.IN_DOUBT, Refusal.IN_DOUBT, Refusal.IN_DOUBT, Refusal.IN_DOUBT);
        Step step = promotion(cluster);

        assertThatThrownBy(step::apply).isInstanceOf(OperatorException.class);
        step.apply();

        assertThat(cluster.changes()).containsOnlyOnce("promote 4");
    }

    @Test
    void oneLearnerAtATime() throws Exception {
        cluster.startedLearner(5, "etcd5", "https://10.0.0.5:2380");

        assertThat(new AddMember(newcomer(3, 5), LivingMembers.living(cluster)).inspect())
                .isEqualTo(StepState.blocked(
                        "etcd5 is still a learner, and etcd allows only one learner at a time",
                        "promote or remove the learner first: member promote or member remove etcd5"));
    }

    @Test
    void aNameThatIsTakenIsRefused() throws Exception {
        cluster.startedLearner(5, "etcd4", "https://10.9.9.9:2380");

        assertThat(new AddMember(newcomer(3, 5), LivingMembers.living(cluster)).inspect())
                .isEqualTo(StepState.blocked(
                        "etcd4 is already a member, and the other members expect it at https://10.9.9.9:2380",
                        "use a different name, or remove the existing member first: member remove etcd4"));
    }

    @Test
    void aMemberWhoseDataIsGoneIsNotStartedEmpty() throws Exception {
        cluster.startedLearner(4, "etcd4", PEER);

        assertThat(new AddMember(newcomer(3, 5), LivingMembers.living(cluster)).inspect())
                .isEqualTo(StepState.blocked(
                        "etcd4 is already a member, but its data is missing",
                        "remove the member first: member remove etcd4"));
    }

    @Test
    void dataOfAnEarlierMembershipIsRefused() throws Exception {
        host.withDirectory(DATA.resolve("member"), FileAccess.PRIVATE_DIRECTORY);

        assertThat(new AddMember(newcomer(3, 5), LivingMembers.living(cluster)).inspect())
                .isEqualTo(StepState.blocked(
                        "/var/lib/etcd contains data of a member that has left prod",
                        "move its data aside on its host, or run: cluster down --member etcd4"));
        assertThat(new AddMember(newcomer(3, 5), LivingMembers.living(cluster), true, List.of()).inspect())
                .isEqualTo(StepState.unknownUntil(
                        "move former data aside", "the host still has the data of a former member"));
    }

    @Test
    void promotesAsSoonAsItHasCaughtUp() throws Exception {
        host.withDirectory(DATA.resolve("member"), FileAccess.PRIVATE_DIRECTORY).withService("etcd", State.RUNNING);
        responding(cluster).refusing(Refusal.LEARNER_BEHIND);
        Step step = promotion(cluster);

        assertThat(step.inspect()).isEqualTo(StepState.needed("currently a learner", List.of("member promote etcd4")));
        step.apply();

        assertThat(cluster.changes()).containsOnlyOnce("promote 4");
        assertThat(step.inspect()).isEqualTo(StepState.done("already a voting member"));
    }

    @Test
    void sendsThePromotionToTheLeader() throws Exception {
        host.withService("etcd", State.RUNNING);
        FakeCluster two = new FakeCluster("http://e1", "http://e2")
                .member(1, "etcd1", "http://e1")
                .member(2, "etcd2", "http://e2")
                .startedLearner(4, "etcd4", PEER)
                .answering("http://e1", 1, 2, 100)
                .answering("http://e2", 2, 2, 100);

        promotion(two.answering("http://e4", 4, 2, 100)).apply();

        assertThat(two.changes()).containsExactly("at http://e2", "promote 4");
    }

    @Test
    void aNewcomerThatNeverCatchesUpStaysWithoutAVote() {
        host.withService("etcd", State.RUNNING);
        cluster.unstarted(4, PEER, true);

        assertThatThrownBy(new PromoteMember(newcomer(3, 5), LivingMembers.living(cluster))::apply)
                .hasMessage("the learner did not catch up with the leader within 1 s. It remains a learner, which does"
                        + " not affect the quorum");
    }

    @Test
    void aSilentLearnerGetsNoVoteThatTheQuorumWouldNeed() {
        host.withService("etcd", State.RUNNING);
        FakeCluster one = new FakeCluster("http://e1")
                .member(1, "etcd1", "http://e1")
                .startedLearner(4, "etcd4", PEER)
                .answering("http://e1", 1, 1, 100);

        assertThatThrownBy(new PromoteMember(newcomer(3, 5), LivingMembers.living(one))::apply)
                .hasMessageStartingWith("the learner is not responding, and the cluster would have no quorum");
        assertThat(one.changes()).isEmpty();
    }

    @Test
    void aNewcomerThatEndsIsToldWithItsReason() {
        host.withService("etcd", State.DEAD).withLog("{\"level\":\"fatal\",\"msg\":\"member count is unequal\"}");
        cluster.unstarted(4, PEER, true);

        assertThatThrownBy(new PromoteMember(newcomer(3, 5), LivingMembers.living(cluster))::apply)
                .hasMessage("etcd has exited: member count is unequal");
    }

    @Test
    void aNewcomerIsToldTheMembershipAsTheClusterHasIt() {
        cluster.unstarted(0xab, "https://10.0.0.7:2380", true).unstarted(4, PEER, true);

        assertThat(newcomer(3, 5)
                        .initialCluster(cluster.membership().list(false).members()))
                .isEqualTo("etcd1=http://peer1:2380,etcd2=http://peer2:2380,etcd3=http://peer3:2380,"
                        + "ab=https://10.0.0.7:2380,etcd4=https://10.0.0.4:2380");
    }

    @Test
    void aMemberIsNotRemovedIfTooFewOthersCanBeReachedToCountTheirVotes() throws Exception {
        FakeCluster partlyHidden = new FakeCluster("http://e1")
                .member(1, "etcd1", "http://e1")
                .member(2, "etcd2", "http://e2")
                .member(3, "etcd3", "http://e3")
                .answering("http://e1", 1, 1, 100);
        var leaving = new UnmanagedMember("etcd3", List.of(), false, member -> member.id() == 3);

        assertThat(new RemoveMember(leaving, LivingMembers.living(partlyHidden)).inspect())
                .isInstanceOf(StepState.Blocked.class)
                .asString()
                .contains("too few members can be reached");
    }

    @Test
    void aMemberThatNeverStartedIsTakenOutToo() throws Exception {
        cluster.unstarted(4, PEER, false);
        Step step = new RemoveMember(newcomer(3, 5), LivingMembers.living(cluster));

        assertThat(step.inspect())
                .isEqualTo(StepState.needed(
                        "afterwards 3 of 3 voting members healthy, 2 required",
                        List.of(new Change.VotingChange("member remove etcd4", 3, 3, 2))));
        step.apply();

        assertThat(cluster.changes()).containsExactly("remove 4");
        assertThat(step.inspect()).isEqualTo(StepState.done("not a member"));
    }

    @Test
    void aLearnerThatAnswersIsNoVoteForARemoval() throws Exception {
        FakeCluster two = new FakeCluster("http://e1", "http://e2", "http://e3")
                .member(1, "etcd1", "http://e1")
                .member(2, "etcd2", "http://e2")
                .learner(3, "etcd3", "http://e3")
                .unstarted(4, PEER, false)
                .answering("http://e1", 1, 1, 100)
                .answering("http://e3", 3, 1, 100);

        assertThat(new RemoveMember(newcomer(3, 5), LivingMembers.living(two)).inspect())
                .isEqualTo(StepState.blocked(
                        "the cluster would have no quorum without this member: 1 of 2 voting members would be"
                                + " healthy, and 2 are required",
                        "run 'status' to see which other members are unhealthy and repair them first"));
    }

    @Test
    void waitsWhileEtcdFindsItTooEarlyToRemove() throws Exception {
        cluster.unstarted(4, PEER, false).refusing(Refusal.MEMBERS_NOT_CONNECTED, Refusal.MEMBERS_NOT_CONNECTED);

        new RemoveMember(newcomer(3, 5), LivingMembers.living(cluster)).apply();

        assertThat(cluster.changes()).containsExactly("remove 4");
    }

    @Test
    void waitsForTheElectionAfterTheLeaderHasDied() throws Exception {
        FakeCluster electing = new FakeCluster("http://e1", "http://e2")
                .member(1, "etcd1", "http://e1")
                .member(2, "etcd2", "http://e2")
                .unstarted(4, PEER, false)
                .answering("http://e1", 1, 4, 100)
                .answering("http://e2", 2, 0, 100)
                .withoutQuorum();
        Polling polling = new Polling(
                _ -> electing.answering("http://e2", 2, 2, 100).withQuorum(),
                Duration.ofSeconds(1),
                Duration.ofMillis(250));
        Step step =
                new RemoveMember(newcomer(3, 5), LivingMembers.living(electing).with(polling));

        assertThat(step.inspect())
                .isEqualTo(StepState.needed(
                        "afterwards 2 of 2 voting members healthy, 2 required",
                        List.of(new Change.VotingChange("member remove etcd4", 2, 2, 2))));
        step.apply();

        assertThat(electing.changes()).containsExactly("remove 4");
        assertThat(step.inspect()).isEqualTo(StepState.done("not a member"));
    }

    @Test
    void aLearnerThatCannotBeComparedGetsNoVote() {
        cluster.startedLearner(4, "etcd4", PEER);

        assertThatThrownBy(promotion(cluster)::apply)
                .hasMessageContainingAll("cannot be compared", "remains a learner");

        assertThat(cluster.changes()).isEmpty();
    }

    @Test
    void aMemberThatDiffersAfterItsPromotionLosesItsVote() {
        responding(cluster).hashing("http://e4", 7);

        assertThatThrownBy(promotion(cluster)::apply).hasMessageContaining("so it was removed");

        assertThat(cluster.changes()).endsWith("promote 4", "remove 4");
    }

    @Test
    void aPromotionFailsIfTheDataCannotBeComparedAfterIt() {
        responding(cluster).withoutPermissions();

        assertThatThrownBy(promotion(cluster)::apply)
                .hasMessageContainingAll("not known whether etcd4 has the same data", "could not be removed");
    }

    @Test
    void aVoterOfAnInterruptedRunIsNotAcceptedWithoutAComparison() throws Exception {
        host.withService("etcd", State.RUNNING);
        cluster.member(4, "etcd4", PEER, "http://e4");

        assertThat(promotion(cluster).inspect())
                .isInstanceOf(StepState.Blocked.class)
                .asString()
                .contains("not known whether etcd4 has the same data");
    }

    private static FakeCluster responding(FakeCluster members) {
        return members.startedLearner(4, "etcd4", PEER).answering("http://e4", 4, 1, 100);
    }

    private Step promotion(FakeCluster members) {
        var data = new JoinedData("etcd4", List.of(new Endpoint("http://e4")));
        return new PromoteMember(newcomer(3, 5), LivingMembers.living(members), data);
    }

    private JoiningMember newcomer(int major, int minor) {
        return LivingMembers.newcomer(host, "etcd4", PEER, major, minor);
    }
}
