package dev.quorate.change.stages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.up.ClusterUp;
import dev.quorate.change.view.DriftView;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.model.spec.ConfigurationSpec;
import dev.quorate.testing.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Members of a cluster that has formed lose their data, and are started as a supervisor would start them. */
@Timeout(300)
class EmptyStartIT {
    @TempDir
    private Path home;

    private LocalCluster cluster;

    @AfterEach
    void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @EnumSource(ConfigurationSpec.Form.class)
    void aClusterOfAnEarlierReleaseGetsTheGuardWithoutARestart(ConfigurationSpec.Form form) throws Exception {
        cluster = LocalCluster.of(home, 1).changed(spec -> spec.withConfiguration(inForm(spec.configuration(), form)));
        cluster.up();
        assertThat(cluster.up().changes()).isZero();
        cluster.allowEmptyStart("etcd1");
        ServiceStatus before = node("etcd1").status();

        PlanReport found = cluster.operations().preview().of(cluster.known(), new ClusterUp(PlanOptions.NONE));
        DriftView drift = DriftView.of(found, cluster.known().spec(), false);
        assertThat(drift.agrees()).isTrue();
        assertThat(found.settled()).isFalse();
        assertThat(cluster.up().changes()).isOne();

        assertThat(cluster.up().changes()).isZero();
        assertThat(node("etcd1").status()).isEqualTo(before);
        assertDoesNotStartEmpty("etcd1");
    }

    @Test
    void aHomeWithoutRecordsNeitherRestartsTheMembersNorStartsThemEmpty() throws Exception {
        cluster = LocalCluster.of(home, 3);
        cluster.up();
        ServiceStatus before = node("etcd1").status();
        forget();

        cluster.up();
        assertThat(node("etcd1").status()).isEqualTo(before);

        assertDoesNotStartEmpty("etcd1", "etcd2", "etcd3");
        forget();
        assertThatThrownBy(cluster::up).hasMessageContaining("has no data now, so it would start a new, empty cluster");
    }

    private static ConfigurationSpec inForm(ConfigurationSpec defaults, ConfigurationSpec.Form form) {
        return new ConfigurationSpec(
                form,
                defaults.file(),
                defaults.dataDirectory(),
                defaults.ports(),
                defaults.listening(),
                defaults.advertising(),
                defaults.tls(),
                defaults.options());
    }

    private void forget() throws IOException, InterruptedException {
        // With the shared record, this home would join the cluster again.
        for (String member : List.of("etcd1", "etcd2", "etcd3")) {
            Host host = node(member).host();
            host.files().delete(host.root().resolve("var/lib/quorate-etcd/shared"));
        }
        Files.delete(cluster.known().clusterDirectory().state(StateFile.JOINED).path());
        Files.delete(
                cluster.known().clusterDirectory().state(StateFile.IDENTITY).path());
    }

    private void assertDoesNotStartEmpty(String... members) throws InterruptedException {
        List<Node> nodes = Stream.of(members).map(this::node).toList();
        for (Node node : nodes) {
            node.host().services().kill(node.service());
            node.host().files().delete(node.data());
        }
        for (Node node : nodes) {
            node.host().services().start(node.service());
        }

        await().atMost(Duration.ofSeconds(60)).until(() -> !Node.states(nodes).contains(ServiceStatus.State.RUNNING));
        for (Node node : nodes) {
            assertThat(node.host().files().list(node.logDirectory())).isEmpty();
        }
    }

    private Node node(String member) {
        return cluster.layout(member).node();
    }
}
