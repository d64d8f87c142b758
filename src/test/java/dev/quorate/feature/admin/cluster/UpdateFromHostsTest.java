package dev.quorate.feature.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationTools;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.kernel.plan.Step;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.session.StateDirectory;
import dev.quorate.testing.FakeHost;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Unless a test says otherwise, only the host of etcd1 can be reached, and its member is stopped. */
class UpdateFromHostsTest {

    private static final String APPLIED = """
        name: prod
        token: house
        etcd:
          version: 3.5.30
        configuration:
          data-directory: /old
          tls: {clients: none, peers: none}
        members:
          - name: etcd1
            address: 10.0.0.1
          - name: etcd2
            address: 10.0.0.2
        """;
    private static final String MOVED = APPLIED.replace("/old", "/new");
    private static final String OWN_DIRECTORY = "    options: {data-dir: /new}\n";

    @TempDir
    Path home;

    private final FakeHost host = new FakeHost("etcd1").answeringBeginning("sh -c 'shown=", "etcd1\n");
    private final Map<String, Host> reached = new HashMap<>(Map.of("etcd1", host));
    private ClusterDirectory directory;
    private Node node;

    @BeforeEach
    void aClusterThatMatchesItsFile() {
        directory = new ClusterDirectory(new StateDirectory(home).cluster("prod"));
        ClusterFile.write(directory.file(), APPLIED, true);
        KnownCluster cluster = running();
        JoinedMembers.keep(directory, cluster.spec());
        cluster.recordApplied();
        node = cluster.layouts(_ -> host).getFirst().node();
        host.answeringBeginning("sh -c '[ -f ", "[Service]\nExecStart=/usr/bin/etcd --data-dir /old\n");
    }

    @Test
    void aDirectoryIsRecordedOnlyOnceTheDataIsThere() throws InterruptedException {
        assertThat(appliedAfter(MOVED)).isEqualTo(APPLIED);

        putDataIn("/new");

        assertThat(appliedAfter(MOVED)).isEqualTo(MOVED);
    }

    @Test
    void aVersionIsRecordedOnlyOnceAHostHasIt() throws InterruptedException {
        String upgraded = APPLIED.replace("3.5.30", "3.6.5");
        Path etcd = node.program().etcd();
        host.withFile(etcd, "", FileAccess.PUBLIC).answering(etcd + " --version", "etcd Version: 3.5.30\n");
        assertThat(appliedAfter(upgraded)).isEqualTo(APPLIED);

        host.answering(etcd + " --version", "etcd Version: 3.6.5\n");

        assertThat(appliedAfter(upgraded)).isEqualTo(upgraded);
    }

    @Test
    void aVersionThatOnlyOneOfTwoHostsHasStaysADraft() throws InterruptedException {
        String upgraded = APPLIED.replace("3.5.30", "3.6.5");
        Path etcd = node.program().etcd();
        FakeHost second = new FakeHost("etcd2")
                .answeringBeginning("sh -c 'shown=", "etcd2\n")
                .answeringBeginning("sh -c '[ -f ", "[Service]\nExecStart=/usr/bin/etcd --data-dir /old\n");
        reached.put("etcd2", second);
        host.withFile(etcd, "", FileAccess.PUBLIC).answering(etcd + " --version", "etcd Version: 3.6.5\n");
        second.withFile(etcd, "", FileAccess.PUBLIC).answering(etcd + " --version", "etcd Version: 3.5.30\n");
        assertThat(appliedAfter(upgraded)).isEqualTo(APPLIED);

        second.answering(etcd + " --version", "etcd Version: 3.6.5\n");

        assertThat(appliedAfter(upgraded)).isEqualTo(upgraded);
    }

    @Test
    void theDirectoryOfAnUnreachableMemberStaysADraft() throws InterruptedException {
        putDataIn("/new");
        String first = APPLIED.replace("10.0.0.1\n", "10.0.0.1\n" + OWN_DIRECTORY);

        assertThat(appliedAfter(first + OWN_DIRECTORY)).containsOnlyOnce("/new").endsWith("10.0.0.2\n");
    }

    @Test
    void aCopyThatTheProcessDoesNotUseIsNotRecorded() throws InterruptedException {
        putDataIn("/new");
        host.withService(node.service(), ServiceStatus.State.RUNNING)
                .withOpenFiles("other log /old/member/wal/0.wal\n");

        assertThat(appliedAfter(MOVED)).isEqualTo(APPLIED);
    }

    @Test
    void aCopyThatTheStoppedMemberWouldNotUseIsNotRecorded() throws InterruptedException {
        putDataIn("/old");
        putDataIn("/new");
        host.answering("test /old -ef /new", 1, "", "");

        assertThat(appliedAfter(MOVED)).isEqualTo(APPLIED);
    }

    @Test
    void theDirectoryOfADraftedMemberDoesNotRecordTheWholeDraft() throws InterruptedException {
        String draft = APPLIED.replace("3.5.30", "3.6.5") + "  - name: etcd3\n    address: 10.0.0.3\n" + OWN_DIRECTORY;

        assertThat(appliedAfter(draft)).isEqualTo(APPLIED);
    }

    private void putDataIn(String path) {
        host.withDirectory(Path.of(path, "member"), FileAccess.PRIVATE)
                .withDirectory(Path.of(path, "member/wal"), FileAccess.PRIVATE);
    }

    private String appliedAfter(String draft) throws InterruptedException {
        ClusterFile.write(directory.file(), draft, true);
        KnownCluster cluster = running();
        Function<NodeSpec, Host> hosts = member -> reached.getOrDefault(member.name(), host);
        List<NodeLayout> all = cluster.layouts(hosts);
        FakeHost here =
                new FakeHost("here").withFile(directory.state(StateFile.APPLIED).path(), APPLIED, FileAccess.PRIVATE);
        var tools = new OperationTools(here, null, null, null, null);
        var context = new OperationContext(
                cluster, all, all.subList(0, reached.size()), hosts, tools, _ -> Optional.empty(), "");
        var update = new UpdateFromHosts();
        update.survey(context);
        for (Step step : update.plan(context).getFirst().steps()) {
            step.apply();
        }
        return here.text(directory.state(StateFile.APPLIED).path());
    }

    private KnownCluster running() {
        return KnownCluster.withoutDraft(directory.file(), new StateDirectory(home));
    }
}
