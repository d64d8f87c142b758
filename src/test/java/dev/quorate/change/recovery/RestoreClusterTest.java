package dev.quorate.change.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.file.SpecWriter;
import dev.quorate.session.StateDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RestoreClusterTest {

    private static final Path FILE = Path.of("/backup/a.db");
    private static final VerifiedSnapshot SNAPSHOT = new VerifiedSnapshot(
            FILE, "0".repeat(64), Instant.EPOCH, 7, 9, 4096, Optional.of(new EtcdVersion(3, 6, 0)), false, List.of());

    @TempDir
    private Path home;

    private KnownCluster cluster;
    private RestoreCluster restore;

    @BeforeEach
    void describeACluster() {
        ClusterSpec spec = ClusterSpec.of("prod", List.of(NodeSpec.of("etcd1", "10.0.0.1")));
        ClusterDocument document =
                ClusterDocument.parse(home.resolve("cluster.yaml"), SpecWriter.write(spec, "For a test."));
        cluster = KnownCluster.of(document, new StateDirectory(home));
        restore = new RestoreCluster(
                cluster, SNAPSHOT, new Recovery(PlanOptions.NONE, 0, "token", Set.of(), Clock.systemUTC()));
    }

    @Test
    void refusesASnapshotThatTheMembersCannotRead() {
        assertThatThrownBy(() -> restore.requireReadableBy(new EtcdVersion(3, 5, 30)))
                .isInstanceOf(OperatorException.class)
                .hasMessage("the snapshot is from etcd 3.6, but prod runs etcd 3.5.30, which cannot read it");
    }

    @Test
    void acceptsOneOfTheSameOrAnOlderVersion() {
        assertThatCode(() -> restore.requireReadableBy(new EtcdVersion(3, 6, 0)))
                .doesNotThrowAnyException();
        assertThatCode(() -> restore.requireReadableBy(new EtcdVersion(3, 7, 3)))
                .doesNotThrowAnyException();
    }

    /** After an interruption, the hosts have the restored data already, and perhaps no room for it twice. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void needsRoomForTheDataOnlyOnce(boolean ofEarlierRelease) throws IOException {
        assertThat(restore.size()).isEqualTo(4096);

        String subject = (ofEarlierRelease ? "recover restore file:///backup/a.db 7" : restore.subject()) + " "
                + restore.recovery().commonTo(cluster.spec());
        Path record = cluster.clusterDirectory().state(StateFile.RECOVERY).path();
        Files.createDirectories(record.resolveSibling(""));
        Files.writeString(
                record,
                new RecoveryRecord(
                                Clock.systemUTC().instant(),
                                subject,
                                "mark",
                                "first",
                                false,
                                new RecoveryRequest(Optional.of(FILE), Optional.empty(), Optional.empty(), 0, Set.of()),
                                0,
                                Map.of(),
                                Optional.empty(),
                                true)
                        .text());

        assertThat(restore.size()).isZero();
    }
}
