package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.testing.SeedList;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.hosts.HostedCluster;
import dev.quorate.testing.hosts.TestHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A member with a generated unit is adopted and restored. Either it then serves exactly the snapshot, also after its owner has restarted it,
 * or Quorate has refused while the same process still serves. {@code -Dseed} chooses other units.
 */
@Tag("hosts")
class GeneratedUnitsIT {

    private static final String RESET = """
            systemctl stop etcd 2>/dev/null; systemctl reset-failed
            rm -rf /etc/systemd/system/etcd.service* /etc/etcd.* /var/lib/etcd* /var/lib/private/etcd* /var/lib/quorate* /var/lib/linked
            id keeper >/dev/null 2>&1 || useradd --system keeper
            install -d -o keeper -g keeper /var/lib/etcd /var/lib/etcd/logs /var/lib/etcd/logs/logs
            ln -s etcd /var/lib/linked
            """;

    private static TestHosts hosts;

    @TempDir
    private Path home;

    @BeforeAll
    static void boot() throws IOException {
        hosts = TestHosts.fresh(1);
        for (Path program : List.of(
                EtcdBinaries.etcd(EtcdBinaries.V3_6),
                EtcdBinaries.etcdctl(EtcdBinaries.V3_6),
                EtcdBinaries.etcdutl(EtcdBinaries.V3_6))) {
            Files.copy(
                    program,
                    hosts.disk("etcd1").resolve("usr/local/bin").resolve(program.getFileName()),
                    StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    @AfterAll
    static void stop() {
        shell("systemctl stop etcd || true");
    }

    static List<Long> seeds() {
        return SeedList.chosen("1-40");
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("seeds")
    void isRestoredExactlyOrRefusedWhileItServes(long seed) throws Exception {
        check(UnitVariant.of(seed));
    }

    @Test
    void aDynamicUserWithARelativeLogIsRestored() throws Exception {
        assertThat(check(new UnitVariant(
                        UnitVariant.Account.DYNAMIC,
                        UnitVariant.Form.FLAGS_WITH_EQUALS,
                        UnitVariant.Start.DIRECT,
                        "/var/lib/etcd/data",
                        Optional.of("wal"))))
                .isEmpty();
    }

    @Test
    void aLogThatIsNotWhereTheClusterFileSaysIsReportedAndRefused() throws Exception {
        HostedCluster cluster = start(new UnitVariant(
                UnitVariant.Account.NAMED,
                UnitVariant.Form.YAML,
                UnitVariant.Start.DIRECT,
                "/var/lib/etcd/data",
                Optional.of("/var/lib/etcd/logs/wal")));
        cluster.run("cluster adopt prod --hosts " + cluster.address(1));
        for (String file : List.of("cluster.yaml", "journal/applied.yaml")) {
            Path path = cluster.directory().resolve(file);
            Files.writeString(path, Files.readString(path).replace("logs/wal", "logs/other"));
        }

        assertThat(cluster.console()
                        .run("doctor", "--cluster", "prod", "-w", "json")
                        .output())
                .contains("could not replace or restore this member");
        assertThat(restore(cluster))
                .get()
                .asString()
                .contains("/var/lib/etcd/logs/wal/", "which is not in /var/lib/etcd/logs/other");
    }

    /** Returns the refusal, if there was one. */
    private Optional<String> check(UnitVariant variant) throws Exception {
        HostedCluster cluster = start(variant);
        Program.Result adoption = cluster.console().run("cluster", "adopt", "prod", "--hosts", cluster.address(1));
        Optional<String> refusal = adoption.status() == 0 ? restore(cluster) : Optional.of(adoption.errorText());
        System.out.println(variant + ": " + refusal.orElse("restored"));
        return refusal;
    }

    private HostedCluster start(UnitVariant variant) throws IOException {
        HostedCluster cluster = new HostedCluster(home, hosts, 1);
        cluster.allowSsh();
        shell(RESET);
        variant.files(cluster.address(1))
                .forEach((path, text) -> hosts.run(
                        "etcd1",
                        "sh",
                        "-c",
                        "mkdir -p \"${1%/*}\" && printf %s \"$2\" >\"$1\" && chmod 755 \"$1\"",
                        "sh",
                        path,
                        text));
        shell("systemctl daemon-reload && systemctl enable --now etcd");
        etcdctl("put kept 1");
        return cluster;
    }

    private Optional<String> restore(HostedCluster cluster) {
        Path snapshot = home.resolve("backup.db");
        cluster.run("snapshot save " + snapshot + " --cluster prod");
        etcdctl("put later 1");
        String process = shell("pidof etcd");

        Program.Result restore = cluster.console().run("recover", "restore", snapshot.toString(), "prod", "--yes");

        if (restore.status() != 0) {
            assertThat(shell("pidof etcd || true")).as(restore.text()).isEqualTo(process);
        }
        String expected = restore.status() == 0 ? "kept" : "kept later";
        assertThat(etcdctl("get '' --prefix --keys-only")).as(restore.text()).isEqualToNormalizingWhitespace(expected);
        shell("systemctl restart etcd");
        assertThat(etcdctl("get '' --prefix --keys-only")).as(restore.text()).isEqualToNormalizingWhitespace(expected);
        assertThat(shell("find /root /home -name '*.wal'")).isBlank();
        return restore.status() == 0 ? Optional.empty() : Optional.of(restore.errorText());
    }

    private static String etcdctl(String words) {
        return Waits.await("etcdctl " + words)
                .ignoreException(IllegalStateException.class)
                .until(
                        () -> shell(
                                "etcdctl --endpoints %s:2379 %s 2>/dev/null".formatted(hosts.address("etcd1"), words)),
                        _ -> true);
    }

    private static String shell(String script) {
        return hosts.run("etcd1", "sh", "-c", script);
    }
}
