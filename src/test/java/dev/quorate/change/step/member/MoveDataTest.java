package dev.quorate.change.step.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.ServiceStatus.State;
import dev.quorate.cluster.binary.InstalledEtcd;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.ConfigurationForm;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ServiceSpec;
import dev.quorate.testing.FakeCluster;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.TestNode;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MoveDataTest {

    private static final Path FORMER = Path.of("/var/lib/etcd");
    private static final Path WANTED = Path.of("/srv/etcd");
    private static final String SAME = "test /var/lib/etcd/member -ef /srv/etcd/member";

    private final FakeHost host = new FakeHost("etcd1").answeringBeginning("sh -c", "");

    @Test
    void stopsAMemberThatSystemdIsAboutToStartAgain() throws Exception {
        withData(FORMER);
        host.withService("etcd.service", State.DEAD);

        step().apply();

        assertThat(host.changes().getFirst()).isEqualTo("stop etcd.service");
    }

    @Test
    void keepsARebootFromStartingTheMemberBeforeItsDataIsMoved() throws Exception {
        withData(FORMER);
        host.withService("etcd.service", State.STOPPED);

        step().apply();

        assertThat(String.join("\n", host.changes())).containsSubsequence("disable", "/srv/etcd/member");
    }

    @Test
    void neverStartsAMemberWithDataThatWasInTheNewDirectoryBefore() throws Exception {
        withData(FORMER);
        withData(WANTED);
        host.answering(SAME, 1, "", "");

        assertThat(step().inspect())
                .isEqualTo(StepState.blocked(
                        "both /var/lib/etcd/member and /srv/etcd/member contain etcd data",
                        "find out which directory etcd1 uses (data-dir in its configuration), and rename the other"
                                + " directory"));
    }

    @Test
    void leavesDataAloneThatALinkLeadsTo() throws Exception {
        withData(FORMER);
        withData(WANTED);
        host.answering(SAME, "");

        assertThat(step().inspect()).isEqualTo(StepState.done());
    }

    @Test
    void checksTheFreeSpaceBeforeTheMemberIsStopped() throws Exception {
        withData(FORMER);
        host.answeringBeginning("sh -c", "it takes 6000 MB, and 900 MB are free\n");

        assertThat(step().inspect())
                .isEqualTo(StepState.blocked(
                        "the data does not fit into /srv/etcd: it takes 6000 MB, and 900 MB are free",
                        "free up disk space there, or choose a different data-directory"));
    }

    @Test
    void refusesToMoveTheWriteAheadLog() throws Exception {
        withData(FORMER);
        Node moved = TestNode.on(host, node(WANTED).settings().with(Setting.WAL_DIR, Path.of("/fast/wal")));

        assertThat(step(moved, LivingMembers.three()).inspect())
                .isInstanceOf(StepState.Blocked.class)
                .asString()
                .contains("wal-dir");
    }

    @Test
    void refusesAMemberThatHasDataInNeitherDirectory() throws Exception {
        assertThat(step().inspect())
                .isInstanceOf(StepState.Blocked.class)
                .asString()
                .contains("member replace etcd1");
    }

    @Test
    void refusesAMoveThatWouldCostTheQuorum() throws Exception {
        withData(FORMER);
        host.withService("etcd.service", State.RUNNING);
        FakeCluster degraded = LivingMembers.three().answering("http://e3", 3, 0, 100);

        assertThat(step(node(WANTED), degraded).inspect())
                .isInstanceOf(StepState.Blocked.class)
                .asString()
                .contains("quorum", "--allow-outage");
    }

    private void withData(Path directory) {
        host.withDirectory(directory.resolve("member"), FileAccess.PRIVATE_DIRECTORY);
    }

    private Step step() {
        return step(node(WANTED), LivingMembers.three());
    }

    private Step step(Node moved, FakeCluster cluster) {
        return new MoveData(node(FORMER), moved, LivingMembers.living(cluster), false, "now");
    }

    private Node node(Path data) {
        return TestNode.of(
                "etcd1",
                host,
                ServiceSpec.DEFAULT,
                new InstalledEtcd(Path.of("/usr/bin/etcd"), new EtcdVersion(3, 5, 30)),
                new Node.Configuration(
                        ConfigurationForm.YAML_FILE,
                        Path.of("/etc/etcd/etcd.yaml"),
                        NodeSettings.NONE.with(Setting.NAME, "etcd1").with(Setting.DATA_DIR, data)),
                Optional.empty(),
                true);
    }
}
