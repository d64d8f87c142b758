package dev.quorate.change.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.time.Polling;
import dev.quorate.cluster.binary.InstalledEtcd;
import dev.quorate.cluster.clients.UnloggedRefusals;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.PlanDetail;
import dev.quorate.kernel.plan.PlanLog;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.ConfigurationForm;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ServiceSpec;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.TestNode;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RefusalGateTest {

    private final List<String> warnings = new ArrayList<>();
    private final FakeHost host = new FakeHost("etcd1");
    private final Node node = TestNode.of(
            "etcd1",
            host,
            ServiceSpec.PROCESSES,
            new InstalledEtcd(Path.of("/usr/bin/etcd"), new EtcdVersion(3, 5, 10)),
            new Node.Configuration(
                    ConfigurationForm.YAML_FILE,
                    Path.of("/etc/etcd/etcd.yaml"),
                    NodeSettings.NONE.with(Setting.DATA_DIR, Path.of("/var/lib/etcd"))),
            Optional.empty(),
            false);

    @Test
    void warnsIfTheConnectionsOfARunningMemberCannotBeListed() throws Exception {
        host.withService(node.service(), ServiceStatus.State.RUNNING).failingBeginning("sh -c");

        restart();

        assertThat(warnings)
                .singleElement()
                .asString()
                .contains("could not check", "the connections to etcd1 could not be listed");
    }

    @Test
    void aMemberThatIsDownHasNoClientsToMiss() throws Exception {
        host.failingBeginning("sh -c");

        restart();

        assertThat(warnings).isEmpty();
    }

    @Test
    void warnsOnceIfTheLogOfAChangedMemberCannotBeRead() throws Exception {
        host.withService(node.service(), ServiceStatus.State.RUNNING)
                .answeringBeginning("sh -c", "client 10.0.0.7 4000\n");

        restart();

        assertThat(warnings).singleElement().asString().contains("could not check", "the log of etcd1");
    }

    @Test
    void isSilentIfItSeesEverything() throws Exception {
        host.withService(node.service(), ServiceStatus.State.RUNNING)
                .answeringBeginning("sh -c", "client 10.0.0.7 4000\n")
                .withLog("started");

        restart();

        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"log-level, error", "listen-client-http-urls, https://10.0.0.1:2382"})
    void haltsIfAClientStaysAwayFromAMemberThatLogsNoRefusals(String option, String value) throws Exception {
        Node quiet = node.with(node.settings().with(Setting.ofFlag(option).orElseThrow(), value));
        RefusalGate gate = afterItsClientHasLeft(quiet);

        assertThat(UnloggedRefusals.warnings(List.of(quiet)))
                .singleElement()
                .asString()
                .contains("cannot see", option);
        assertThatThrownBy(() -> gate.before(new Restart())).hasMessageContaining("has not come back: 10.0.0.7");
    }

    @Test
    void onlyWarnsIfAClientStaysAwayAndTheLogShowsNoRefusal() throws Exception {
        afterItsClientHasLeft(node).before(new Restart());

        assertThat(warnings).singleElement().asString().contains("has not come back: 10.0.0.7");
    }

    @Test
    void aClientWithARevokedCertificateDoesNotHaltTheRestartThatDisconnectsIt() throws Exception {
        RefusalGate gate = afterItsClientHasLeft(node);
        host.withLog("""
            {"level":"warn","msg":"rejected connection on client endpoint","remote-addr":"10.0.0.7:4001","error":"transport: certificate serial 0a revoked"}""");

        gate.before(new Restart());

        assertThat(warnings).singleElement().asString().contains("has not come back: 10.0.0.7");
    }

    private RefusalGate afterItsClientHasLeft(Node member) throws InterruptedException {
        host.withService(node.service(), ServiceStatus.State.RUNNING)
                .answeringBeginning("sh -c", "client 10.0.0.7 4000\n")
                .withLog("started");
        RefusalGate gate = gate(member, new Polling(_ -> {}, Duration.ofSeconds(1), Duration.ofSeconds(1)));
        gate.before(new Restart());
        host.answeringBeginning("sh -c", "");
        return gate;
    }

    private RefusalGate gate(Node member, Polling toReconnect) {
        return new RefusalGate(
                List.of(member),
                toReconnect,
                Hint.fix("go back"),
                Clock.systemUTC(),
                new PlanLog(warnings::add, PlanDetail.NORMAL));
    }

    private void restart() throws InterruptedException {
        RefusalGate gate = gate(node, new Polling(_ -> {}, Duration.ZERO, Duration.ZERO));
        gate.before(new Restart());
        gate.finish();
    }

    private record Restart() implements CheckStep {

        @Override
        public StepLabel label() {
            return new StepLabel("restart member", "etcd1");
        }

        @Override
        public StepState inspect() {
            return StepState.done();
        }

        @Override
        public boolean isPausePoint() {
            return true;
        }
    }
}
