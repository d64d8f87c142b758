package dev.quorate.change.step.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Polling;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberSettings;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.testing.FakeCluster;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.GuardTrial;
import dev.quorate.testing.TestData;
import dev.quorate.testing.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartMemberTest {

    @Test
    void saysSoIfUnreadableDataCouldNotBeComparedWithARecoveredCluster() throws Exception {
        var trial = new GuardTrial();
        trial.withData(() -> {
            throw OperatorException.of(ExitCode.IO, "cannot read the log");
        });
        var recovered =
                new FakeCluster("http://e1").member(1, "survivor", "http://e1").answering("http://e1", 1, 1, 9);
        var step = new StartMember(
                trial.node(),
                LivingMembers.living(recovered).at(LivingMembers.three().endpoints()));
        String ofLog = "not checked whether the write-ahead log of etcd1 is complete: cannot read the log";
        String ofCluster = "not checked whether the cluster was recovered without etcd1: cannot read the log";

        assertThat(step.inspect()).isEqualTo(StepState.needed("stopped; " + ofLog + "; " + ofCluster));
        assertThat(step.notes()).containsExactly(ofLog, ofCluster);
    }

    @Test
    void failsIfTheServiceCannotBeStarted() {
        var trial = new GuardTrial();
        trial.machine().starting(() -> {
            throw OperatorException.of(ExitCode.ERROR, "the unit is masked");
        });

        assertThatThrownBy(StartMember.withNewData(trial.node())::apply).hasMessageContaining("masked");
    }

    @Test
    void saysSoIfARunningMemberDoesNotTellWhetherItWasRecovered() throws Exception {
        var slow = new FakeCluster("http://e1", "http://e2", "http://e3").frozen("http://e2");
        List<String> notes = new ArrayList<>();

        var data = new StoppedData(
                new GuardTrial().node(), LivingMembers.living(slow), Duration.ofMillis(100), notes::add);

        assertThat(data.refusal()).isEmpty();
        assertThat(notes).singleElement().asString().contains("not checked", "did not report its state");
    }

    @Test
    void aUnitBetweenTwoStartsIsNotJustCalledNotRunning() throws Exception {
        FakeHost host = new FakeHost("etcd1").withPendingRestart("etcd.service");
        NodeSpec member = NodeSpec.of("etcd1", "10.0.0.1");
        Node node = new NodeLayout(
                        ClusterSpec.of("prod", List.of(member)), member, host, MemberSettings.State.NEW, false)
                .node();

        assertThat(StartMember.withNewData(node).inspect())
                .isEqualTo(StepState.needed("exited, and about to be restarted"));
    }

    @Test
    void neitherStartsNorResumesAMemberThatARecoveryCouldNotFence() throws Exception {
        var settings = new EtcdSettings(
                List.of(new Endpoint("10.0.0.1:2379")),
                EtcdSettings.Tls.NONE,
                Optional.empty(),
                EtcdSettings.Timeouts.DEFAULT,
                EtcdSettings.KeepAlive.DEFAULT);
        var polling = new Polling(_ -> {}, Duration.ofSeconds(1), Duration.ofSeconds(1));
        var cluster = new RunningCluster(
                "prod", _ -> new FakeCluster("10.0.0.1:2379"), settings, polling, _ -> true, Optional::empty);
        NodeSpec member = NodeSpec.of("etcd2", "10.0.0.2");

        for (ServiceStatus.State state : List.of(ServiceStatus.State.STOPPED, ServiceStatus.State.PAUSED)) {
            FakeHost host = new FakeHost("etcd2").withService("etcd.service", state);
            Node node = new NodeLayout(
                            ClusterSpec.of("prod", List.of(member)), member, host, MemberSettings.State.EXISTING, false)
                    .node();

            assertThat(new StartMember(node, cluster).inspect())
                    .isInstanceOfSatisfying(
                            StepState.Blocked.class,
                            blocked -> assertThat(blocked.reason()).contains("etcd2 was excluded"));
        }
    }

    @ParameterizedTest
    @CsvSource({"8, 1000000050, 2, true", "8, 900, 9, false", "7, 50, 3, true", "7, 900, 2, false", "7, 3, 3, false"})
    void tellsARecoveredClusterFromAMemberThatHasBegunAgain(long id, long revision, long term, boolean recovered)
            throws Exception {
        var status = new EndpointStatus(
                new ResponseHeader(id, 1, revision, term), "3.5.30", 1, 1, 1, 9, term, 9, false, List.of());
        var client = new FakeCluster("http://e1", "http://e2", "http://e3")
                .member(1, "survivor", "http://e1")
                .answering("http://e1", status);
        Node node = TestNode.on(new FakeHost("etcd1"), Path.of("/var/lib/etcd"));
        var data = TestData.of(7, 50, List.of(new Member(2, "etcd1", List.of(), List.of(), false)));

        assertThat(RecoveredCluster.at(client, client.endpoints(), Duration.ofSeconds(30)))
                .filteredOn(found -> found.servesWithout(node))
                .map(found -> found.hasReplaced(data))
                .containsExactly(recovered);
    }
}
