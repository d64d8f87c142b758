package dev.quorate.change.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.time.Polling;
import dev.quorate.cluster.binary.InstalledEtcd;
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

    private void restart() throws InterruptedException {
        Polling once = new Polling(_ -> {}, Duration.ZERO, Duration.ZERO);
        RefusalGate gate = new RefusalGate(
                List.of(node),
                once,
                Hint.fix("go back"),
                Clock.systemUTC(),
                new PlanLog(warnings::add, PlanDetail.NORMAL));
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
