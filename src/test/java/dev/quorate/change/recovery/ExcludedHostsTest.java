package dev.quorate.change.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.base.time.WorkingClock;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationTools;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.identity.ExcludedMember;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.testing.FakeHost;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExcludedHostsTest {

    private static final String FIRST = """
        name: prod
        configuration:
          tls: {clients: none, peers: none}
        members:
          - {name: etcd1, address: 10.0.0.1}
        """;
    private static final String ALL =
            FIRST + "  - {name: etcd2, address: 10.0.0.2}\n  - {name: etcd3, address: 10.0.0.3}\n";

    @TempDir
    Path home;

    @Test
    void membersThatWereOnlyDeletedFromTheFileMayStillServe() throws InterruptedException {
        ExcludedHosts hosts = recoveringWith(FIRST);

        assertThat(hosts.splitWarning().orElse("")).contains("etcd2, etcd3");
        assertThat(hosts.members()).map(ExcludedMember::address).containsOnly("10.0.0.2", "10.0.0.3");
        var check = (CheckExcludedMembers) hosts.check().steps().getFirst();
        assertThat(check.names()).containsOnly("etcd2", "etcd3");
        assertThat(check.quorum()).isEqualTo(2);
        assertThat(check.others().settings().endpoints()).map(Endpoint::host).containsOnly("10.0.0.2", "10.0.0.3");
    }

    @Test
    void aRenamedMemberIsNotExcluded() {
        assertThat(recoveringWith(ALL.replace("etcd3", "third")).check().steps())
                .isEmpty();
    }

    private ExcludedHosts recoveringWith(String draft) {
        KnownCluster applied = cluster(ALL);
        JoinedMembers.keep(applied.clusterDirectory(), applied.spec());
        applied.recordApplied();
        KnownCluster cluster = cluster(draft);
        var host = new FakeHost("host");
        List<NodeLayout> all = cluster.layouts(_ -> host);
        var tools = new OperationTools(host, null, null, new WorkingClock(Clock.systemUTC()), null);
        return new ExcludedHosts(
                new OperationContext(cluster, all, all, _ -> host, tools, _ -> Optional.empty(), ""), Set.of());
    }

    private KnownCluster cluster(String text) {
        var directory = new ClusterDirectory(home.resolve("prod"));
        ClusterFile.write(directory.file(), text, true);
        return KnownCluster.of(ClusterFile.read(directory.file()), directory);
    }
}
