package dev.quorate.change.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.runner.OperationRunner;
import dev.quorate.change.up.ClusterUp;
import dev.quorate.cluster.clients.AddressChange;
import dev.quorate.cluster.clients.LimitChange;
import dev.quorate.cluster.home.ClientSettings;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.home.TlsSwitchRecord;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.cluster.records.UnfinishedOperations;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberSettings;
import dev.quorate.model.spec.TlsMode;
import dev.quorate.model.spec.TlsSwitch;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.session.StateDirectory;
import dev.quorate.testing.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the files on this machine decide about a switch to TLS. */
class TurnOnTlsTest {

    private static final String PLAIN = """
        name: prod
        members:
          - {name: etcd1, address: 10.0.0.1}
          - {name: etcd2, address: 10.0.0.2}
        configuration:
          tls: {clients: none, peers: none}
        """;

    private static final String SECURE = PLAIN.replace("none", "mutual");

    private static final String OWN_URLS =
            "10.0.0.1, options: {advertise-client-urls: \"%1$s://a:2379\", initial-advertise-peer-urls: \"%1$s://a:2380\"}}";

    @TempDir
    Path home;

    @Test
    void eachPhaseChangesOnlyItsOwnUrls() throws IOException {
        KnownCluster cluster = edited(
                PLAIN.replace("10.0.0.1}", OWN_URLS.formatted("http")),
                SECURE.replace("10.0.0.1}", OWN_URLS.formatted("https")));

        NodeSettings certificates = settings(cluster, TlsSwitch.Phase.PEER_CERTIFICATES);
        assertThat(certificates.get(Setting.PEER_CERT_FILE)).isPresent();
        assertThat(certificates.values().toString()).doesNotContain("https://");

        NodeSettings peers = settings(cluster, TlsSwitch.Phase.PEERS);
        assertThat(peers.list(Setting.INITIAL_CLUSTER))
                .containsExactly("etcd1=https://a:2380", "etcd2=https://10.0.0.2:2380");
        assertThat(peers.list(Setting.LISTEN_CLIENT_URLS)).allMatch(url -> url.startsWith("http://"));

        NodeSettings both = settings(cluster, TlsSwitch.Phase.BOTH_SCHEMES);
        assertThat(both.list(Setting.LISTEN_CLIENT_URLS)).contains("http://10.0.0.1:2379", "https://10.0.0.1:2379");
        assertThat(both.list(Setting.ADVERTISE_CLIENT_URLS)).containsExactly("http://a:2379");
    }

    @Test
    void aMemberShowsItsPhaseByItsSettings() throws IOException {
        for (String wanted : List.of(
                SECURE,
                SECURE.replace("peers: mutual", "peers: auto"),
                PLAIN.replace("clients: none", "clients: mutual"))) {
            KnownCluster cluster = edited(PLAIN, wanted);
            TlsSwitch change = cluster.tlsSwitch().orElseThrow();
            NodeSettings last =
                    new MemberSettings(cluster.spec()).of(cluster.member("etcd1"), MemberSettings.State.NEW);

            assertThat(TlsProgress.phaseOf(settings(cluster, TlsSwitch.Phase.PLAIN), change))
                    .contains(TlsSwitch.Phase.PLAIN);
            for (TlsSwitch.Phase phase : change.phases()) {
                assertThat(TlsProgress.phaseOf(phase == change.lastPhase() ? last : settings(cluster, phase), change))
                        .contains(phase);
            }
        }
    }

    @Test
    void aMemberThatCannotBeReadIsNamedAndMayHaveTheRecordedPhase() throws IOException {
        TlsSwitch recorded =
                in(TlsSwitch.Phase.BOTH_SCHEMES, SECURE).tlsSwitch().orElseThrow();
        Map<String, TlsSwitch.Phase> read = Map.of("etcd1", TlsSwitch.Phase.PEERS);

        var partly = new TlsProgress(recorded, read, List.of("the settings of etcd2"));

        assertThat(partly.actual()).isEqualTo(recorded);
        assertThat(partly.notes()).singleElement().asString().contains("not checked", "etcd2");
        assertThat(new TlsProgress(recorded, read, List.of()).actual().phase()).isEqualTo(TlsSwitch.Phase.PEERS);
    }

    @Test
    void refusesToContinueWithAMemberThatHasMissedAPhase() throws IOException {
        TlsSwitch recorded = in(TlsSwitch.Phase.PEERS, SECURE).tlsSwitch().orElseThrow();
        var progress = new TlsProgress(
                recorded, Map.of("etcd1", TlsSwitch.Phase.PEERS, "etcd2", TlsSwitch.Phase.PLAIN), List.of());

        assertThatThrownBy(() -> progress.requireTogether("prod"))
                .hasMessageContaining("the settings of etcd2 lack a phase");
    }

    @Test
    void quorateConnectsWithTlsOnlyWhenEveryMemberServesIt() throws IOException {
        assertThat(ClientSettings.endpoints(
                        in(TlsSwitch.Phase.BOTH_SCHEMES, SECURE).spec()))
                .hasSize(2)
                .noneMatch(Endpoint::secure);
        assertThat(ClientSettings.endpoints(
                        in(TlsSwitch.Phase.CLIENTS_MOVE, SECURE).spec()))
                .hasSize(2)
                .allMatch(Endpoint::secure);
    }

    @Test
    void refusesToGoBackOnceAPeerMayListenWithTls() throws IOException {
        KnownCluster cluster = in(TlsSwitch.Phase.PEERS, PLAIN);

        assertThat(cluster.spec().tls().peers()).isEqualTo(TlsMode.MUTUAL);
        assertRefused(cluster, "while TLS is being turned on");
        assertRefused(in(TlsSwitch.Phase.CLIENTS_MOVE, PLAIN), "while TLS is being turned on");
    }

    @Test
    void refusesToTurnTlsOffOrToChangeItsMode() throws IOException {
        assertRefused(edited(SECURE, PLAIN), "cannot be turned off");
        assertRefused(edited(SECURE, SECURE.replace("peers: mutual", "peers: auto")), "cannot be turned off");
        assertRefused(
                edited(
                        PLAIN.replace("peers: none", "peers: mutual"),
                        PLAIN.replace("clients: none", "clients: mutual")),
                "cannot be turned off");
    }

    @Test
    void refusesOtherChangesThatNeedRestartsOfTheirOwn() throws IOException {
        assertRefused(edited(PLAIN, SECURE.replace("10.0.0.2", "10.0.0.9")), "data directory of etcd2");
        assertRefused(
                edited(PLAIN, SECURE.replace("configuration:", "  - {name: etcd3, address: 10.0.0.3}\nconfiguration:")),
                "etcd3 has not joined yet");
        assertRefused(
                edited(PLAIN + "etcd: {version: 3.5.30}\n", SECURE + "etcd: {version: 3.6.16}\n"), "version of etcd");
    }

    @Test
    void refusesMembersThatWouldNotGetTls() throws IOException {
        String own = OWN_URLS.formatted("http");
        assertRefused(
                edited(PLAIN.replace("10.0.0.1}", own), SECURE.replace("10.0.0.1}", own)),
                "advertise-client-urls of etcd1 still has a URL with http://");
        assertRefused(edited(PLAIN, SECURE.replace("10.0.0.1}", "10.0.0.1, managed: false}")), "managed: false");
    }

    @Test
    void refusesMembersThatAnotherSystemSetsUp() throws IOException {
        String pods = "  form: flags\nservice: {manager: static-pod}\netcd: {source: present}\n";

        assertRefused(edited(PLAIN + pods, SECURE + pods), "kubeadm");
    }

    @Test
    void refusesCertificatesThatWouldBreakTheGateway() throws IOException {
        assertRefused(
                edited(PLAIN, SECURE + "certificates:\n  server: {extended-key-usages: [serverAuth]}\n"),
                "JSON gateway");
    }

    @Test
    void refusesAClientPortThatCannotServeBothSchemes() throws IOException {
        String separate = "  options: {listen-client-http-urls: \"%s://0.0.0.0:2382\"}\n";

        assertRefused(
                edited(PLAIN + separate.formatted("http"), SECURE + separate.formatted("https")),
                "cannot serve clients both with and without TLS");
    }

    @Test
    void aLimitInTheSameEditIsAnnouncedToo() throws IOException {
        StateDirectory state = new StateDirectory(home);
        OperationRunner operations = LocalCluster.operations(state, LocalCluster.hosts(state), System.getenv());
        String limited = SECURE.replace("peers: mutual", "peers: mutual, min: TLS1.3");
        KnownCluster larger = edited(
                SECURE, limited.replace("configuration:", "  - {name: etcd3, address: 10.0.0.3}\nconfiguration:"));

        assertThat(new ClusterUp(PlanOptions.NONE)
                        .clientChanges(operations.access().offline(larger)))
                .hasAtLeastOneElementOfType(AddressChange.class)
                .hasAtLeastOneElementOfType(LimitChange.class);
    }

    @Test
    void theWayToAbandonItDependsOnThePhase() throws IOException {
        assertThat(unfinished(TlsSwitch.Phase.PEER_CERTIFICATES).remedy())
                .contains("undo the change of configuration.tls");
        assertThat(unfinished(TlsSwitch.Phase.BOTH_SCHEMES).remedy()).contains("set configuration.tls.clients to none");
    }

    private UnfinishedOperation unfinished(TlsSwitch.Phase phase) throws IOException {
        Files.deleteIfExists(
                known(PLAIN).clusterDirectory().state(StateFile.TLS_SWITCH).path());
        return UnfinishedOperations.of(in(phase, SECURE).clusterDirectory()).getFirst();
    }

    private void assertRefused(KnownCluster cluster, String reason) {
        StateDirectory state = new StateDirectory(home);
        OperationRunner operations = LocalCluster.operations(state, LocalCluster.hosts(state), System.getenv());

        assertThatThrownBy(() -> TurnOnTls.orElse(new ClusterUp(PlanOptions.NONE), cluster, TurnOnTls.Reconnection.NONE)
                        .plan(operations.access().offline(cluster)))
                .hasMessageContaining(reason);
    }

    private static NodeSettings settings(KnownCluster cluster, TlsSwitch.Phase phase) {
        ClusterSpec spec =
                cluster.during(cluster.tlsSwitch().orElseThrow().in(phase)).spec();
        return new MemberSettings(spec).of(spec.members().getFirst(), MemberSettings.State.NEW);
    }

    private KnownCluster in(TlsSwitch.Phase phase, String text) throws IOException {
        KnownCluster cluster = edited(PLAIN, SECURE);
        Files.writeString(
                cluster.clusterDirectory().state(StateFile.TLS_SWITCH).path(),
                TlsSwitchRecord.text(cluster.tlsSwitch().orElseThrow().in(phase)));
        return known(text);
    }

    private KnownCluster edited(String before, String now) throws IOException {
        KnownCluster cluster = known(before);
        cluster.recordApplied();
        Files.writeString(
                cluster.clusterDirectory().state(StateFile.JOINED).path(),
                JoinedMembers.text(List.of("etcd1", "etcd2")).orElseThrow());
        return known(now);
    }

    private KnownCluster known(String text) {
        return KnownCluster.of(ClusterDocument.parse(home.resolve("cluster.yaml"), text), new StateDirectory(home));
    }
}
