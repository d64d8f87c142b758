package dev.quorate.feature.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.base.time.Polling;
import dev.quorate.cluster.data.KnownMembership;
import dev.quorate.cluster.data.OldData;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.format.datadir.HeldKeys;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.testing.FakeCluster;
import dev.quorate.testing.GuardTrial;
import dev.quorate.testing.TestData;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OldDataTest {
    private static final Path PARKED = Path.of("/var/lib/etcd.parked-20270101T000000Z");
    private static final List<Member> THREE = List.of(member(1), member(2), member(3));

    private final GuardTrial trial = new GuardTrial();
    private final FakeCluster members = new FakeCluster("http://e1", "http://e2")
            .member(1, "etcd1", "http://e1")
            .member(2, "etcd2", "http://e2")
            .answering("http://e1", 1, 1, 100)
            .answering("http://e2", 2, 1, 100);

    @TempDir
    private Path home;

    @ParameterizedTest
    @CsvSource({
        "used /var/lib/etcd.parked-20270101T000000Z/member/snap/db, it is in use",
        "file /var/lib/etcd.parked-20270101T000000Z/backup.db, cannot be compared",
        "file /var/lib/etcd.parked-20270101T000000Z/started-without-data/member/snap/db, cannot be compared",
        "other /var/lib/etcd.parked-20270101T000000Z/member/wal, cannot be compared",
        "file /var/lib/etcd.parked-20270101T000000Z/member/snap/db, its content is unknown"
    })
    void theDirectoryIsInspectedAgainBeforeItIsDeleted(String report, String reason) {
        StepState found = trial.after(
                DeleteOldData.class, this::step, () -> trial.machine().answeringBeginning("sh -c", report + "\n"));

        assertThat(found).isInstanceOf(StepState.Blocked.class).asString().contains(reason);
    }

    @Test
    void nothingIsDeletedAfterAMemberHasFailed() {
        StepState found = trial.after(DeleteOldData.class, this::step, () -> members.answering("http://e2", 2, 0, 100));

        assertThat(found).isInstanceOf(StepState.Blocked.class).asString().contains("not healthy", "recover prod");
    }

    @Test
    void nothingIsDeletedAfterARecoveryHasBegun() {
        StepState found = trial.after(
                DeleteOldData.class,
                this::step,
                () -> new ClusterDirectory(home).state(StateFile.RECOVERY).write("begun"));

        assertThat(found).isInstanceOf(StepState.Blocked.class).asString().contains("unfinished", "recover prod");
    }

    @Test
    void aRestoreOrAForcedClusterIsABreakEvenWithTheSameId() {
        DataDirectory old = TestData.of(7, 5, THREE); // at index 9 of term 2

        assertThat(OldDataProof.breakSince(old, List.of(member(1), member(2), member(4)), 50, status(7, 54, 2)))
                .isEmpty();
        assertThat(OldDataProof.breakSince(old, THREE, 50, status(8, 54, 2)))
                .as("other cluster")
                .isPresent();
        assertThat(OldDataProof.breakSince(old, THREE, 50, status(7, 53, 2)))
                .as("restored")
                .isPresent();
        assertThat(OldDataProof.breakSince(old, THREE, 50, status(7, 54, 1)))
                .as("earlier term")
                .isPresent();
        assertThat(OldDataProof.breakSince(old, List.of(member(1), member(4)), 50, status(7, 54, 3)))
                .as("forced")
                .isPresent();
    }

    @Test
    void laterChangesDifferFromAnotherHistory() {
        KeyValue kept = key("a", "1", 2, 2);
        KeyValue other = key("b", "1", 3, 5);
        var old = new HeldKeys(
                Stream.of(kept, other).collect(Collectors.toMap(HeldKeys::nameOf, HeldKeys.Version::of)), 0);

        assertThat(KeyComparison.of(old, 5, List.of(kept, other, key("c", "", 6, 6))))
                .isEqualTo(new KeyComparison(0, false, true));
        assertThat(KeyComparison.of(old, 5, List.of(kept, key("b", "2", 3, 6))))
                .isEqualTo(new KeyComparison(1, false, true));
        assertThat(KeyComparison.of(old, 5, List.of(kept, key("b", "0", 3, 3))).contradicted())
                .isTrue();
        assertThat(KeyComparison.of(old, 5, List.of(kept, key("b", "2", 3, 5))).contradicted())
                .isTrue();
        assertThat(KeyComparison.of(old, 5, List.of(kept, key("c", "1", 4, 9))).contradicted())
                .isTrue();
        assertThat(KeyComparison.of(old, 5, List.of(key("a", "1", 8, 8))).related())
                .isFalse();
    }

    private Step step() {
        trial.machine().withDirectory(PARKED, FileAccess.PRIVATE_DIRECTORY);
        var settings = new EtcdSettings(
                members.endpoints(),
                EtcdSettings.Tls.NONE,
                Optional.empty(),
                EtcdSettings.Timeouts.DEFAULT,
                EtcdSettings.KeepAlive.DEFAULT);
        var cluster = new RunningCluster(
                "prod", _ -> members, settings, new Polling(_ -> {}, Duration.ofSeconds(1), Duration.ofMillis(250)));
        var old = new OldData(trial.node(), PARKED, PARKED.resolve("member/wal"), List.of(PARKED));
        return new DeleteOldData(old, trial.node(), cluster, KnownMembership.of(2), new ClusterDirectory(home));
    }

    private static KeyValue key(String name, String value, long created, long modified) {
        return new KeyValue(Bytes.of(name), Bytes.of(value), created, modified, 1, 0);
    }

    private static EndpointStatus status(long cluster, long index, long term) {
        return new EndpointStatus(
                new ResponseHeader(cluster, 1, 50, term), "3.5.30", 1, 1, 1, index, term, index, false, List.of());
    }

    private static Member member(long id) {
        return new Member(id, "etcd" + id, List.of(), List.of(), false);
    }
}
