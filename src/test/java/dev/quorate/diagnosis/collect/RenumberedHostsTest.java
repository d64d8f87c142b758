package dev.quorate.diagnosis.collect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.identity.ClusterRecord;
import dev.quorate.cluster.identity.RecordCopies;
import dev.quorate.cluster.node.ConfiguredMember;
import dev.quorate.format.datadir.MemberDatabase;
import dev.quorate.format.datadir.StoredIdentity;
import dev.quorate.format.store.StoredCluster;
import dev.quorate.model.spec.file.ClusterFile;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RenumberedHostsTest {

    @TempDir
    Path home;

    private KnownCluster cluster;

    @BeforeEach
    void aCluster() {
        var directory = new ClusterDirectory(home.resolve("prod"));
        ClusterFile.write(directory.file(), "name: prod\nmembers: [{name: etcd1, address: 10.0.0.1}]\n", true);
        cluster = KnownCluster.of(ClusterFile.read(directory.file()), directory);
    }

    @Test
    void withoutRecordedIdsTheDataNeedsTheNameAndTheFormerAddress() {
        assertThat(isOfFirst(7, 1, "etcd1", "10.0.0.1")).isTrue();
        assertThat(isOfFirst(7, 1, "etcd1", "10.9.9.1")).isFalse();
        assertThat(isOfFirst(7, 1, "default", "10.0.0.1")).isFalse();
    }

    @Test
    void theRecordedIdsTellTheMemberFromOthers() {
        RecordCopies.write(
                new ClusterRecord(
                        7,
                        "prod",
                        Instant.EPOCH,
                        Instant.EPOCH,
                        1,
                        Map.of(1L, "etcd1", 2L, "etcd2"),
                        List.of(),
                        List.of()),
                cluster.clusterDirectory());

        assertThat(isOfFirst(7, 1, "etcd1", "10.0.0.9")).isTrue();
        assertThat(isOfFirst(7, 2, "etcd2", "10.0.0.9")).isFalse();
        assertThat(isOfFirst(8, 1, "etcd1", "10.0.0.9")).isFalse();
    }

    @Test
    void aConfigurationNeedsTheNameAndTheFormerPeerUrl() {
        var found = new ConfiguredMember(
                "ETCD_NAME=etcd1\nETCD_INITIAL_CLUSTER=etcd1=https://10.0.0.1:23800,etcd2=https://10.0.0.2:23800\n");

        assertThat(found.isOf("etcd1", "https://10.0.0.1:23800")).isTrue();
        assertThat(found.isOf("etcd2", "https://10.0.0.2:23800")).isFalse();
        assertThat(found.isOf("etcd1", "https://10.0.0.1:2380")).isFalse();
    }

    private boolean isOfFirst(long clusterId, long memberId, String name, String address) {
        var writer = new Member(memberId, name, List.of("https://" + address + ":2380"), List.of(), false);
        var stored = new StoredCluster(
                Optional.empty(), 10, 2, List.of(writer), false, List.of(), Map.of(), List.of(), 0, 0);
        var database = new MemberDatabase(10, Optional.empty(), 20_000, stored);
        return RenumberedHosts.isOf(cluster, "etcd1", new StoredIdentity(memberId, clusterId, Optional.of(database)));
    }
}
