package dev.quorate.change.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClientFactory;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.time.Polling;
import dev.quorate.cluster.identity.ClusterRecord;
import dev.quorate.cluster.identity.ExcludedMember;
import dev.quorate.cluster.identity.RecordCopies;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.format.datadir.LogEnd;
import dev.quorate.format.datadir.LogPosition;
import dev.quorate.format.datadir.MemberLog;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.testing.FakeCluster;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.GuardTrial;
import dev.quorate.testing.TestNode;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Fencing a member whose host refuses the login. */
class FenceMemberTest {

    private static final String URL = "10.0.0.3:2379";
    private static final long OLD_CLUSTER = 0xc1;

    private final FakeCluster port = new FakeCluster(URL);
    private EtcdClientFactory clients = _ -> port;
    private Failure ofHost = Failure.of(ExitCode.BAD_CONNECTION, "login refused");

    @Test
    void oldDataThatHasAppearedSinceThePreviewIsFenced() {
        var trial = new GuardTrial();
        trial.startMember();
        var member = new ExcludedMember("c", "10.0.0.3", URL, OLD_CLUSTER, 3);
        var record = new ClusterRecord(
                0xc2, "token", Instant.EPOCH, Instant.EPOCH, 9, Map.of(1L, "a"), List.of(OLD_CLUSTER), List.of(member));

        StepState found = trial.after(
                FenceMember.class,
                () -> new FenceMember(member, trial.node(), () -> null, () -> Optional.of(record)),
                () -> trial.withData(() -> dataOf(OLD_CLUSTER)));

        assertThat(found).isInstanceOf(StepState.Needed.class);
    }

    @Test
    void aVolumeThatAPreviewSparesIsLeftToTheRealRun() {
        port.answering(URL, 3, 0, 9);
        ofHost = new Failure("serving", "", ExitCode.BAD_CONNECTION, Refusal.VOLUME_IN_USE);

        assertThatThrownBy(() -> inspect(OLD_CLUSTER))
                .isInstanceOfSatisfying(
                        OperatorException.class, e -> assertThat(e.failure()).isEqualTo(ofHost));
    }

    @Test
    void aHostThatIsOffIsOnlyAWarning() throws Exception {
        assertThat(inspect(OLD_CLUSTER))
                .isInstanceOfSatisfying(
                        StepState.Done.class,
                        done -> assertThat(done.warnings())
                                .singleElement()
                                .asString()
                                .contains("etcd at 10.0.0.3 was not fenced", "login refused"));
    }

    @Test
    void needsNoClientCertificate() throws Exception {
        clients = _ -> {
            throw OperatorException.of(ExitCode.IO, "cannot read client.crt");
        };

        assertThat(inspect(OLD_CLUSTER))
                .isInstanceOfSatisfying(
                        StepState.Done.class,
                        done -> assertThat(done.warnings()).hasSize(1));
    }

    @Test
    void anOldMemberThatStillAnswersBlocksThePlan() throws Exception {
        port.answering(URL, 3, 0, 9);

        assertThat(inspect(OLD_CLUSTER))
                .isInstanceOfSatisfying(
                        StepState.Blocked.class,
                        blocked -> assertThat(blocked.reason())
                                .contains("clients can still connect to c", "login refused"));
    }

    @Test
    void anOpenPortThatDoesNotSayWhoItIsBlocksThePlan() throws Exception {
        port.answering(URL, 3, 0, 9).refusingLogins(Failure.of(ExitCode.ERROR, "bad certificate"));

        assertThat(inspect(OLD_CLUSTER)).isInstanceOf(StepState.Blocked.class);
    }

    @Test
    void anotherClusterAtTheSameAddressDoesNotBlockThePlan() throws Exception {
        port.answering(URL, 8, 8, 9);

        assertThat(inspect(0xdead)).isInstanceOf(StepState.Done.class);
    }

    @Test
    void aHostThatHasOnlyChangedItsAddressIsNotReported() throws Exception {
        assertThat(inspect(OLD_CLUSTER, dataOf(OLD_CLUSTER))).isEqualTo(StepState.done("its host has a new address"));
    }

    @Test
    void otherDataAtTheNewAddressDoesNotShowThatTheOldHostIsGone() throws Exception {
        assertThat(inspect(OLD_CLUSTER, dataOf(0xdead)))
                .isInstanceOfSatisfying(
                        StepState.Done.class,
                        done -> assertThat(done.warnings()).hasSize(1));
    }

    @Test
    void anOldMemberThatStillAnswersBlocksThePlanAlthoughItsDataWasCopied() throws Exception {
        port.answering(URL, 3, 0, 9);

        assertThat(inspect(OLD_CLUSTER, dataOf(OLD_CLUSTER))).isInstanceOf(StepState.Blocked.class);
    }

    @Test
    void aMemberThatCannotBeStoppedIsNotDisabled() {
        FakeHost host = new FakeHost("c")
                .withService("etcd.service", ServiceStatus.State.RUNNING)
                .answeringBeginning("systemctl", "enabled\n")
                .answeringBeginning("sh -c", "hook ExecStop /bin/rm\ntext rm -rf /var/lib/etcd\n");
        var fence = new FenceMember(
                new ExcludedMember("c", "10.0.0.3", URL, OLD_CLUSTER, 3),
                TestNode.adopted(host),
                () -> null,
                Optional::empty);

        assertThatThrownBy(fence::apply).hasMessageContaining("will delete");
        assertThat(host.changes()).isEmpty();
    }

    @Test
    void aMemberThatCannotBeDisabledIsStillStopped() throws Exception {
        FakeHost host = new FakeHost("c")
                .withService("etcd.service", ServiceStatus.State.RUNNING)
                .answeringBeginning("systemctl is-enabled", "enabled\n")
                .failingBeginning("sh -c 'set -eu\nsystemctl disable");
        Node node = TestNode.on(host, Path.of("/var/lib/etcd"));
        var fence = new FenceMember(
                new ExcludedMember("c", "10.0.0.3", URL, OLD_CLUSTER, 3), node, () -> null, Optional::empty);

        assertThatThrownBy(fence::apply).isInstanceOf(OperatorException.class);
        assertThat(node.status().alive()).isFalse();
    }

    @Test
    void anOldMemberThatWasStartedByHandIsNotFenced() throws Exception {
        var member = new ExcludedMember("c", "10.0.0.3", URL, OLD_CLUSTER, 3);
        var record = new ClusterRecord(
                0xc2, "token", Instant.EPOCH, Instant.EPOCH, 9, Map.of(1L, "a"), List.of(OLD_CLUSTER), List.of(member));
        Node node =
                TestNode.on(new FakeHost("c").answeringBeginning("systemctl", "disabled\n"), Path.of("/var/lib/etcd"));
        RecordCopies.write(record, List.of(node));
        var fence = new FenceMember(member, node, this::etcd, () -> Optional.of(record));
        assertThat(fence.inspect()).isEqualTo(StepState.done("fenced"));

        port.answering(URL, 3, 0, 9);

        assertThat(fence.inspect())
                .isInstanceOf(StepState.Blocked.class)
                .asString()
                .contains("still responds");
    }

    private static Optional<DataDirectory> dataOf(long cluster) {
        var log = new MemberLog(
                3,
                cluster,
                new LogPosition(2, 9),
                2,
                1,
                9,
                false,
                new LogEnd(Path.of("0.wal"), 0, 0),
                Optional.empty());
        return Optional.of(new DataDirectory(log, Optional.empty(), Optional.empty()));
    }

    private StepState inspect(long oldCluster) throws InterruptedException {
        return inspect(oldCluster, Optional.empty());
    }

    private StepState inspect(long oldCluster, Optional<DataDirectory> atNewAddress) throws InterruptedException {
        var member = new ExcludedMember("c", "10.0.0.3", URL, oldCluster, 3);
        var record = new ClusterRecord(
                0xc2, "token", Instant.EPOCH, Instant.EPOCH, 9, Map.of(1L, "a"), List.of(oldCluster), List.of(member));
        var host =
                (Host) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Host.class}, (_, _, _) -> {
                    throw new OperatorException(ofHost);
                });
        return new FenceMember(
                        member, TestNode.on(host, Path.of("/var/lib/etcd")), this::etcd, () -> Optional.of(record))
                .knowing(_ -> atNewAddress)
                .inspect();
    }

    private RunningCluster etcd() {
        EtcdSettings settings = new EtcdSettings(
                List.of(new Endpoint(URL)),
                EtcdSettings.Tls.NONE,
                Optional.empty(),
                EtcdSettings.Timeouts.DEFAULT,
                EtcdSettings.KeepAlive.DEFAULT);
        Polling polling = new Polling(_ -> {}, Duration.ofSeconds(1), Duration.ofSeconds(1));
        return new RunningCluster("test", clients, settings, polling);
    }
}
