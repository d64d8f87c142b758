package dev.quorate.change.step.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.ServiceStatus.State;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Polling;
import dev.quorate.change.rolling.SwitchMember;
import dev.quorate.cluster.binary.InstalledEtcd;
import dev.quorate.cluster.membership.JoiningMember;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RestartCause;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.cluster.restart.AwaitedChanges;
import dev.quorate.cluster.restart.AwaitedChanges.Awaited;
import dev.quorate.cluster.restart.OutdatedProcess;
import dev.quorate.cluster.restart.RestartOrder;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.Plan;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.PlanRunner;
import dev.quorate.kernel.plan.RememberingStep;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepOutcome;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.ConfigurationForm;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ServiceSpec;
import dev.quorate.session.health.ClusterState;
import dev.quorate.testing.FakeCluster;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.TestNode;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(20)
class RestartMemberTest {

    private static final Path DATA = Path.of("/var/lib/etcd");
    private static final Path CONFIGURATION = Path.of("/etc/etcd/etcd.yaml");

    private final FakeHost host =
            new FakeHost("etcd1").withService("etcd", State.RUNNING).withOpenFiles("");
    private final Set<String> owing = new TreeSet<>();

    @Test
    void leavesAMemberAloneThatRunsWithWhatIsThere() throws Exception {
        assertThat(restart("etcd1", threeLedBy(1)).inspect()).isEqualTo(StepState.done());
    }

    @Test
    void tellsWhyAndHowManyVotesAreLeftMeanwhile() throws Exception {
        owing.add("etcd1");

        assertThat(restart("etcd1", threeLedBy(2)).inspect())
                .isEqualTo(StepState.needed(
                        "its unit changed; during the restart 2 of 3 voting members healthy, 2 required",
                        List.of(new Change.VotingChange("restart etcd", 2, 3, 2))));
    }

    @Test
    void handsTheLeadToAnotherBeforeItRestartsTheLeader() throws Exception {
        owing.add("etcd1");
        FakeCluster cluster = threeLedBy(1);
        Step step = restart("etcd1", cluster);

        assertThat(step.inspect())
                .isEqualTo(StepState.needed(
                        "its unit changed; during the restart 2 of 3 voting members healthy, 2 required",
                        List.of(
                                Change.varying("first transfer the leadership to etcd3", "move-leader"),
                                new Change.VotingChange("restart etcd", 2, 3, 2))));
        step.apply();

        assertThat(cluster.changes()).containsExactly("move-leader 3");
        assertThat(host.changes()).containsExactly("stop etcd", "start etcd");
    }

    @Test
    void aMemberThatVotesUnseenIsNotRestartedOrStoppedWhileTheQuorumNeedsIt() throws Exception {
        owing.add("etcd1");
        FakeCluster cluster = seenOnlyAt(2);

        assertThat(restart("etcd1", cluster).inspect())
                .isInstanceOf(StepState.Blocked.class)
                .asString()
                .contains("no quorum without this member", "--allow-outage");
        assertThatThrownBy(restart("etcd1", cluster)::apply).hasMessageContaining("no quorum");
        assertThat(QuorumPolicy.mayStop(living(cluster).probe(), "etcd1").allowed())
                .isFalse();
        assertThat(host.changes()).isEmpty();
    }

    @Test
    void aSilentMemberMayHaveAVoteWhileAnotherKnowsALeaderAlthoughNoReadProvesIt() throws Exception {
        ClusterState seen = living(seenOnlyAt(2)).probe();
        var unproven = new ClusterState(seen.clusterId(), seen.members(), Optional.of(false), seen.foreign());
        ClusterState leaderless =
                living(seenOnlyAt().answering("http://e2", 2, 0, 100)).probe();

        assertThat(QuorumPolicy.mayStop(unproven, "etcd1").allowed()).isFalse();
        assertThat(QuorumPolicy.mayStop(leaderless, "etcd1").allowed()).isTrue();
    }

    @Test
    void aMemberThatVotesUnseenIsRestartedIfTheOthersHaveAQuorum() throws Exception {
        owing.add("etcd1");

        assertThat(restart("etcd1", seenOnlyAt(2, 3)).inspect()).isInstanceOf(StepState.Needed.class);
        assertThat(withinQuorum(seenOnlyAt(2, 3), ExpectedVotes.NONE)).isInstanceOf(StepState.Needed.class);
    }

    @Test
    void aSilentMemberThatTheQuorumNeedsIsRefusedUnlessThePlanStartsAnother() throws Exception {
        owing.add("etcd1");
        Node stopped = node("etcd3", new FakeHost("etcd3").withService("etcd", State.STOPPED));

        assertThat(withinQuorum(seenOnlyAt(2), ExpectedVotes.NONE))
                .isInstanceOf(StepState.Blocked.class)
                .asString()
                .contains("its unit changed", "--allow-outage");
        assertThat(withinQuorum(seenOnlyAt(2), new ExpectedVotes(List.of(stopped), List.of())))
                .isEqualTo(StepState.done());
    }

    private StepState withinQuorum(FakeCluster cluster, ExpectedVotes expected) throws InterruptedException {
        var cause = new RestartWithinQuorum(cause("etcd1"), node("etcd1"), living(cluster), expected);
        return new RestartUnresponsiveMember(node("etcd1"), living(new FakeCluster("http://e1")), cause).inspect();
    }

    /** The cluster has a quorum, but the other members do not answer this machine. */
    private static FakeCluster seenOnlyAt(int... members) {
        var cluster = new FakeCluster("http://e2", "http://e1", "http://e3")
                .member(1, "etcd1", "http://e1")
                .member(2, "etcd2", "http://e2")
                .member(3, "etcd3", "http://e3");
        for (int id : members) {
            cluster.answering("http://e" + id, id, 2, 100);
        }
        return cluster;
    }

    @Test
    void refusesToEndTheProcessThatHoldsADeletedDatabase() throws Exception {
        owing.add("etcd1");
        host.withOpenFiles("deleted\n");
        assertThat(restart("etcd1", threeLedBy(2)).inspect())
                .isInstanceOf(StepState.Blocked.class)
                .asString()
                .contains("a restart would lose its data");
    }

    @Test
    void restartsNoFollowerIfTheLoginWillFailLaterInThePlan() throws Exception {
        assertThat(withoutPermissions("3.6.16", LoginCheck.FOR_RESTARTS))
                .asString()
                .contains("Blocked", "move the leadership", "--user");
        assertThat(withoutPermissions("3.5.16", new LoginCheck(_ -> true, true)))
                .asString()
                .contains("Blocked", "read a key");
        assertThat(withoutPermissions("3.5.16", LoginCheck.FOR_RESTARTS)).isInstanceOf(StepState.Needed.class);
        assertThat(withoutPermissions("3.6.16", new LoginCheck("etcd1"::equals, false)))
                .isInstanceOf(StepState.Needed.class);
    }

    @Test
    void aRemovalIsRefusedInAdvanceUnlessTheUserIsRoot() throws Exception {
        Step removal = new RemoveMember(
                new JoiningMember(node("etcd1")), living(threeLedBy(2).withoutPermissions()));

        assertThat(removal.inspect()).asString().contains("Blocked", "change the members");
    }

    @Test
    void refusesToRestartAProcessThatIsNotInTheMemberList() throws Exception {
        owing.add("etcd4");

        assertThat(restart("etcd4", threeLedBy(2)).inspect())
                .isInstanceOf(StepState.Blocked.class)
                .asString()
                .contains("not a member");
    }

    @Test
    void failsWithTheLogOfAMemberThatExitsAfterItsRestart() {
        owing.add("etcd1");
        host.starting(() -> State.DEAD).withLog("panic: no room");

        assertThatThrownBy(restart("etcd1", threeLedBy(2))::apply).hasMessageContainingAll("exited", "no room");
    }

    @Test
    void aSecondRestartFailsIfTheMemberStillHasNoLeader() {
        RestartMember step = restart("etcd1", threeLedBy(2).answering("http://e1", 1, 0, 100));

        assertThatThrownBy(step::again).hasMessageContaining("did not rejoin");
    }

    @Test
    void aSwitchDoesNotRestartTheMemberIfAFileIsRefusedBeforeItIsWritten() {
        assertSwitchIsRefused(StepState.blocked("no room", "free some"));
    }

    @Test
    void aSwitchDoesNotRestartTheMemberIfAFileIsRefusedAfterItIsWritten() {
        assertSwitchIsRefused(StepState.needed("old"), StepState.blocked("no room", "free some"));
    }

    private void assertSwitchIsRefused(StepState... inspections) {
        owing.add("etcd1");
        Iterator<StepState> states = List.of(inspections).iterator();
        Step file = new Step() {
            @Override
            public StepLabel label() {
                return new StepLabel("write file", "etcd1");
            }

            @Override
            public StepState inspect() {
                return states.next();
            }

            @Override
            public void apply() {}
        };
        var step = new SwitchMember("move member", "etcd1", List.of(file), restart("etcd1", threeLedBy(2)));

        assertThatThrownBy(step::apply).hasMessage("no room");
        assertThat(host.changes()).isEmpty();
    }

    private StepState withoutPermissions(String version, LoginCheck login) throws InterruptedException {
        owing.add("etcd1");
        FakeCluster cluster = threeLedBy(2).running(version).withoutPermissions();
        List.of(1, 2, 3).forEach(id -> cluster.answering("http://e" + id, id, 2, 100));
        return new RestartMember(
                        node("etcd1"),
                        List.of(cause("etcd1")),
                        living(cluster),
                        ExpectedVotes.NONE,
                        RestartRules.DEFAULT.with(login))
                .inspect();
    }

    @Test
    void theLeadersTurnIsLast() {
        owing.addAll(List.of("etcd1", "etcd2", "etcd3"));
        FakeCluster cluster = threeLedBy(1);
        Plan plan = new Plan(
                "roll",
                "roll again",
                List.of(Stage.oneByOne(List.of("etcd1", "etcd2", "etcd3"), member -> restart(member, cluster))));

        List<StepOutcome> outcomes = new PlanRunner(Clock.systemUTC(), 4)
                .preview(plan, PlanListener.NONE)
                .outcomes();

        assertThat(outcomes).extracting(outcome -> outcome.step().target()).containsExactly("etcd2", "etcd3", "etcd1");
    }

    @Test
    void refusesARestartThatWouldCostTheQuorum() throws Exception {
        owing.add("etcd1");
        FakeCluster cluster = new FakeCluster("http://e1", "http://e2", "http://e3")
                .member(1, "etcd1", "http://e1")
                .member(2, "etcd2", "http://e2")
                .member(3, "etcd3", "http://e3")
                .answering("http://e1", 1, 2, 100)
                .answering("http://e2", 2, 2, 100);
        Step step = restart("etcd1", cluster);

        assertThat(step.inspect())
                .isEqualTo(StepState.blocked(
                        "its unit changed, but the cluster would have no quorum without this member: 1 of 3 voting"
                                + " members would be healthy, and 2 are required",
                        "run 'status' to see which other members are unhealthy and repair them first, or add"
                                + " --allow-outage if clients can wait until the member is back"));
        assertThatThrownBy(step::apply).isInstanceOf(OperatorException.class);
        assertThat(host.changes()).isEmpty();
    }

    @Test
    void theVotesAreKnownOnlyOnceThePlanHasStartedWhoIsDown() throws Exception {
        owing.add("etcd1");
        FakeCluster cluster = new FakeCluster("http://e1", "http://e2")
                .member(1, "etcd1", "http://e1")
                .member(2, "etcd2", "http://e2")
                .answering("http://e1", 1, 1, 100);
        FakeHost down = new FakeHost("etcd2");
        Step step = new RestartMember(
                node("etcd1"),
                List.of(cause("etcd1")),
                living(cluster),
                new ExpectedVotes(List.of(node("etcd2", down)), List.of()),
                RestartRules.DEFAULT);

        assertThat(step.inspect())
                .isEqualTo(StepState.waiting(
                        "its unit changed; one at a time, and only while the other members have a quorum",
                        "start member on etcd2"));
        assertThatThrownBy(step::apply).hasMessageContaining("the step 'start member on etcd2'");
        assertThat(host.changes()).isEmpty();
    }

    @Test
    void aRestartWithoutVotesWaitsForTheNewcomerThatBringsThem() throws Exception {
        owing.add("etcd1");
        FakeCluster cluster = new FakeCluster("http://e1", "http://e2")
                .member(1, "etcd1", "http://e1")
                .member(2, "etcd2", "http://e2")
                .answering("http://e1", 1, 1, 100)
                .answering("http://e2", 2, 1, 100);
        JoiningMember third = new JoiningMember(node("etcd3"));
        Step step = new RestartMember(
                node("etcd1"),
                List.of(cause("etcd1")),
                living(cluster),
                new ExpectedVotes(List.of(), List.of(third)),
                RestartRules.DEFAULT);

        assertThat(step.inspect())
                .isEqualTo(StepState.waiting(
                        "its unit changed; one at a time, and only while the other members have a quorum",
                        "promote member on etcd3"));
        assertThatThrownBy(step::apply).hasMessageContaining("the step 'promote member on etcd3'");
        assertThat(host.changes()).isEmpty();
    }

    @Test
    void theOnlyMemberIsRestartedOnlyWhereAnOutageIsAllowed() throws Exception {
        owing.add("etcd1");
        FakeCluster cluster =
                new FakeCluster("http://e1").member(1, "etcd1", "http://e1").answering("http://e1", 1, 1, 100);

        assertThat(restart("etcd1", cluster).inspect())
                .isInstanceOfSatisfying(
                        StepState.Blocked.class,
                        blocked -> assertThat(blocked.remedy())
                                .startsWith("use a cluster of at least three members, or add --allow-outage"));
        Step allowed = new RestartMember(
                node("etcd1"),
                List.of(cause("etcd1")),
                living(cluster),
                ExpectedVotes.NONE,
                RestartRules.allowing(true));
        allowed.apply();
        assertThat(host.changes()).containsExactly("stop etcd", "start etcd");
    }

    @Test
    void whereNoMemberAnswersARestartNeedsAnOutageThatIsAllowed() throws Exception {
        owing.add("etcd1");
        FakeCluster silent = new FakeCluster("http://e1");
        Step allowed = new RestartMember(
                node("etcd1"),
                List.of(cause("etcd1")),
                living(silent),
                ExpectedVotes.NONE,
                RestartRules.allowing(true));

        assertThatThrownBy(restart("etcd1", silent)::inspect).isInstanceOf(OperatorException.class);
        assertThat(allowed.inspect())
                .isEqualTo(StepState.needed("its unit changed; no member is responding", List.of("restart etcd")));
        allowed.apply();

        assertThat(host.changes()).containsExactly("stop etcd", "start etcd");
    }

    @Test
    void aMemberThatTakesNoPartCostsNothing() throws Exception {
        owing.add("etcd1");
        FakeCluster cluster = new FakeCluster("http://e1", "http://e2", "http://e3")
                .member(1, "etcd1", "http://e1")
                .member(2, "etcd2", "http://e2")
                .member(3, "etcd3", "http://e3")
                .answering("http://e1", 1, 0, 100)
                .answering("http://e2", 2, 0, 100);

        assertThat(restart("etcd1", cluster).inspect())
                .isEqualTo(StepState.needed("its unit changed", List.of("restart etcd")));
    }

    @Test
    void saysWhyAMemberDoesNotComeBackAndTouchesNoOther() {
        owing.add("etcd1");
        FakeCluster cluster = new FakeCluster("http://e1", "http://e2", "http://e3")
                .member(1, "etcd1", "http://e1")
                .member(2, "etcd2", "http://e2")
                .member(3, "etcd3", "http://e3")
                .answering("http://e2", 2, 2, 100)
                .answering("http://e3", 3, 2, 100);

        assertThatThrownBy(restart("etcd1", cluster)::apply)
                .isInstanceOf(OperatorException.class)
                .hasMessage("the member was restarted, but did not rejoin the cluster within 1 s");
    }

    @Test
    void onOrderEachMemberIsRestartedOnceAndOneThatIsDownIsStarted() throws Exception {
        FakeCluster cluster = threeLedBy(2);
        host.withDirectory(DATA.resolve("member"), FileAccess.PRIVATE_DIRECTORY)
                .withService("etcd", State.DEAD)
                .answeringBeginning("sh -c 'export LC_ALL=C", "");
        Step step = new RestartMember(
                node("etcd1"),
                List.of(new RestartOrder(node("etcd1"), Optional.empty())),
                living(cluster),
                ExpectedVotes.NONE,
                RestartRules.DEFAULT);

        assertThat(step.inspect()).isEqualTo(StepState.needed("not running"));
        step.apply();

        assertThat(host.changes()).containsExactly("start etcd");
        assertThat(step.inspect()).isEqualTo(StepState.done());
    }

    @Test
    void whatTheHostFindsNewerThanTheProcessIsTheReason() throws Exception {
        OutdatedProcess process = new OutdatedProcess(node("etcd1"), List.of(CONFIGURATION));
        host.withChangedSinceStart(Path.of("/usr/bin/etcd"), CONFIGURATION);

        assertThat(process.inspect())
                .isEqualTo(StepState.needed("etcd was started before /usr/bin/etcd and /etc/etcd/etcd.yaml changed"));
    }

    @Test
    void aPreviewKnowsWhatEarlierStepsWillChange() throws Exception {
        RememberingStep write = new RememberingStep(new Changing(Change.added("snapshot-count: 7")));
        RestartCause cause = new AwaitedChanges(
                node("etcd1"),
                List.of(new Awaited(write, "its configuration changes", Change.LineChange.class::isInstance)));

        assertThat(cause.inspect()).hasFieldOrPropertyWithValue("step", "write");
        write.inspect();
        assertThat(cause.inspect()).isEqualTo(StepState.needed("its configuration changes"));
        host.withService("etcd", State.STOPPED);
        assertThat(cause.inspect()).isEqualTo(StepState.done());
    }

    @Test
    void countsTheVotesOfADistantClusterAgainBeforeTheRestart() throws Exception {
        owing.add("etcd1");
        FakeCluster cluster = threeLedBy(2).distant(Duration.ofSeconds(2));
        Step step = restart("etcd1", cluster);
        assertThat(step.inspect()).isInstanceOf(StepState.Needed.class);

        cluster.answering("http://e3", 3, 0, 100);

        assertThatThrownBy(step::apply).hasMessageContaining("no quorum without this member");
        assertThat(step.inspect()).isInstanceOf(StepState.Blocked.class);
        assertThat(host.changes()).isEmpty();
    }

    @Test
    void reportsAFaultOfTheHostAlthoughADistantClusterDoesNotAnswer() throws Exception {
        owing.add("etcd1");
        host.withOpenFiles("deleted\n");

        StepState state = restart("etcd1", new FakeCluster("http://e1").distant(Duration.ofSeconds(2)))
                .inspect();

        assertThat(state).asString().contains("a restart would lose its data");
    }

    /** Has this to change, always. */
    private record Changing(Change change) implements Step {
        @Override
        public StepLabel label() {
            return new StepLabel("write", "etcd1");
        }

        @Override
        public StepState inspect() {
            return StepState.needed("is different", List.of(change));
        }

        @Override
        public void apply() {}
    }

    private static FakeCluster threeLedBy(long leader) {
        return new FakeCluster("http://e1", "http://e2", "http://e3")
                .member(1, "etcd1", "http://e1")
                .member(2, "etcd2", "http://e2")
                .member(3, "etcd3", "http://e3")
                .answering("http://e1", 1, leader, 100)
                .answering("http://e2", 2, leader, 99)
                .answering("http://e3", 3, leader, 100);
    }

    private RestartMember restart(String member, FakeCluster cluster) {
        return new RestartMember(
                node(member), List.of(cause(member)), living(cluster), ExpectedVotes.NONE, RestartRules.DEFAULT);
    }

    private RestartCause cause(String member) {
        return () -> owing.contains(member) ? StepState.needed("its unit changed") : StepState.done();
    }

    private static RunningCluster living(FakeCluster cluster) {
        EtcdSettings settings = new EtcdSettings(
                List.of(new Endpoint("http://e1")),
                EtcdSettings.Tls.NONE,
                Optional.empty(),
                EtcdSettings.Timeouts.DEFAULT,
                EtcdSettings.KeepAlive.DEFAULT);
        Polling polling = new Polling(duration -> {}, Duration.ofSeconds(1), Duration.ofMillis(500));
        return new RunningCluster("prod", _ -> cluster, settings, polling);
    }

    private Node node(String name) {
        return node(name, host);
    }

    private static Node node(String name, FakeHost on) {
        return TestNode.of(
                name,
                on,
                ServiceSpec.PROCESSES,
                new InstalledEtcd(Path.of("/usr/bin/etcd"), new EtcdVersion(3, 5, 30)),
                new Node.Configuration(
                        ConfigurationForm.YAML_FILE,
                        CONFIGURATION,
                        NodeSettings.NONE.with(Setting.NAME, name).with(Setting.DATA_DIR, DATA)),
                Optional.empty(),
                true);
    }
}
