package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.diagnosis.collect.AssessedCluster;
import dev.quorate.diagnosis.rules.BrokenCluster;
import dev.quorate.session.audit.SecretLines;
import dev.quorate.testing.etcd.Shell;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EvidenceArchiveTest {

    @TempDir
    private Path directory;

    @Test
    void isAnArchiveThatTarReadsAndOnlyItsOwnerMay() throws Exception {
        Path file = directory.resolve("cases/a.tar.gz");
        EvidenceArchive archive = new EvidenceArchive(
                spec -> {
                    throw new AssertionError("there are no hosts");
                },
                Clock.systemUTC(),
                Clock.systemUTC());
        AssessedCluster cluster = new AssessedCluster(
                "prod",
                "",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                settings(),
                Optional.empty(),
                Optional.empty());

        archive.save(cluster, new BrokenCluster().serving().stopped(2, 9).off().assessment(), file);

        assertThat(Shell.run(directory, List.of("tar", "-tzf", file.toString())))
                .isEqualTo("version.txt\nassessment.txt\nassessment.json\nevidence.json\n");
        assertThat(Shell.run(directory, List.of("tar", "-xOzf", file.toString(), "version.txt")))
                .isEqualTo("quorate development (commit unknown)\n");
        assertThat(Shell.run(directory, List.of("tar", "-xOzf", file.toString(), "assessment.txt")))
                .contains("etcd2", "cluster up prod");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    void configurationsLoseTheirSecrets() {
        String text = """
            name: etcd1
            ETCD_PASSWORD=hunter2
            initial-cluster-token: abc
            -----BEGIN EC PRIVATE KEY-----
            MHcCAQEE
            -----END EC PRIVATE KEY-----
            data-dir: /var/lib/etcd
            """;

        assertThat(new String(SecretLines.removedFrom(text.getBytes(StandardCharsets.UTF_8)), StandardCharsets.UTF_8))
                .isEqualTo("""
                    name: etcd1
                    ETCD_PASSWORD=(removed)
                    initial-cluster-token: abc
                    (removed)
                    data-dir: /var/lib/etcd
                    """);
    }

    @Test
    void unitsAndLogsLoseTheirSecretsWhereverTheyAreInALine() {
        String text = """
            Environment="ETCD_PASSWORD=hunter2" ETCD_NAME=etcd1
            Environment=HTTPS_PROXY=http://ann:hunter2@proxy:3128
            ExecStart=/usr/bin/etcd --name etcd1 --discovery-password hunter2
            {"msg":"unrecognized environment variable","environment-variable":"ETCD_ROOT_PASSWORD=hunter2"}
            {"msg":"recognized","variable-name":"ETCD_DISCOVERY_PASSWORD","variable-value":"hunter2"}
            {"msg":"simple token is not cryptographically signed"}
            """;

        assertThat(new String(SecretLines.removedFrom(text.getBytes(StandardCharsets.UTF_8)), StandardCharsets.UTF_8))
                .isEqualTo("""
                    Environment="ETCD_PASSWORD=(removed)
                    Environment=HTTPS_PROXY=http://(removed)@proxy:3128
                    ExecStart=/usr/bin/etcd --name etcd1 --discovery-password (removed)
                    {"msg":"unrecognized environment variable","environment-variable":"ETCD_ROOT_PASSWORD=(removed)
                    {"msg":"recognized","variable-name":"ETCD_DISCOVERY_PASSWORD",(removed)
                    {"msg":"simple token is not cryptographically signed"}
                    """);
    }

    private static EtcdSettings settings() {
        return new EtcdSettings(
                List.of(),
                EtcdSettings.Tls.NONE,
                Optional.empty(),
                EtcdSettings.Timeouts.DEFAULT,
                EtcdSettings.KeepAlive.DEFAULT);
    }
}
