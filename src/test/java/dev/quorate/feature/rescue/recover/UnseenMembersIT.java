package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.LoggedProcess;
import dev.quorate.testing.TestPorts;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.EtcdServer;
import java.io.IOException;
import java.nio.file.Path;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clusters without a cluster file, of which this machine sees only a part, or only what the endpoints say. */
@Timeout(600)
@Tag("long")
class UnseenMembersIT {

    @TempDir
    private Path home;

    @ParameterizedTest
    @ValueSource(strings = {EtcdBinaries.V3_4, EtcdBinaries.V3_7})
    void membersBehindForwardedPortsAreUnknownUntilTheyAreDown(String version) {
        try (EtcdCluster etcd = EtcdCluster.of(version).members(3).start()) {
            AllDiagnoses all = connectedTo(etcd.server(0).authority());
            hide(etcd.server(2));
            assertThat(all.agreeOn("partly-hidden", "note")).noneMatch(step -> step.contains("replace"));
            hide(etcd.server(1));
            all.agreeOn("partly-hidden", "note");
            assertThat(all.type("status")).doesNotContain("NO QUORUM");

            etcd.server(1).kill();
            etcd.server(2).kill();
            all.agreeOn("no-quorum", "blocker");
        }
    }

    @Test
    void aHealthyClusterBehindAProxy() throws IOException {
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_5).start()) {
            String address = "127.0.0.1:" + TestPorts.next("127.0.0.1");
            var command = new ProcessBuilder(
                    EtcdBinaries.etcd(EtcdBinaries.V3_5).toString(),
                    "grpc-proxy",
                    "start",
                    "--endpoints=" + etcd.server(0).authority(),
                    "--listen-addr=" + address,
                    "--advertise-client-url=" + address,
                    "--data-dir=" + home.resolve("proxy"));
            LoggedProcess proxy = LoggedProcess.start(command, home.resolve("proxy.log"));
            try {
                connectedTo(address, proxy.await("a connection")).agreeOn("healthy", "none");
            } finally {
                proxy.process().destroyForcibly();
            }
        }
    }

    @Test
    void mixedVersions() {
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_5)
                .members(3)
                .lastRuns(EtcdBinaries.V3_5_OLD)
                .start()) {
            connectedTo(etcd.server(0).authority()).agreeOn("mixed-versions", "warning");
        }
    }

    @Test
    void aDatabaseThatIsNearlyFull() {
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_5)
                .with("--quota-backend-bytes=1000000")
                .start()) {
            AllDiagnoses all = connectedTo(etcd.server(0).authority());
            all.type("put a overwritten");
            all.type("put large " + "x".repeat(820_000));
            Waits.await("the commit").until(() -> all.type("status").contains("next: "));

            assertThat(all.agreeOn("healthy", "warning")).containsExactly("space recover");
        }
    }

    private AllDiagnoses connectedTo(String endpoint) {
        return connectedTo(endpoint, Waits.await("a connection"));
    }

    private AllDiagnoses connectedTo(String endpoint, ConditionFactory connection) {
        AllDiagnoses all = new AllDiagnoses(home);
        connection.untilAsserted(() -> all.type("connect " + endpoint + " --save lab; put a b"));
        return all;
    }

    /** It goes on serving, and advertises a port of its own address at which nothing listens. */
    private static void hide(EtcdServer member) {
        String host = member.authority().replaceFirst(":.*", "");
        member.kill();
        member.startWith("--advertise-client-urls=http://" + host + ":" + TestPorts.next(host));
        member.awaitHealthy();
    }
}
