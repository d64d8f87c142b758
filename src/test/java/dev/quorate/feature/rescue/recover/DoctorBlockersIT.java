package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ConfigurationSpec;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.TestCertificates;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What only the checks of {@code doctor} find. */
class DoctorBlockersIT {

    @TempDir
    private Path home;

    @Test
    void aCertificateThatExpiresInDaysIsNotHealthy() throws Exception {
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_5)
                .serverTls()
                .serverCertificate(TestCertificates::expiringServer)
                .start()) {
            assertThat(new Program(home)
                            .scriptFails("recover " + String.join(" ", etcd.etcdctlFlags()))
                            .output())
                    .contains(
                            "has a problem that must be fixed",
                            "the server certificate expires in 2 days",
                            "pki renew");
        }
    }

    @Test
    void theHostsAndTheMetricsOnAnotherPortAreChecked() throws Exception {
        try (LocalCluster cluster = LocalCluster.of(home, 1)) {
            cluster.changed(spec -> spec.withConfiguration(spec.configuration()
                    .withPorts(new ConfigurationSpec.Ports(2379, 2380, OptionalInt.of(2381)))
                    .withOptions(Map.of(
                            Setting.LISTEN_CLIENT_HTTP_URLS,
                            "https://" + spec.members().getFirst().address() + ":2382"))));
            cluster.up();
            Program program = new Program(home).findingEtcd();

            assertThat(program.scriptSucceeds("cluster up lab --yes; doctor --period 1ms -w prometheus")
                            .output())
                    .containsPattern("id=\"open-files\",result=\"passed\"")
                    .containsPattern("id=\"not-ready\",result=\"passed\"")
                    .doesNotContain("result=\"unknown\"", "id=\"metrics-unreadable\",result=\"found\"");
            assertThat(program.scriptSucceeds("recover").output()).doesNotContain("no metrics were available");

            Path key = cluster.layout("etcd1")
                    .node()
                    .settings()
                    .path(Setting.KEY_FILE)
                    .orElseThrow();
            Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-r--r--"));

            assertThat(program.scriptFails("recover").output())
                    .contains("has a problem that must be fixed", "cluster drift");
        }
    }
}
