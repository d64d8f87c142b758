package dev.quorate.change.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecoveryRecordTest {

    private static final Instant NOW = Instant.parse("2026-12-18T03:00:00Z");

    @TempDir
    private Path directory;

    @Test
    void theSameRecoveryGoesOnWithItsToken() throws IOException {
        RecoveryRecord interrupted = fresh(NOW, "restore a.db", "first");
        keep(interrupted.text());

        assertThat(of(fresh(NOW.plusSeconds(60), "restore a.db", "second"))).isEqualTo(interrupted);
    }

    @Test
    void anotherRecoveryBeginsAnew() throws IOException {
        keep(fresh(NOW, "restore a.db", "first").text());
        RecoveryRecord other = fresh(NOW, "restore b.db", "second");
        RecoveryRecord late = fresh(NOW.plus(Duration.ofDays(2)), "restore a.db", "third");

        assertThat(of(other)).isEqualTo(other);
        assertThat(of(late)).isEqualTo(late);
    }

    @Test
    void aRecordWithoutTheHighestRevisionIsContinued() throws IOException {
        keep(fresh(NOW, "restore a.db", "first").text().replaceFirst("16\npause patroni\n$", ""));

        assertThat(of(fresh(NOW, "restore a.db", "second")))
                .extracting(RecoveryRecord::token, RecoveryRecord::highest, RecoveryRecord::pauses)
                .containsExactly("first", 0L, false);
    }

    @Test
    void anAbortFindsTheDirectoriesAlthoughTheClusterFileWasEdited() throws IOException {
        FakeHost host = new FakeHost("etcd1");
        Node before = TestNode.on(
                host, NodeSettings.NONE.with(Setting.DATA_DIR, "/srv/my data").with(Setting.WAL_DIR, "/wal/etcd"));
        keep(fresh(NOW, "restore a.db", "first").of(List.of(before)).text());

        Node recorded =
                of(fresh(NOW, "restore a.db", "second")).asRecorded(TestNode.on(host, Path.of("/var/lib/etcd")));

        assertThat(recorded.stateDirectories()).containsExactly(Path.of("/srv/my data"), Path.of("/wal/etcd"));
    }

    @Test
    void keepsTheMemberThatStartsAlone() throws IOException {
        keep(fresh(NOW, "restore a.db", "first").withFirst(Optional.of("etcd2")).text());

        RecoveryRecord read = of(fresh(NOW, "restore a.db", "second"));

        assertThat(read.joins("etcd1")).isTrue();
        assertThat(read.joins("etcd2")).isFalse();
    }

    @Test
    void anIncompleteRecordIsIgnored() throws IOException {
        keep("1766026800\nrestore a.db\n");
        RecoveryRecord fresh = fresh(NOW, "restore a.db", "second");

        assertThat(of(fresh)).isEqualTo(fresh);
    }

    @Test
    void aDamagedRecordIsIgnored() throws IOException {
        keep("garbage\n".repeat(9));

        assertThat(RecoveryRecord.read(new ClusterDirectory(directory))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "mark, x/../y",
        "first, ../x",
        "etcd1, etcd1; version",
        "etcd2 etcd3, --yes",
        "5, -5",
        "16, -1",
        "pause patroni, etcd1 %2F %2Fwal",
        "pause patroni, etcd1 %2Fa%0Ab %2Fwal"
    })
    void aRecordThatNoCommandCouldHaveWrittenIsIgnored(String line, String other) throws IOException {
        keep(fresh(NOW, "restore a.db", "first").text().replace("\n" + line + "\n", "\n" + other + "\n"));

        assertThat(RecoveryRecord.read(new ClusterDirectory(directory))).isEmpty();
    }

    @Test
    void itsPathsAreUsedOnlyIfThisMachineConfirmsThem() {
        Node inFile = TestNode.on(new FakeHost("etcd1"), Path.of("/var/lib/etcd"));
        Node recorded = TestNode.on(new FakeHost("etcd1"), Path.of("/srv/other"));
        var own = new OwnRecovery(
                new ClusterDirectory(directory),
                fresh(NOW, "restore a.db", "first").of(List.of(recorded)));
        assertThat(own.snapshot()).isEmpty();

        own.keep(Optional.of(Path.of("/copy.db")), List.of(inFile));
        assertThat(own.snapshot()).hasValue(Path.of("/copy.db"));
        assertThatThrownBy(() -> own.confirmed(inFile)).hasMessageContaining("/srv/other");

        own.keep(Optional.empty(), List.of(recorded));
        assertThat(own.confirmed(inFile).dataDirectory()).isEqualTo(Path.of("/srv/other"));
    }

    private RecoveryRecord of(RecoveryRecord fresh) {
        return RecoveryRecord.of(new ClusterDirectory(directory), fresh);
    }

    private static RecoveryRecord fresh(Instant begun, String subject, String token) {
        return new RecoveryRecord(
                begun,
                subject,
                "mark",
                token,
                false,
                new RecoveryRequest(
                        Optional.of(Path.of("/a b\n+%.db")),
                        Optional.of("etcd1"),
                        Optional.empty(),
                        5,
                        Set.of("etcd3", "etcd2")),
                16,
                Map.of(),
                Optional.empty(),
                true);
    }

    private void keep(String text) throws IOException {
        Path file = new ClusterDirectory(directory).state(StateFile.RECOVERY).path();
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
