package dev.quorate.change.step.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.ServiceStatus.State;
import dev.quorate.base.time.Polling;
import dev.quorate.base.time.Sleeper;
import dev.quorate.cluster.binary.InstalledEtcd;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.ConfigurationForm;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ServiceSpec;
import dev.quorate.testing.FakeCluster;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AwaitHealthyTest {

    private static final long NONE = 0;

    private final FakeHost first = new FakeHost("etcd1").withService("etcd", State.RUNNING);
    private final FakeHost second = new FakeHost("etcd2").withService("etcd", State.RUNNING);

    @Test
    void isDoneOnceAllKnowTheSameLeader() throws Exception {
        assertThat(awaiting(ledBy(2), _ -> {}).inspect()).isEqualTo(StepState.done());
    }

    @Test
    void goesOnAsSoonAsALeaderIsElected() throws Exception {
        FakeCluster cluster = ledBy(NONE);

        awaiting(cluster, _ -> elect(cluster, 1)).apply();

        assertThat(awaiting(cluster, _ -> {}).inspect()).isEqualTo(StepState.done());
    }

    @Test
    void tellsWhatAMemberSaidThatEndsMeanwhile() {
        second.withLog("panic: tocommit(7) is out of range");

        assertThatThrownBy(awaiting(ledBy(NONE), _ -> second.withService("etcd", State.DEAD))::apply)
                .hasMessage("etcd2 has exited: panic: tocommit(7) is out of range");
    }

    @Test
    void givesUpWhenNobodyIsElected() {
        assertThatThrownBy(awaiting(ledBy(NONE), _ -> {})::apply)
                .hasMessageStartingWith("the cluster did not become healthy within 60 s: http://e1 reports no leader");
    }

    @Test
    void waitsLongerForALargeDatabase() {
        second.withFile(node(second).data().resolve("snap/db"), "x".repeat(16_000_000), FileAccess.PRIVATE);

        assertThatThrownBy(awaiting(ledBy(NONE), _ -> {})::apply)
                .hasMessageStartingWith("the cluster did not become healthy within 62 s");
    }

    @Test
    void waitsForNobodyWhoIsStillToBeStarted() throws Exception {
        second.withService("etcd", State.STOPPED);

        assertThat(awaiting(ledBy(NONE), _ -> {}).inspect())
                .isEqualTo(StepState.unknownUntil("start member", "etcd is not running on etcd2"));
    }

    @Test
    void doesNotWaitWhereTheFileSaysForAMemberThatServesAtAPortGivenByHand() throws Exception {
        FakeCluster cluster = new FakeCluster("http://e1", "http://e2")
                .member(1, "etcd1", "http://e1")
                .member(2, "etcd2", "http://e2:22379")
                .answering("http://e1", 1, 1, 4);

        assertThat(awaiting(cluster, _ -> {}).inspect()).isInstanceOf(StepState.Needed.class);
        cluster.answering("http://e2:22379", 2, 1, 4);
        assertThat(awaiting(cluster, _ -> {}).inspect()).isEqualTo(StepState.done());
    }

    private static FakeCluster ledBy(long leader) {
        FakeCluster cluster = new FakeCluster("http://e1", "http://e2");
        elect(cluster, leader);
        return cluster;
    }

    private static void elect(FakeCluster cluster, long leader) {
        cluster.answering("http://e1", 1, leader, 4).answering("http://e2", 2, leader, 4);
    }

    private AwaitHealthy awaiting(FakeCluster cluster, Sleeper pause) {
        EtcdSettings settings = new EtcdSettings(
                cluster.endpoints(),
                EtcdSettings.Tls.NONE,
                Optional.empty(),
                EtcdSettings.Timeouts.DEFAULT,
                EtcdSettings.KeepAlive.DEFAULT);
        Polling polling = new Polling(pause, Duration.ofSeconds(60), Duration.ofMillis(200));
        return new AwaitHealthy("prod", List.of(node(first), node(second)), _ -> cluster, settings, polling);
    }

    private static Node node(FakeHost host) {
        return TestNode.of(
                host.name(),
                host,
                ServiceSpec.PROCESSES,
                new InstalledEtcd(Path.of("/usr/bin/etcd"), new EtcdVersion(3, 5, 30)),
                new Node.Configuration(
                        ConfigurationForm.YAML_FILE,
                        Path.of("/etc/etcd/etcd.yaml"),
                        NodeSettings.NONE.with(Setting.NAME, host.name()).with(Setting.DATA_DIR, "/var/lib/etcd")),
                Optional.empty(),
                false);
    }
}
