package dev.quorate.feature.observe.clients;

import static dev.quorate.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.feature.practice.sandbox.SandboxProcesses;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.Tools;
import dev.quorate.testing.etcd.EtcdBinaries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** One cluster with a real client, which keeps the files that it was started with. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ClientsIT {

    private static final String ROTATE = "pki rotate-ca lab --soak 0s --yes";

    @TempDir
    private static Path home;

    private static LocalCluster cluster;
    private static Process watcher;

    String version() {
        return EtcdBinaries.V3_5;
    }

    @BeforeAll
    void start() {
        Tools.require("ss");
        cluster = LocalCluster.of(home, 3).running(version());
        cluster.up();
        program().commandSucceeds("cluster up lab --yes");
        program().scriptSucceeds("""
                put /pg/main/initialize 7
                put /pg/main/config '{"ttl": 1, "pause": true}'
                pki issue reports --profile client --days 2""");
    }

    @AfterAll
    static void stop() {
        stopWatcher();
        if (cluster != null) {
            SandboxProcesses.endAllBelow(home);
        }
    }

    private static Program program() {
        return new Program(home).findingEtcd().withTimeouts("20s", "20s");
    }

    private static void stopWatcher() {
        if (watcher != null) {
            watcher.destroyForcibly().onExit().join();
        }
    }

    /** Starts etcdctl with copies of the files that the store has now. */
    private static void startWatcher(String authority) throws IOException {
        stopWatcher();
        List<String> command =
                new ArrayList<>(List.of(EtcdBinaries.etcdctl(EtcdBinaries.V3_5).toString(), "watch", "/pg/"));
        for (List<String> option :
                List.of(List.of("cacert", authority), List.of("cert", "reports.crt"), List.of("key", "reports.key"))) {
            Path copy = Files.copy(
                    home.resolve("clusters/lab/pki").resolve(option.getLast()),
                    home.resolve(option.getFirst()),
                    StandardCopyOption.REPLACE_EXISTING);
            command.add("--" + option.getFirst() + "=" + copy);
        }
        command.add("--endpoints="
                + cluster.settings().endpoints().stream().map(Object::toString).collect(Collectors.joining(",")));
        watcher = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        await("the client is connected to all members", watcher)
                .until(() -> rows("connected").size() == 3);
    }

    private static List<String> rows(String kind) {
        return program()
                .commandSucceeds("clients")
                .output()
                .lines()
                .filter(line -> line.startsWith(kind + ","))
                .toList();
    }

    @Test
    @Order(1)
    void showsWhatItSeesAndNotItself() throws IOException {
        Program.Result alone = program().commandSucceeds("clients");
        assertThat(alone.output())
                .contains("application, Patroni, /pg/main/, no key with a lease was seen; paused")
                .contains("certificate, reports, , expires on")
                .doesNotContain("connected,");
        assertThat(alone.errorText()).contains("Not seen: clients that are idle or not running");

        startWatcher("ca.crt");

        assertThat(rows("connected")).allMatch(row -> row.contains("etcdctl at 127."));
        assertThat(program().commandSucceeds("clients --no-hosts").text())
                .contains("Patroni", "Not seen: connections and refused clients")
                .doesNotContain("etcdctl");
    }

    @Test
    @Order(2)
    void doctorReportsAPauseAndAnExpiringClientCertificate() {
        assertThat(program().runCommand("doctor --period 0s").text())
                .contains("Patroni (/pg/main/) is paused", "the client certificate reports expires in 1 day")
                .doesNotContain("[refused-clients]");
    }

    @Test
    @Order(3)
    void onlyAPlanThatClientsCanNoticeMentionsThem() throws IOException {
        String text = cluster.known().document().text().replaceFirst("( +)election-timeout:", "$1max-txn-ops: 64\n$0");
        Path file = Files.writeString(home.resolve("changed.yaml"), text);

        assertThat(program()
                        .commandSucceeds("cluster up --dry-run --file " + file)
                        .errorText())
                .contains("The setting max-txn-ops changes", "Patroni has keys");
        assertThat(program().commandSucceeds("cluster restart lab --dry-run").text())
                .doesNotContain("Patroni");
    }

    @Test
    @Order(4)
    void aRotationHaltsWhenAServedClientIsRefusedAndCanGoBack() throws IOException {
        program().commandSucceeds(ROTATE + " --until-step 1");
        startWatcher("next/trusted.crt");
        program().commandSucceeds(ROTATE + " --until-step 2");
        assertThat(program().commandSucceeds("pki rotate-ca lab --dry-run").text())
                .contains(
                        "A client with a certificate from the old CA will be refused",
                        "Patroni has keys",
                        "Still connected: etcdctl at");

        Program.Result halted = program().commandFails(ROTATE);

        assertThat(halted.errorText())
                .contains(
                        "a client that was served before this change is now refused",
                        "pki rotate-ca lab --until-step 2");
        assertThat(rows("connected")).isNotEmpty();
        assertThat(rows("refused")).anyMatch(row -> row.contains("certificate"));

        program().commandSucceeds(ROTATE + " --until-step 2");

        await("the client is served by all members again", watcher)
                .until(() -> rows("connected").size() == 3);
        stopWatcher();
        program().commandSucceeds(ROTATE);
        assertThat(home.resolve("clusters/lab/pki/next")).doesNotExist();
    }

    @Test
    @Order(5)
    void aMoveShowsWhoIsConnectedToTheLastOldAddress() throws IOException {
        String network = cluster.settings().endpoints().getFirst().host().replaceFirst("\\d+$", "");
        startWatcher("ca.crt");
        Files.writeString(
                new ClusterDirectory(home.resolve("clusters/lab"))
                        .state(StateFile.ADDED_ENDPOINTS)
                        .path(),
                cluster.settings().endpoints().stream()
                        .limit(2)
                        .map(each -> each + "\n")
                        .collect(Collectors.joining()));

        Program.Result move = program().commandSucceeds("member replace etcd3 --host %s9 --dry-run".formatted(network));
        String other =
                program().commandSucceeds("cluster shrink etcd1 --dry-run").errorText();

        assertThat(move.output()).contains("records from etcd3 at " + network);
        assertThat(move.errorText())
                .contains("knows only the old addresses", network + "9:", "Patroni has keys")
                .containsPattern("Still connected: etcdctl at .*etcd3");
        assertThat(other).contains("Clients will no longer reach a member at").doesNotContain("Still connected");
    }

    @Test
    @Order(6)
    void findsAnApplicationByItsLeaseAmongManyKeys() {
        try (EtcdClient client = cluster.connect()) {
            for (int batch = 0; batch < 30; batch++) {
                StringBuilder script = new StringBuilder("\n");
                for (int key = 0; key < 100; key++) {
                    script.append("put /bulk/a/%d-%d x\n".formatted(batch, key));
                }
                assertThat(program().runWith(script + "\n\n", "txn").status()).isZero();
            }
            String lease = Long.toHexString(client.leases().grant(200, 0).id());
            program().scriptSucceeds("put /bulk/db/initialize 1; put /bulk/db/members/a x --lease " + lease);
        }

        Program.Result result = program().commandSucceeds("clients");

        assertThat(result.output()).contains("Patroni, /bulk/db/, 1 key with a lease", "Patroni, /pg/main/");
        assertThat(result.errorText()).contains("only a sample of the keys was examined");
    }
}
