package dev.quorate.change.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.PutRequest;
import dev.quorate.backup.snapshot.RestoreInput;
import dev.quorate.cluster.node.Node;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.TestNode;
import dev.quorate.testing.etcd.EtcdBinaries;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestoredDataIT {

    @TempDir
    private Path directory;

    @Test
    void tellsTheDataOfASnapshotFromOtherData() throws Exception {
        try (LocalCluster first = LocalCluster.of(directory.resolve("first"), 1).running(EtcdBinaries.V3_7);
                LocalCluster second = LocalCluster.of(directory.resolve("second"), 1)) {
            RestoredData ofFirst = written(first, "one");
            RestoredData ofSecond = written(second, "two");
            Node node = first.layout("etcd1").node();
            Node elsewhere = node.with(node.settings().with(Setting.WAL_DIR, directory.resolve("wal")));

            try (EtcdClient client = first.connect()) {
                client.keys().put(PutRequest.of(Bytes.of("small"), Bytes.of("changed by a client since")));

                assertThat(ofFirst.compareKeys(client)).isEmpty();
                assertThat(ofFirst.compareFiles(List.of(node))).isEmpty();
                assertThatThrownBy(() -> ofSecond.compareKeys(client))
                        .hasMessageContainingAll("the key small on ", " differs from the snapshot");
                assertThatThrownBy(() -> new RestoredData(ofFirst.snapshot(), bump(1000)).compareKeys(client))
                        .hasMessageContaining("but the restored data ends at");
                assertThatThrownBy(() -> ofFirst.compareFiles(List.of(elsewhere)))
                        .hasMessageContaining("has the write-ahead log");
            }
        }
    }

    private RestoredData written(LocalCluster cluster, String value) {
        cluster.up();
        Path file = directory.resolve(value + ".db");
        try (EtcdClient client = cluster.connect()) {
            client.keys()
                    .put(PutRequest.of(Bytes.of("large"), Bytes.of("x".repeat(20_000)))
                            .withLease(client.leases().grant(900, 0).id()));
            client.keys().put(PutRequest.of(Bytes.of("small"), Bytes.of(value)));
            LocalCluster.save(client, file);
        }
        return new RestoredData(new RecoveryData.Given("test.db", new RestoreInput.Local(file)), bump(0));
    }

    private static RevisionBump bump(long amount) {
        return new RevisionBump(amount, 0, TestNode.VERSION);
    }
}
