package dev.quorate.feature.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.Shell;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A new cluster has the safe defaults and keeps them. An older one gets them only if its operator asks. */
class SafeDefaultsIT {

    private static final List<String> FINDINGS = List.of("no-corruption-check", "no-revocation-list", "client-as-peer");

    @TempDir
    private Path home;

    /** The two releases have different keys for the peer name, and different options for the checks. */
    @ParameterizedTest
    @ValueSource(strings = {EtcdBinaries.V3_4, EtcdBinaries.V3_7})
    void aMinimalFileGetsThemAndKeepsThem(String version) throws Exception {
        try (LocalCluster cluster = LocalCluster.of(home, 1).running(version)) {
            Program quorate = new Program(home).findingEtcd();
            String text = cluster.known().document().text();
            Path file = Files.writeString(home.resolve("lab.yaml"), text.replaceFirst("(?m)^  version: .*\\n", ""));
            assertThat(quorate.commandFails("cluster up --yes --file " + file).errorText())
                    .contains("does not specify etcd.version");

            Files.writeString(file, text);
            quorate.commandSucceeds("cluster up --yes --file " + file);

            assertProtected(cluster, quorate);
            assertThat(file).hasContent(text);
            assertNoPlan(quorate, file);
            forgetJournal(cluster);
            assertNoPlan(quorate, file);
            forgetRecord(cluster);
            assertNoPlan(quorate, file);
            assertThat(quorate.commandSucceeds("cluster up --yes --file " + file)
                            .text())
                    .doesNotContain("Restart");
            assertNoPlan(quorate, file);
        }
    }

    @Test
    void anOlderClusterGetsThemOnlyFromDoctorsCommands() throws Exception {
        try (LocalCluster cluster = LocalCluster.of(home, 1)) {
            cluster.up();
            Program quorate = new Program(home).findingEtcd();
            Path file = cluster.known().clusterDirectory().file();
            assertNoPlan(quorate, file);
            forgetJournal(cluster);
            forgetRecord(cluster);
            assertNoPlan(quorate, file);
            quorate.commandSucceeds("cluster up lab --yes");
            assertThat(peerPortAcceptsClient(cluster)).isTrue();

            String report = quorate.runCommand("doctor lab").text();
            List<String> commands = Pattern.compile("'(cluster up --option [^']+)'")
                    .matcher(report)
                    .results()
                    .map(found -> found.group(1))
                    .distinct()
                    .toList();
            assertThat(report).contains(FINDINGS);
            assertThat(commands)
                    .hasSize(3)
                    .allSatisfy(command -> quorate.commandSucceeds(command + " --yes --allow-outage"));

            assertProtected(cluster, quorate);
            assertNoPlan(quorate, file);
        }
    }

    /** etcd's check at the start also refuses a sound member, for as long as a damaged one runs. */
    @Test
    void aDamagedMemberThatRunsDoesNotCostASoundOne() throws Exception {
        try (LocalCluster cluster = LocalCluster.of(home, 3).running(EtcdBinaries.V3_7)) {
            Program quorate = new Program(home).findingEtcd();
            Path file = Files.writeString(
                    home.resolve("lab.yaml"), cluster.known().document().text());
            quorate.commandSucceeds("cluster up --yes --file " + file);
            quorate.commandSucceeds("put balance BALANCE-1000");
            quorate.commandSucceeds("cluster restart --member etcd3 --soak 0s --yes");
            overwrite(
                    cluster.host("etcd3").root().resolve("var/lib/etcd/member/snap/db"),
                    "BALANCE-1000",
                    "BALANCE-9000");

            assertThat(quorate.commandFails("cluster restart --member etcd1 --soak 0s --yes")
                            .errorText())
                    .contains("would refuse to start", "(differs)");
            var services = cluster.host("etcd1").services();
            assertThat(services.status("etcd").alive()).isTrue();

            quorate.runCommand("cluster abort --yes");
            services.stop("etcd");
            quorate.commandFails("cluster up --start-only --yes");
            assertThat(quorate.commandFails("recover").text())
                    .contains("stop etcd on etcd3")
                    .doesNotContain("recover member etcd1");

            cluster.host("etcd3").services().stop("etcd");
            assertThat(quorate.commandFails("recover --repair --yes").errorText())
                    .contains("remaining: recover member etcd3");
            quorate.commandSucceeds("recover member etcd3 --yes");
            quorate.commandSucceeds("recover");
            assertThat(quorate.commandSucceeds("get balance").text()).contains("BALANCE-1000");
        }
    }

    private static void overwrite(Path database, String value, String other) throws IOException {
        String content = Files.readString(database, StandardCharsets.ISO_8859_1);
        try (var file = new RandomAccessFile(database.toFile(), "rw")) {
            for (int at = content.indexOf(value); at >= 0; at = content.indexOf(value, at + 1)) {
                file.seek(at);
                file.writeBytes(other);
            }
        }
    }

    private static void assertProtected(LocalCluster cluster, Program quorate) {
        assertThat(peerPortAcceptsClient(cluster)).isFalse();
        assertThat(quorate.runCommand("doctor lab").text()).contains("Checked:").doesNotContain(FINDINGS);
        assertThat(cluster.host("etcd1").root().resolve("etc/etcd/pki/ca.crl")).isNotEmptyFile();
        assertThat(cluster.layout("etcd1").node().configuration().file())
                .content()
                .containsPattern("(?i)initial.?corrupt.?check(: |=)true");
    }

    private static void assertNoPlan(Program quorate, Path file) {
        assertThat(quorate.commandSucceeds("cluster plan --file " + file).text())
                .containsPattern("already up to date|Record the cluster ID.*\\RThe plan has 1 step");
    }

    private static void forgetJournal(LocalCluster cluster) {
        Path journal = cluster.known().clusterDirectory().journal();
        Shell.run(journal.getParent(), List.of("rm", "-r", journal.toString()));
    }

    private static void forgetRecord(LocalCluster cluster) throws IOException {
        Files.delete(cluster.host("etcd1").root().resolve("var/lib/quorate-etcd/shared"));
    }

    private static boolean peerPortAcceptsClient(LocalCluster cluster) {
        var port = new Endpoint(
                "https://%s:2380".formatted(cluster.layout("etcd1").member().address()));
        try (EtcdClient client = cluster.connect()) {
            return client.peerHash(port, 0, Duration.ofSeconds(10)).isPresent();
        }
    }
}
