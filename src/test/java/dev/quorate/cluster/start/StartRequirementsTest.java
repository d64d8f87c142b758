package dev.quorate.cluster.start;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.local.LocalHost;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.model.nodeconfig.ConfigurationForm;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberSettings;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.Tools;
import dev.quorate.testing.etcd.TestCertificates;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real script, on this machine. */
class StartRequirementsTest {

    private static final NodeSpec MEMBER = NodeSpec.of("etcd1", "127.0.0.1");

    @TempDir
    private static Path directory;

    private final TestCertificates certificates = new TestCertificates(directory);
    private final FakeHost services = new FakeHost("etcd1");
    private NodeSettings settings = NodeSettings.NONE.with(Setting.DATA_DIR, directory.resolve("data"));

    @Test
    void findsNothingWrongWithAKeyAndItsCertificate() throws InterruptedException {
        use(certificates.peer().certificate(), certificates.peer().key());

        assertThat(check(Optional.empty())).isEqualTo(new StartRequirements.Result(List.of(), List.of()));
    }

    @Test
    void findsTheKeyOfAnotherCertificate() throws InterruptedException {
        use(certificates.peer().certificate(), certificates.foreignClient().key());

        assertThat(obstacles())
                .containsExactly(certificates.foreignClient().key() + " does not belong to the certificate "
                        + certificates.peer().certificate());
    }

    @Test
    void findsFilesWithOtherContent() throws InterruptedException {
        use(certificates.peer().key(), certificates.peer().key());
        assertThat(obstacles()).containsExactly(certificates.peer().key() + " is not a certificate in PEM format");

        use(certificates.peer().certificate(), certificates.peer().certificate());
        assertThat(obstacles()).singleElement().asString().contains("is not a key");
    }

    @Test
    void anAddressThatTheHostLacksRefusesAStart() throws InterruptedException {
        Tools.require("ip");
        settings = settings.with(Setting.LISTEN_PEER_URLS, "https://192.0.2.213:2380");

        assertThat(new StartRequirements(node(Optional.empty()))
                        .refusal()
                        .orElseThrow()
                        .reason())
                .isEqualTo("it must listen on 192.0.2.213, but its host does not have that address");
    }

    @Test
    void findsAUserThatDoesNotExist() throws InterruptedException {
        assertThat(check(Optional.of(new FileAccess.Owner("no-such-user", "root")))
                        .obstacles())
                .extracting(HostFact::what)
                .containsExactly("the user no-such-user, which runs etcd, does not exist");
    }

    @Test
    void permissionsAreUnknownIfNoCommandCanRunAsTheUser() throws InterruptedException {
        StartRequirements.Result result = check(Optional.of(new FileAccess.Owner("daemon", "no-such-group")));

        assertThat(result.obstacles()).isEmpty();
        assertThat(result.unchecked())
                .containsExactly("the permissions of its files, because no command can be run as daemon");
    }

    @Test
    void findsListenUrlsThatNeedTheSameSocket() throws InterruptedException {
        settings = settings.with(Setting.LISTEN_CLIENT_URLS, "http://0.0.0.0:9,https://0.0.0.0:9");
        assertThat(obstacles()).isEmpty();
        settings = settings.with(Setting.LISTEN_METRICS_URLS, "http://localhost:9");
        assertThat(obstacles())
                .containsExactly("0.0.0.0 in listen-client-urls and localhost in listen-metrics-urls both need port 9");
    }

    private void use(Path certificate, Path key) {
        settings = settings.with(Setting.PEER_CERT_FILE, certificate).with(Setting.PEER_KEY_FILE, key);
    }

    private List<String> obstacles() throws InterruptedException {
        return check(Optional.empty()).obstacles().stream().map(HostFact::what).toList();
    }

    private StartRequirements.Result check(Optional<FileAccess.Owner> owner) throws InterruptedException {
        return new StartRequirements(node(owner)).check(true);
    }

    private Node node(Optional<FileAccess.Owner> owner) {
        Node standard = new NodeLayout(
                        ClusterSpec.of("prod", List.of(MEMBER)), MEMBER, services, MemberSettings.State.NEW, true)
                .node();
        return new Node(
                "etcd1",
                new LocalHost("etcd1", services.services()),
                standard.definition(),
                standard.program(),
                new Node.Configuration(ConfigurationForm.ENVIRONMENT_FILE, directory.resolve("unused"), settings),
                owner,
                true,
                "etcd1",
                false);
    }

    @Test
    void aUnitThatSystemdRefusesIsAnObstacle() throws InterruptedException {
        assertThat(new StartReport(node(Optional.empty()))
                        .parse("unloadable two ExecStart lines\ndependency data.mount")
                        .obstacles())
                .extracting(HostFact::kind)
                .containsExactly(HostFact.Kind.UNIT, HostFact.Kind.UNIT);
    }
}
