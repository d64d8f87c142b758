package dev.quorate.change.step.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.time.Polling;
import dev.quorate.cluster.node.MemberAliases;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.format.datadir.LogPosition;
import dev.quorate.format.datadir.MemberLog;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberSettings;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.ServiceSpec;
import dev.quorate.testing.FakeCluster;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.GuardTrial;
import dev.quorate.testing.TestData;
import dev.quorate.testing.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartMemberTest {

    @Test
    void doesNotStartAMemberWhoseDataCannotBeRead() throws Exception {
        Node node = withData(1, () -> {
            throw OperatorException.of(ExitCode.IO, "cannot read the log");
        });
        RunningCluster alone = LivingMembers.living(new FakeCluster("http://e1"));

        for (RunningCluster cluster : List.of(stopped(node), alone)) {
            assertThat(new StartMember(node, cluster).inspect())
                    .isInstanceOfSatisfying(
                            StepState.Blocked.class,
                            blocked -> assertThat(blocked.reason()).contains("data of etcd1", "cannot read the log"));
        }
    }

    @Test
    void doesNotStartAMemberThatWasTakenOutOfService() throws Exception {
        var trial = new GuardTrial();
        Node node = trial.node();
        trial.machine().withFile(node.database().resolveSibling("db.differs"), "keys", FileAccess.PRIVATE);

        assertThat(new StartMember(node, stopped(node)).inspect()).asString().contains("its data differs");
    }

    @Test
    void doesNotStartAMemberThatIsAheadIfTheKeysMayNotBeRead() throws Exception {
        RunningCluster cluster = LivingMembers.living(new FakeCluster("http://e1", "http://e2", "http://e3")
                .member(1, "etcd1", "http://e1")
                .member(2, "etcd2", "http://e2")
                .member(3, "etcd3", "http://e3")
                .answering("http://e1", 1, 1, 100)
                .answering("http://e2", 2, 1, 100)
                .withoutPermissions());

        assertThat(new StartMember(withData(3, atRevision(500, 9)), cluster).inspect())
                .asString()
                .contains("etcd3 has writes that the cluster does not have");
        assertThat(new StartMember(withData(3, atRevision(9, 9)), cluster).inspect())
                .isInstanceOf(StepState.Needed.class);
    }

    @Test
    void comparesTheFilesOfAMajorityThatRefusesTheLogin() throws Exception {
        FakeCluster locked = LivingMembers.three()
                .refusingLogins(new Failure("user name is empty", Hint.NONE, ExitCode.ERROR, Refusal.NOT_PERMITTED));
        Node own = withData(3, atRevision(500, 9));
        Function<Pending.Work<Optional<DataDirectory>>, StartMember> beside =
                data -> new StartMember(own, of(locked, withData(1, data), withData(2, data)));

        assertThat(beside.apply(atRevision(500, 9)).inspect()).isInstanceOf(StepState.Needed.class);
        assertThat(beside.apply(atRevision(1, 4)).inspect()).asString().contains("etcd3 has writes");
        assertThat(beside.apply(() -> {
                            throw OperatorException.of(ExitCode.BAD_CONNECTION, "no route");
                        })
                        .inspect())
                .isInstanceOfSatisfying(
                        StepState.Blocked.class,
                        blocked -> assertThat(blocked.reason()).contains("cannot be compared", "user name is empty"));
    }

    /** Data of three members, as etcd3 has it, with a log that ends at {@code index}. */
    private static Pending.Work<Optional<DataDirectory>> atRevision(long revision, long index) {
        List<Member> members = Stream.of(3, 2, 1)
                .map(id -> new Member(id, "etcd" + id, List.of("http://peer" + id + ":2380"), List.of(), false))
                .toList();
        DataDirectory data = TestData.of(FakeCluster.CLUSTER, revision, members);
        var log = new MemberLog(
                3,
                FakeCluster.CLUSTER,
                new LogPosition(2, index),
                2,
                1,
                index,
                false,
                data.log().end(),
                Optional.empty());
        return () -> Optional.of(new DataDirectory(log, data.database(), Optional.empty()));
    }

    @Test
    void failsIfTheServiceCannotBeStarted() {
        var trial = new GuardTrial();
        trial.machine().starting(() -> {
            throw OperatorException.of(ExitCode.ERROR, "the unit is masked");
        });

        assertThatThrownBy(StartMember.withNewData(trial.node())::apply).hasMessageContaining("masked");
    }

    @Test
    void saysSoIfARunningMemberDoesNotTellWhetherItWasRecovered() throws Exception {
        var slow = new FakeCluster("http://e1", "http://e2", "http://e3").frozen("http://e2");
        List<String> notes = new ArrayList<>();

        var data = new StoppedData(
                new GuardTrial().node(), LivingMembers.living(slow), Duration.ofMillis(100), notes::add);

        assertThat(data.refusal()).isEmpty();
        assertThat(notes).singleElement().asString().contains("not checked", "did not report its state");
    }

    /** etcd3 has the data of etcd1, whose name it has overwritten. */
    @Test
    void doesNotStartACopyOfAMemberThatServes() throws Exception {
        var cluster = new FakeCluster("http://e1", "http://e2", "http://e3")
                .member(1, "etcd3", "http://e3")
                .member(2, "etcd2", "http://e2")
                .member(3, "etcd3", "http://e3")
                .answering("http://e1", 1, 2, 100)
                .answering("http://e2", 2, 2, 100);

        assertThat(new StartMember(withDataOf(3, 1, 1), LivingMembers.living(cluster)).inspect())
                .asString()
                .contains("etcd3 has the data and the member ID of etcd1");
    }

    @Test
    void doesNotStartACopyTogetherWithItsOriginal() throws Exception {
        Node original = withDataOf(1, 1, 1);
        Node copy = withDataOf(3, 1, 1);
        RunningCluster down = stopped(original, copy);

        assertThat(new StartMember(copy, down).inspect())
                .asString()
                .contains("etcd3 has the data and the member ID of etcd1");
        assertThat(new StartMember(original, down).inspect()).isEqualTo(StepState.needed("stopped"));
    }

    @Test
    void doesNotStartAPossibleCopyIfTheOriginalCannotBeRead() throws Exception {
        Node copy = withDataOf(3, 1, 1);
        Node original = withData(1, () -> {
            throw OperatorException.of(ExitCode.BAD_CONNECTION, "no route to etcd1");
        });

        assertThat(new StartMember(copy, stopped(original, copy)).inspect())
                .isInstanceOfSatisfying(StepState.Blocked.class, blocked -> {
                    assertThat(blocked.reason()).contains("may be a copy", "no route to etcd1");
                    assertThat(blocked.remedy())
                            .contains("recover force-new-cluster prod --from etcd3 --without etcd1");
                });
    }

    @Test
    void startsMembersThatHaveExchangedTheirAddresses() throws Exception {
        Node third = withDataOf(3, 3, 1);

        assertThat(new StartMember(third, stopped(withDataOf(1, 1, 3), third)).inspect())
                .isInstanceOf(StepState.Needed.class);
    }

    private static RunningCluster stopped(Node... members) {
        return of(new FakeCluster("http://e1", "http://e2", "http://e3"), members);
    }

    private static RunningCluster of(FakeCluster etcd, Node... members) {
        RunningCluster down = LivingMembers.living(etcd);
        return new RunningCluster(
                down.name(),
                down.clients(),
                down.settings().withEndpoints(List.of(new Endpoint("http://e1"), new Endpoint("http://e3"))),
                down.polling(),
                down.exclusions(),
                name -> Stream.of(members).filter(node -> node.isCalled(name)).findFirst(),
                down.rootLogin(),
                new MemberAliases(Optional.empty()));
    }

    /** The stopped member {@code number}. Its data has the member ID {@code id}, at the peer URL of the member {@code place}. */
    private static Node withDataOf(int number, long id, int place) {
        var entry = new Member(id, "etcd" + number, List.of("http://peer" + place + ":2380"), List.of(), false);
        return withData(number, () -> Optional.of(TestData.of(FakeCluster.CLUSTER, 0, List.of(entry))));
    }

    private static Node withData(int number, Pending.Work<Optional<DataDirectory>> data) {
        var trial = new GuardTrial();
        trial.withData(data);
        Node node = trial.node();
        NodeSettings settings = node.settings()
                .with(
                        Setting.INITIAL_CLUSTER,
                        "etcd1=http://peer1:2380,etcd2=http://peer2:2380,etcd3=http://peer3:2380");
        return TestNode.of(
                "etcd" + number,
                node.host(),
                ServiceSpec.DEFAULT,
                node.program(),
                node.with(settings).configuration(),
                Optional.empty(),
                true);
    }

    @Test
    void aUnitBetweenTwoStartsIsNotJustCalledNotRunning() throws Exception {
        FakeHost host = new FakeHost("etcd1").withPendingRestart("etcd.service");
        NodeSpec member = NodeSpec.of("etcd1", "10.0.0.1");
        Node node = new NodeLayout(
                        ClusterSpec.of("prod", List.of(member)), member, host, MemberSettings.State.NEW, false)
                .node();

        assertThat(StartMember.withNewData(node).inspect())
                .isEqualTo(StepState.needed("exited, and about to be restarted"));
    }

    @Test
    void neitherStartsNorResumesAMemberThatARecoveryCouldNotFence() throws Exception {
        var settings = new EtcdSettings(
                List.of(new Endpoint("10.0.0.1:2379")),
                EtcdSettings.Tls.NONE,
                Optional.empty(),
                EtcdSettings.Timeouts.DEFAULT,
                EtcdSettings.KeepAlive.DEFAULT);
        var polling = new Polling(_ -> {}, Duration.ofSeconds(1), Duration.ofSeconds(1));
        var cluster = new RunningCluster(
                "prod",
                _ -> new FakeCluster("10.0.0.1:2379"),
                settings,
                polling,
                _ -> true,
                _ -> Optional.empty(),
                Optional::empty,
                new MemberAliases(Optional.empty()));
        NodeSpec member = NodeSpec.of("etcd2", "10.0.0.2");

        for (ServiceStatus.State state : List.of(ServiceStatus.State.STOPPED, ServiceStatus.State.PAUSED)) {
            FakeHost host = new FakeHost("etcd2").withService("etcd.service", state);
            Node node = new NodeLayout(
                            ClusterSpec.of("prod", List.of(member)), member, host, MemberSettings.State.EXISTING, false)
                    .node();

            assertThat(new StartMember(node, cluster).inspect())
                    .isInstanceOfSatisfying(
                            StepState.Blocked.class,
                            blocked -> assertThat(blocked.reason()).contains("etcd2 was excluded"));
        }
    }

    @ParameterizedTest
    @CsvSource({"8, 1000000050, 2, true", "8, 900, 9, false", "7, 50, 3, true", "7, 900, 2, false", "7, 3, 3, false"})
    void tellsARecoveredClusterFromAMemberThatHasBegunAgain(long id, long revision, long term, boolean recovered)
            throws Exception {
        var status = new EndpointStatus(
                new ResponseHeader(id, 1, revision, term), "3.5.30", 1, 1, 1, 9, term, 9, false, List.of());
        var client = new FakeCluster("http://e1", "http://e2", "http://e3")
                .member(1, "survivor", "http://e1")
                .answering("http://e1", status);
        Node node = TestNode.on(new FakeHost("etcd1"), Path.of("/var/lib/etcd"));
        var data = TestData.of(7, 50, List.of(new Member(2, "etcd1", List.of(), List.of(), false)));

        assertThat(RecoveredCluster.at(client, client.endpoints(), Duration.ofSeconds(30)))
                .filteredOn(found -> found.servesWithout(node))
                .map(found -> found.hasReplaced(data))
                .containsExactly(recovered);
    }

    @Test
    void aMemberThatWasRemovedInItsOwnTermIsLeftBehind() {
        var status = new EndpointStatus(new ResponseHeader(7, 1, 60, 2), "3.5.30", 1, 1, 1, 9, 2, 9, false, List.of());
        List<Member> members = LongStream.of(2, 3, 4)
                .mapToObj(id -> new Member(id, "etcd" + id, List.of(), List.of(), false))
                .toList();
        var data = TestData.of(7, 50, members);
        List<Member> others = members.stream()
                .filter(member -> member.id() != data.memberId())
                .toList();

        assertThat(new RecoveredCluster(status, others).hasReplaced(data)).isTrue();
        assertThat(new RecoveredCluster(status, others.subList(0, 1)).hasReplaced(data))
                .isFalse();
    }
}
