package dev.quorate.change.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.reading.ReadScope;
import dev.quorate.base.time.Polling;
import dev.quorate.base.time.WorkingClock;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationTools;
import dev.quorate.change.step.member.PurgeData;
import dev.quorate.change.step.member.RemoveMember;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.identity.ClusterRecord;
import dev.quorate.cluster.membership.JoiningMember;
import dev.quorate.cluster.node.HostAddresses;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.Plan;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.PlanQuestions;
import dev.quorate.kernel.plan.PlanRunner;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberSettings;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.testing.FakeCluster;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.GuardTrial;
import dev.quorate.testing.TestData;
import dev.quorate.testing.TestNode;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CheckHostIdentityTest {

    private static final String FILE = """
        name: prod
        members:
          - {name: etcd1, address: 192.0.2.1}
          - {name: etcd2, address: 192.0.2.2, host: alias}
        configuration:
          tls: {clients: none, peers: none}
        """;
    private static final String BEHIND_NAT = FILE + "  listen: {clients: everywhere, peers: everywhere}\n";
    private static final Member ETCD1 = member("etcd1", "192.0.2.1");
    private static final Member ETCD2 = member("etcd2", "192.0.2.2");

    private final FakeHost host = new FakeHost("etcd2");
    private Optional<Member> data = Optional.empty();
    private List<Member> responding = List.of();

    @Test
    void acceptsTheMachineWithTheAddressWhateverDataItHas() throws InterruptedException {
        data = Optional.of(ETCD1);

        assertThat(refusal(layout(FILE), "127.0.0.1\n192.0.2.2")).isEmpty();
    }

    @Test
    void refusesAMachineOnWhichTheMemberCouldNotListen() throws InterruptedException {
        assertThat(refusal(layout(FILE), "192.0.2.9")).contains("\"alias\"", "does not have the address 192.0.2.2");
    }

    @Test
    void refusesTheMachineOfAnotherMember() throws InterruptedException {
        assertThat(refusal(layout(BEHIND_NAT), "192.0.2.1")).contains("has the address of etcd1");
    }

    @Test
    void recognisesAMachineThatHasLostItsAddressByItsData() throws InterruptedException {
        data = Optional.of(ETCD2);

        assertThat(refusal(layout(FILE), "192.0.2.9")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "192.0.2.9\nany"})
    void concludesNothingFromUnknownOrFloatingAddresses(String addresses) throws InterruptedException {
        assertThat(refusal(layout(FILE), addresses)).isEmpty();
    }

    @Test
    void acceptsAReinstalledMachineBehindNatOrWithAName() throws InterruptedException {
        responding = List.of(ETCD1);
        data = Optional.of(member("default", "localhost"));

        assertThat(refusal(layout(BEHIND_NAT), "10.0.0.2")).isEmpty();
        assertThat(refusal(layout(BEHIND_NAT.replace("192.0.2.2", "b.example")), "10.0.0.2"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"etcd1, 192.0.2.1", "etcd2, 192.0.2.9"})
    void refusesTheDataOfAnotherPlaceBehindNat(String name, String address) throws InterruptedException {
        data = Optional.of(member(name, address));

        assertThat(refusal(layout(BEHIND_NAT), "10.0.0.2")).contains("has the data of " + name, address);
    }

    @Test
    void refusesAnIdleMachineWhileTheMemberResponds() throws InterruptedException {
        responding = List.of(ETCD1, ETCD2);
        NodeLayout layout = layout(BEHIND_NAT);

        assertThat(refusal(layout, "10.0.0.2")).contains("does not run etcd");
        host.withService(layout.node().service(), ServiceStatus.State.RUNNING);
        assertThat(refusal(layout, "10.0.0.2")).isEmpty();
    }

    @Test
    void acceptsANewAddressForTheSameMachineBehindNat() throws InterruptedException {
        data = Optional.of(ETCD2);
        NodeLayout moved = layout(BEHIND_NAT.replace("192.0.2.2", "192.0.2.9"))
                .after(Optional.of(layout(BEHIND_NAT).node()));

        assertThat(refusal(moved, "10.0.0.2")).isEmpty();
    }

    @Test
    void acceptsAnAliasThatAlreadyLeadsToTheTargetOfAMove() throws InterruptedException {
        ClusterSpec target = layout(FILE.replace("192.0.2.2", "192.0.2.9")).spec();
        var leaving = new NodeLayout(target, layout(FILE).member(), host, MemberSettings.State.NEW, false);

        assertThat(refusal(leaving, "192.0.2.9")).isEmpty();
    }

    @Test
    void theQuickCheckAsksNoHostThatIsReachedAtTheMembersAddress() {
        assertThat(CheckHostIdentity.byAddresses(layout(FILE))).isPresent();
        assertThat(CheckHostIdentity.byAddresses(layout(FILE.replace(", host: alias", ""))))
                .isEmpty();
    }

    @Test
    void anAddressIsReusedOnlyIfItsDataHasNothingToDoWithTheCluster() {
        NodeLayout layout = layout(FILE);
        var first =
                new NodeLayout(layout.spec(), layout.spec().members().getFirst(), host, MemberSettings.State.NEW, true);
        var record = new ClusterRecord(7, "token", Instant.EPOCH, Instant.EPOCH, 1, Map.of(), List.of(6L), List.of());
        var reuse = new ReusedAddress(layout.node(), Optional.of(record), List.of(first.node()));
        Member stranger = member("etcd1", "192.0.2.8");

        assertThat(reuse.isShownBy(TestData.of(9, 5, List.of(ETCD2, stranger)))).isTrue();
        assertThat(List.of(
                        TestData.of(7, 5, List.of(ETCD2, stranger)),
                        TestData.of(6, 5, List.of(ETCD2, stranger)),
                        TestData.of(9, 5, List.of(ETCD2, ETCD1)),
                        TestData.of(9, 5, List.of(stranger, ETCD2)),
                        TestData.of(9, 5, List.of(ETCD2))))
                .noneMatch(reuse::isShownBy);
    }

    @Test
    void readsTheDataOnceAndRefusesIfItCannot() throws InterruptedException {
        var trial = new GuardTrial();
        var readings = new AtomicInteger();
        trial.withData(() -> {
            throw OperatorException.of(ExitCode.IO, "reading " + readings.incrementAndGet() + " failed");
        });
        host.answering(HostAddresses.SCRIPT.reads().line(), "192.0.2.2");
        var record = new ClusterRecord(7, "token", Instant.EPOCH, Instant.EPOCH, 1, Map.of(), List.of(), List.of());
        var reuse = new ReusedAddress(trial.node(), Optional.of(record), List.of());

        var check = new CheckHostIdentity(layout(FILE), Optional.empty(), Optional.of(reuse));

        assertThat(List.of(check.inspect(), check.inspect()))
                .allSatisfy(state -> assertThat(state)
                        .isInstanceOfSatisfying(
                                StepState.Blocked.class,
                                blocked ->
                                        assertThat(blocked.reason()).contains("another cluster", "reading 1 failed")));
    }

    @Test
    void aMachineWithoutTheAddressIsRefusedIfItsDataCannotBeRead() throws InterruptedException {
        var trial = new GuardTrial();
        trial.withData(() -> {
            throw OperatorException.of(ExitCode.IO, "cannot read the log");
        });
        trial.machine().answering(HostAddresses.SCRIPT.reads().line(), "10.9.9.9 any");
        NodeLayout known = layout(BEHIND_NAT);
        var layout = new NodeLayout(known.spec(), known.member(), trial.host(), MemberSettings.State.NEW, true);

        assertThat(new CheckHostIdentity(layout, Optional.of(List::of), Optional.empty()).inspect())
                .isInstanceOfSatisfying(
                        StepState.Blocked.class,
                        blocked -> assertThat(blocked.reason()).contains("cannot read the log"));
    }

    @Test
    void theGateRefusesAMemberThatItCannotIdentify(@TempDir Path home) {
        var gate = new IdentityGate(context(home, FILE.replace("etcd1", "other"), host));

        assertThatThrownBy(() -> gate.before(new PurgeData(TestNode.adopted(host))))
                .hasMessageContaining("etcd1 is not in the cluster file");
    }

    @Test
    void aMemberIsNotRemovedIfItsHostHasBecomeAnotherMachineSinceThePreview(@TempDir Path home) {
        var trial = new GuardTrial();
        OperationContext context = context(home, FILE, trial.host());
        NodeLayout leaving = context.all().getLast();
        var members = new FakeCluster("http://e1")
                .member(1, "etcd1", "http://e1")
                .answering("http://e1", 1, 1, 9)
                .startedLearner(2, "etcd2", "http://192.0.2.2:2380");
        var cluster = new RunningCluster(
                "prod",
                _ -> members,
                context.settings(context.all()),
                new Polling(_ -> {}, Duration.ZERO, Duration.ZERO));
        Plan removal = Plan.ofCommand(
                "remove", List.of(Stage.of(new RemoveMember(new JoiningMember(leaving.node()), cluster))));
        var runner = new PlanRunner(Clock.systemUTC(), ParallelWork.HOSTS);
        trial.machine()
                .answering("true", "")
                .answering(HostAddresses.SCRIPT.reads().line(), "192.0.2.2");

        try (var _ = ReadScope.open()) {
            runner.preview(
                            Plan.ofCommand("remove", List.of(CheckHostIdentity.of(context, List.of(leaving)))),
                            PlanListener.NONE)
                    .requireClear();
            trial.machine().answering(HostAddresses.SCRIPT.reads().line(), "192.0.2.1");

            assertThatThrownBy(
                            () -> runner.run(removal, PlanListener.NONE, PlanQuestions.NONE, new IdentityGate(context)))
                    .hasMessageContaining("has the address of etcd1");
        }
        assertThat(members.changes()).isEmpty();
    }

    private static OperationContext context(Path home, String file, Host host) {
        var directory = new ClusterDirectory(home.resolve("prod"));
        ClusterFile.write(directory.file(), file, true);
        KnownCluster cluster = KnownCluster.of(ClusterFile.read(directory.file()), directory);
        List<NodeLayout> all = cluster.layouts(_ -> host);
        var tools = new OperationTools(host, null, null, new WorkingClock(Clock.systemUTC()), null);
        return new OperationContext(cluster, all, all, _ -> host, tools, _ -> Optional.empty(), "");
    }

    private NodeLayout layout(String file) {
        ClusterSpec spec = ClusterDocument.parse(Path.of("cluster.yaml"), file).spec();
        return new NodeLayout(spec, spec.members().getLast(), host, MemberSettings.State.NEW, true);
    }

    private String refusal(NodeLayout layout, String addresses) throws InterruptedException {
        host.answering(HostAddresses.SCRIPT.reads().line(), addresses);
        StepState state = new CheckHostIdentity(layout, Optional.of(() -> responding), Optional.empty())
                .judge(new HostIdentity(layout, HostAddresses.of(host), () -> data));
        return state instanceof StepState.Blocked blocked ? blocked.reason() : "";
    }

    private static Member member(String name, String address) {
        return new Member(
                1, name, List.of("http://" + address + ":2380"), List.of("http://" + address + ":2379"), false);
    }
}
