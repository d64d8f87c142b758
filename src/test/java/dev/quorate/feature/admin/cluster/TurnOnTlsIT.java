package dev.quorate.feature.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.tls.TurnOnTls;
import dev.quorate.change.up.ClusterUp;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.model.spec.ConfigurationSpec;
import dev.quorate.model.spec.TlsMode;
import dev.quorate.model.spec.TlsSwitch;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.testing.Interruptions;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.TestRuns;
import dev.quorate.testing.etcd.SteadyWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** TLS is turned on for members that serve. */
@Tag("long")
class TurnOnTlsIT {

    @TempDir
    Path directory;

    @Test
    void clientsKeepWritingWhileTheConsoleIsKilledAfterEveryStep() throws Exception {
        try (LocalCluster cluster = started(3, TlsMode.NONE, TlsMode.NONE)) {
            List<String> written = new ArrayList<>();
            Interruptions interruptions = new Interruptions();
            try (SteadyWriter plain = SteadyWriter.impatient(cluster.settings(), "plain/")) {
                change(cluster, TlsMode.MUTUAL, TlsMode.MUTUAL);
                interruptions.runToTheEnd(listener -> {
                    if (phase(cluster).equals(Optional.of(TlsSwitch.Phase.CLIENTS_MOVE))) {
                        return;
                    }
                    console().commandSucceeds("put session works");
                    run(cluster, listener);
                });
                plain.awaitAnother();
                written.addAll(plain.end());
            }
            assertHalfway(cluster);

            try (SteadyWriter secure = SteadyWriter.impatient(cluster.settings(), "secure/")) {
                interruptions.runToTheEnd(listener -> run(cluster, listener));
                secure.awaitAnother();
                written.addAll(secure.end());
            }

            assertThat(interruptions.steps())
                    .filteredOn(step -> step.startsWith("restart"))
                    .hasSize(12)
                    .doesNotHaveDuplicates();
            assertThat(cluster.missing(written)).isEmpty();
            assertThat(console().commandSucceeds("member list").output()).doesNotContain("http://");
            console()
                    .commandFails(
                            "get session --dial-timeout 1s --command-timeout 1s --endpoints " + plainUrl(cluster));
            console().commandSucceeds("cluster drift");
        }
    }

    private void assertHalfway(LocalCluster cluster) {
        assertThat(console().commandSucceeds("context explain").output()).contains("https://");
        console().commandSucceeds("get session");
        console().commandSucceeds("get session --endpoints " + plainUrl(cluster));
        assertThat(console().runCommand("doctor").text()).contains("the switch to TLS has not finished");
        assertThat(console().commandFails("cluster grow etcd4=127.0.0.9 --yes").errorText())
                .contains("the switch to TLS has not finished");
    }

    @Test
    void theOnlyMemberNeedsAnOutageAndGetsOnePortAfterTheOther() throws Exception {
        try (LocalCluster cluster = started(1, TlsMode.NONE, TlsMode.NONE)) {
            console().commandSucceeds("put kept 1");
            change(cluster, TlsMode.MUTUAL, TlsMode.NONE);

            assertThat(console().commandFails("cluster up --yes").errorText()).contains("--allow-outage");
            assertThat(phase(cluster)).isEmpty();
            assertThat(cluster.known().clusterDirectory().pki()).doesNotExist();

            console().commandSucceeds("cluster up --yes --allow-outage");
            assertThat(console().commandSucceeds("member list").output()).containsPattern("http://.*https://");

            change(cluster, TlsMode.MUTUAL, TlsMode.MUTUAL);
            console().commandSucceeds("cluster up --yes --allow-outage");
            assertThat(console().commandSucceeds("member list").output()).doesNotContain("http://");
            assertThat(console().commandSucceeds("get kept").output()).isEqualTo("kept\n1\n");

            change(cluster, TlsMode.NONE, TlsMode.MUTUAL);
            assertThat(console().commandFails("cluster up --yes --allow-outage").errorText())
                    .contains("cannot be turned off");
        }
    }

    @ParameterizedTest
    @CsvSource({"NONE, NONE, NONE, MUTUAL", "NONE, MUTUAL, SERVER_ONLY, MUTUAL", "NONE, NONE, AUTO, AUTO"})
    void otherModesAreTurnedOn(TlsMode oldClients, TlsMode oldPeers, TlsMode clients, TlsMode peers) throws Exception {
        try (LocalCluster cluster = started(3, oldClients, oldPeers)) {
            change(cluster, clients, peers);

            console().commandSucceeds("cluster up --yes");

            assertThat(console().commandSucceeds("member list").output().lines())
                    .hasSize(3)
                    .allMatch(line -> line.matches(".*, https://.*, " + clients.scheme() + "://.*"));
            console().commandSucceeds("cluster drift");
        }
    }

    @Test
    void aMemberThatLosesItsDataHalfwayIsReplaced() throws Exception {
        try (LocalCluster cluster = started(3, TlsMode.NONE, TlsMode.NONE)) {
            change(cluster, TlsMode.MUTUAL, TlsMode.MUTUAL);
            Interruptions interruptions = new Interruptions();
            interruptions.runToTheEnd(listener -> {
                if (interruptions.steps().stream().noneMatch(step -> step.startsWith("restart with peer TLS"))) {
                    run(cluster, listener);
                }
            });
            assertThat(phase(cluster)).isPresent();
            Node lost = cluster.layout("etcd3").node();
            lost.services().kill(lost.service());
            Files.move(lost.data(), directory.resolve("lost"));

            console().commandSucceeds("member replace etcd3 --yes");
            console().commandSucceeds("cluster up --yes");

            assertThat(console().commandSucceeds("member list").output()).doesNotContain("http://");
            assertThat(cluster.state().votes().healthy()).isEqualTo(3);
        }
    }

    @Test
    void theClientPortGoesBackAfterOneMemberHasDroppedItsPlainListener() throws Exception {
        try (LocalCluster cluster = started(3, TlsMode.NONE, TlsMode.MUTUAL);
                SteadyWriter plain = SteadyWriter.impatient(cluster.settings(), "plain/")) {
            change(cluster, TlsMode.MUTUAL, TlsMode.MUTUAL);
            Interruptions interruptions = new Interruptions();
            interruptions.runToTheEnd(listener -> {
                if (interruptions.steps().stream().noneMatch(step -> step.startsWith("restart with only TLS"))) {
                    run(cluster, listener);
                }
            });
            assertThat(phase(cluster)).isPresent();

            change(cluster, TlsMode.NONE, TlsMode.MUTUAL);
            console().commandSucceeds("cluster up --yes");

            assertThat(phase(cluster)).isEmpty();
            plain.awaitAnother();
            assertThat(cluster.missing(plain.end())).isEmpty();
            assertThat(console().commandSucceeds("endpoint health").text()).doesNotContain("https://");
            console().commandSucceeds("cluster drift");
        }
    }

    private LocalCluster started(int members, TlsMode clients, TlsMode peers) throws IOException {
        LocalCluster cluster = LocalCluster.of(directory, members);
        change(cluster, clients, peers);
        console().commandSucceeds("cluster up lab --yes");
        return cluster;
    }

    private static void change(LocalCluster cluster, TlsMode clients, TlsMode peers) throws IOException {
        cluster.changed(spec -> spec.withConfiguration(spec.configuration()
                .withTls(
                        new ConfigurationSpec.TlsSpec(clients, peers, Optional.empty(), Optional.empty(), List.of()))));
        KnownCluster known = cluster.known();
        ClusterFile.write(known.clusterDirectory().file(), known.document().text(), true);
    }

    private void run(LocalCluster cluster, PlanListener listener) {
        KnownCluster known = TurnOnTls.start(cluster.known());
        ClusterOperation up = TurnOnTls.orElse(new ClusterUp(PlanOptions.NONE), known, changed -> {
            EtcdSettings settings = cluster.operations().access().connection(changed);
            console()
                    .commandSucceeds("connect %s --save lab --cacert %s --cert %s --key %s"
                            .formatted(
                                    settings.endpoints().getFirst(),
                                    settings.tls().caCertificate().orElseThrow(),
                                    settings.tls().certificate().orElseThrow(),
                                    settings.tls().key().orElseThrow()));
            return List.of();
        });
        TestRuns.change(cluster.operations(), known, up, listener).requireClear();
    }

    private static Optional<TlsSwitch.Phase> phase(LocalCluster cluster) {
        return cluster.known().spec().tls().underWay().map(TlsSwitch::phase);
    }

    private static String plainUrl(LocalCluster cluster) {
        return "http://" + cluster.known().member("etcd1").address() + ":2379";
    }

    private Program console() {
        return new Program(directory).findingEtcd();
    }
}
