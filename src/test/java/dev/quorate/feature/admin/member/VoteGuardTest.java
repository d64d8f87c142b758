package dev.quorate.feature.admin.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.PeerUrls;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.session.Connections;
import dev.quorate.session.ContextStore;
import dev.quorate.session.SessionResolver;
import dev.quorate.session.Sessions;
import dev.quorate.session.StateDirectory;
import dev.quorate.testing.FakeCluster;
import dev.quorate.testing.FakeInvocation;
import dev.quorate.testing.Lines;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VoteGuardTest {

    private static final PeerUrls ELSEWHERE = PeerUrls.parse("http://elsewhere:2380");

    @TempDir
    Path home;

    private FakeCluster cluster = new FakeCluster("m1")
            .member(1, "etcd1", "m1")
            .member(2, "etcd2", "m2")
            .member(3, "etcd3", "m3")
            .learner(4, "etcd4", "m4")
            .answering("m1", 1, 1, 9)
            .answering("m2", 2, 1, 9);

    @Test
    void asksForTheNameOfAMemberThatIsToLeave() throws Exception {
        FakeInvocation invocation = line().atTerminal().typing("etcd2");

        guard().beforeRemoving(invocation, 2);

        assertThat(invocation.notes())
                .containsExactly(
                        "etcd2 will be permanently removed from the cluster. Afterwards, 1 of 2 voting members will be healthy (2 needed), so the cluster will have NO QUORUM.");
    }

    @Test
    void asksForTheIdOfAMemberWhoseNameIsShared() throws Exception {
        cluster.member(0xab, "etcd2", "m5");
        FakeInvocation invocation = line().atTerminal().typing("ab");

        guard().beforeRemoving(invocation, 0xab);

        assertThat(invocation.notes()).singleElement().asString().startsWith("ab will be permanently removed");
    }

    @Test
    void aRemovalIsSentToAMemberThatStays() throws Exception {
        cluster = new FakeCluster("m1", "m2")
                .member(1, "etcd1", "m1")
                .member(2, "etcd2", "m2")
                .answering("m1", 1, 1, 9)
                .answering("m2", 2, 1, 9);

        assertThat(guard().beforeRemoving(line(), 1).endpoints()).containsExactly(new Endpoint("m2"));
        assertThat(guard().beforeRemoving(line(), 2).endpoints()).containsExactly(new Endpoint("m1"));
    }

    @Test
    void aPromotionIsSentToTheLeader() throws Exception {
        cluster.answering("m1", 1, 2, 9).answering("m2", 2, 2, 9);

        assertThat(new Promotion(connections(), 4, true)
                        .check(line().atTerminal().typing("etcd4"))
                        .endpoints())
                .containsExactly(new Endpoint("m2"));
    }

    @Test
    void refusesToPromoteALearnerThatHasTheLogButNotTheWrites() {
        var lacking = new EndpointStatus(
                new ResponseHeader(FakeCluster.CLUSTER, 2, 5, 3), "3.5.30", 1, 1, 1, 9, 3, 9, true, List.of());
        cluster = new FakeCluster("m1")
                .member(1, "etcd1", "m1")
                .learner(2, "etcd2", "m2")
                .answering("m1", 1, 1, 9)
                .answering("m2", lacking);

        assertThatThrownBy(() -> new Promotion(connections(), 2, false).check(line().atTerminal()))
                .hasMessageContaining("has revision 5 instead of 9");
    }

    @Test
    void refusesAScriptThePromotionOfASilentLearnerThatWouldCostTheQuorum() {
        assertThatThrownBy(() -> new Promotion(connections(), 4, true).check(line()))
                .hasMessage("etcd4 is not responding, and the cluster would have no quorum after promoting this member:"
                        + " 2 of 4 voting members would be healthy, and 3 are required; nothing was changed");
        assertThatThrownBy(() -> new Promotion(connections(), 4, true)
                        .check(line().atTerminal().typing("yes")))
                .hasMessage("nothing was changed");
    }

    @Test
    void underTheNameEtcdctlOnlyWarnsOfASilentLearnerThatTheQuorumDoesNotNeed() throws Exception {
        cluster.answering("m3", 3, 1, 9);
        FakeInvocation script = line();

        new Promotion(connections(), 4, true).check(script);

        assertThat(script.notes()).singleElement().asString().contains("etcd4 is not responding", "3 of 4 voting");
    }

    @Test
    void refusesALearnerWhoseDataCannotBeCompared() {
        cluster.answering("m3", 3, 1, 9);

        assertThatThrownBy(() -> new Promotion(connections(), 4, false).check(line()))
                .hasMessageContaining("cannot be compared");
    }

    @Test
    void removesAMemberThatDiffersAfterItsPromotion() throws Exception {
        cluster.answering("m4", 4, 1, 9).hashing("m4", 7);
        var promotion = new Promotion(connections(), 4, false);
        promotion.check(line());

        assertThatThrownBy(() ->
                        promotion.compare(line(), () -> cluster.membership().remove(4)))
                .hasMessageContaining("its data differs from that of the other members, so it was removed");
        assertThat(cluster.changes()).containsExactly("remove 4");
    }

    @Test
    void countsTheVotesAgainAfterTheQuestion() {
        cluster.answering("m3", 3, 1, 9);
        FakeInvocation real = line().atTerminal().typing("etcd2");
        var slow = (Invocation) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Invocation.class}, (_, call, arguments) -> {
                    if (!real.notes().isEmpty()) {
                        cluster.answering("m3", 3, 0, 9);
                    }
                    return call.invoke(real, arguments);
                });

        assertThatThrownBy(() -> guard().beforeRemoving(slow, 2)).hasMessageContaining("no quorum without this member");
    }

    @Test
    void refusesToRemoveTheOnlyVoterWithoutAsking() {
        cluster = new FakeCluster("m1")
                .member(1, "etcd1", "m1")
                .learner(2, "etcd2", "m2")
                .answering("m1", 1, 1, 9);

        assertThatThrownBy(() -> guard().beforeRemoving(line().atTerminal(), 1))
                .hasMessage("cannot remove etcd1 because it is the only voting member; nothing was changed");
    }

    @Test
    void changesNothingUnlessTheNameIsTyped() {
        FakeInvocation invocation = line().atTerminal().typing("yes");

        assertThatThrownBy(() -> guard().beforeRemoving(invocation, 2)).hasMessage("nothing was changed");
    }

    @Test
    void showsThatADeadMemberCanLeave() throws Exception {
        FakeInvocation invocation = line().atTerminal().typing("etcd3");

        guard().beforeRemoving(invocation, 3);

        assertThat(invocation.notes().getFirst())
                .endsWith(
                        "2 of 2 voting members will be healthy (2 needed), so another failure would stop the cluster.");
    }

    @Test
    void showsThatALearnerCostsNoVote() throws Exception {
        FakeInvocation invocation = line().atTerminal().typing("etcd4");

        guard().beforeRemoving(invocation, 4);

        assertThat(invocation.notes().getFirst())
                .endsWith(
                        "2 of 3 voting members will be healthy (2 needed), so another failure would stop the cluster.");
    }

    @Test
    void asksBeforeAnAddedVoterHaltsTheCluster() {
        FakeInvocation invocation = line().atTerminal().typing("no");

        assertThatThrownBy(() -> guard().beforeAdding(invocation, "etcd5", false, ELSEWHERE, false))
                .hasMessage("nothing was changed");
        assertThat(invocation.notes().getFirst())
                .contains("2 of 4 voting members will be healthy (3 needed), so the cluster will have NO QUORUM");
    }

    @Test
    void asksOnlyAtThePromptBeforeAnAddedVoterEndsTheTolerance() {
        cluster.answering("m3", 3, 1, 9);

        assertThatThrownBy(
                        () -> guard().beforeAdding(line().atTerminal().typing("no"), "etcd5", false, ELSEWHERE, true))
                .hasMessage("nothing was changed");
        assertThatCode(() -> guard().beforeAdding(line().atTerminal().typing("no"), "etcd5", false, ELSEWHERE, false))
                .doesNotThrowAnyException();
    }

    @Test
    void letsALearnerIn() {
        FakeInvocation invocation = line().atTerminal();

        assertThatCode(() -> guard().beforeAdding(invocation, "etcd5", true, ELSEWHERE, false))
                .doesNotThrowAnyException();
    }

    @Test
    void refusesToChangeTheUrlsOfALearnerWhereEtcdWouldMakeItAVoterAlsoInAScript() {
        assertThatThrownBy(() -> guard().beforeUpdating(line(), 4, ELSEWHERE))
                .hasMessage("etcd4 is a learner, and this version of etcd promotes a learner when its URLs change"
                        + " (fixed in 3.5.31 and 3.6.12); nothing was changed");
    }

    @Test
    void waitsForTheVersionOfMembersThatAreBusy() {
        cluster.slow("m1", Duration.ofMillis(1200)).slow("m2", Duration.ofMillis(1200));

        assertThatThrownBy(() -> guard().beforeUpdating(line(), 4, ELSEWHERE))
                .hasMessageContaining("this version of etcd promotes a learner when its URLs change");
    }

    @Test
    void asksForTheNameOfAMemberWhoseUrlsChange() throws Exception {
        FakeInvocation invocation = line().atTerminal().typing("etcd2");

        guard().beforeUpdating(invocation, 2, ELSEWHERE);

        assertThat(invocation.notes())
                .containsExactly(
                        "The other members will connect to etcd2 at http://elsewhere:2380. Until it responds at that address, 1 of 3 voting members will be healthy (2 needed), so the cluster will have NO QUORUM.");
    }

    @Test
    void leavesUrlsAloneUnlessTheNameIsTyped() {
        FakeInvocation invocation = line().atTerminal().typing("y");

        assertThatThrownBy(() -> guard().beforeUpdating(invocation, 2, ELSEWHERE))
                .hasMessage("nothing was changed");
    }

    @Test
    void refusesThePeerUrlOfAnotherMemberHoweverItIsWritten() {
        PeerUrls taken = PeerUrls.parse("https://PEER1:2380");

        assertThatThrownBy(() -> guard().beforeUpdating(line(), 2, taken))
                .hasMessage("https://PEER1:2380 is already the peer URL of etcd1; nothing was changed");
        assertThatThrownBy(() -> guard().beforeAdding(line(), "etcd5", true, taken, false))
                .hasMessage("https://PEER1:2380 is already the peer URL of etcd1; nothing was changed");
    }

    @Test
    void aMemberMayKeepItsOwnUrlUnasked() {
        PeerUrls own = PeerUrls.parse("http://peer2:2380");

        assertThatCode(() -> guard().beforeUpdating(line().atTerminal(), 2, own))
                .doesNotThrowAnyException();
    }

    @Test
    void doesNotAskAScript() {
        assertThatCode(() -> guard().beforeRemoving(line(), 2)).doesNotThrowAnyException();
    }

    private FakeInvocation line() {
        LeaderCommands any = new LeaderCommands(connections(), false);
        return new FakeInvocation(Lines.bind(any, "move-leader", "etcd1"), OutputFormat.SIMPLE);
    }

    private VoteGuard guard() {
        return new VoteGuard(connections());
    }

    private Connections connections() {
        SessionResolver resolver = new SessionResolver(Map.of(), new ContextStore(new StateDirectory(home)));
        return new Connections(new Sessions(resolver.forOneLine()), settings -> cluster);
    }
}
