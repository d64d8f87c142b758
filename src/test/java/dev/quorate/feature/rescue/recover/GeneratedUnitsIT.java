package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.Program;
import dev.quorate.testing.SeedList;
import dev.quorate.testing.hosts.HostedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A member with a generated unit is adopted and restored. Either it then serves exactly the snapshot, also after its owner has restarted it,
 * or Quorate has refused while the same process still serves. A seed also adds an {@link OddMember}, which the diagnosis and the adoption must
 * report. {@code -Dseed} chooses other units.
 */
@Tag("hosts")
class GeneratedUnitsIT {

    /** Other seeds may be refused. */
    private static final long RESTORABLE = 178792;

    private static UnitHosts hosts;

    @TempDir
    private Path home;

    @BeforeAll
    static void boot() throws IOException {
        hosts = UnitHosts.fresh(1);
    }

    @AfterAll
    static void stop() {
        hosts.stop();
    }

    static List<Long> seeds() {
        return SeedList.drawn(GeneratedUnitsIT.class, 8, 4, RESTORABLE);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("seeds")
    void isRestoredExactlyOrRefusedWhileItServes(long seed) throws Exception {
        if (hosts.hosts().names().size() == 1) {
            hosts = UnitHosts.fresh(2);
        }
        HostedCluster cluster = start(UnitVariant.of(seed));
        OddMember odd = OddMember.of(seed);
        String url = odd.addTo(hosts);

        Program.Result diagnosis = cluster.console().run("recover", "--hosts", cluster.address(1), "-w", "json");
        Program.Result adoption = cluster.console().run("cluster", "adopt", "prod", "--hosts", cluster.address(1));

        assertThat(new ObjectMapper().readTree(diagnosis.output()).path("members"))
                .as(diagnosis.text())
                .hasSize(2);
        assertThat(diagnosis.status()).as(diagnosis.text()).isEqualTo(1);
        assertThat(adoption.status()).as(adoption.text()).isZero();
        assertThat(cluster.known().spec().members()).as(adoption.text()).hasSize(odd.joins() ? 2 : 1);
        if (!odd.joins()) {
            assertThat(adoption.errorText()).contains("(" + url + ") is not in the cluster file");
        }
        Optional<String> refusal =
                odd == OddMember.RESET_HOST ? restore(cluster, "--without", "etcd2") : restore(cluster);
        System.out.println("%d, %s, %s: %s".formatted(seed, odd, UnitVariant.of(seed), refusal.orElse("restored")));
        if (seed == RESTORABLE) {
            assertThat(refusal).isEmpty();
        }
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
        return hosts.start(variant, home, List.of("etcd1"));
    }

    private Optional<String> restore(HostedCluster cluster, String... flags) {
        Path snapshot = home.resolve("backup.db");
        cluster.run("snapshot save " + snapshot + " --cluster prod");
        etcdctl("put later 1");
        String process = shell("pidof etcd");

        Program.Result restore = cluster.console()
                .run(Stream.concat(
                                Stream.of("recover", "restore", snapshot.toString(), "prod", "--yes"), Stream.of(flags))
                        .toArray(String[]::new));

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
        return hosts.etcdctl("etcd1", words);
    }

    private static String shell(String script) {
        return hosts.shell("etcd1", script);
    }
}
