package dev.quorate.feature.rescue.snapshot.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.backup.destination.BackupDestination;
import dev.quorate.backup.destination.RestorePoint;
import dev.quorate.backup.snapshot.LocalStorage;
import dev.quorate.session.StateDirectory;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.EtcdServer;
import dev.quorate.testing.etcd.GeneratedHistory;
import dev.quorate.testing.etcd.Shell;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores points of generated histories with etcd's own tool, and compares them with what jetcd read at that time. */
class PointInTimeIT {

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {EtcdBinaries.V3_4, EtcdBinaries.V3_7})
    void restoresTheKeysAsTheyWere(String version) throws Exception {
        compare(version, 1, 2);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(
            strings = {EtcdBinaries.V3_4, EtcdBinaries.V3_5_OLD, EtcdBinaries.V3_5, EtcdBinaries.V3_6, EtcdBinaries.V3_7
            })
    void restoresTwentyRandomPointsOnEachRelease(String version) throws Exception {
        compare(version, version.hashCode(), 20);
    }

    private void compare(String version, long seed, int points) throws Exception {
        LocalStorage destination = new LocalStorage(directory.resolve("place"));
        Map<GeneratedHistory.State, Instant> states = generate(version, seed, points, destination);

        try (BackupDestination opened = new BackupDestination(destination, new StateDirectory(directory))) {
            assertThat(opened.verify().problems()).isEmpty();
            assertThat(opened.verify().spans()).hasSize(1);
            List<Callable<GeneratedHistory.State>> comparisons = new ArrayList<>();
            for (var state : states.entrySet()) {
                RestorePoint point = opened.atRevision(state.getKey().revision());
                assertThat(opened.at(state.getValue()).revision()).isEqualTo(point.revision());
                Path snapshot = opened.snapshot(point).file().path();
                comparisons.add(() -> {
                    compare(version, snapshot, state.getKey());
                    return state.getKey();
                });
            }
            try (ExecutorService members = Executors.newFixedThreadPool(4)) { // each mostly waits for its election
                for (var comparison : members.invokeAll(comparisons)) {
                    comparison.get();
                }
            }
        }
    }

    /** Returns each state with a time at which the backup agent had it. */
    private Map<GeneratedHistory.State, Instant> generate(
            String version, long seed, int points, LocalStorage destination) throws Exception {
        Map<GeneratedHistory.State, Instant> states = new LinkedHashMap<>();
        Random random = new Random(seed);
        try (EtcdCluster etcd = EtcdCluster.of(version).start();
                GeneratedHistory history = new GeneratedHistory(etcd, seed)) {
            etcd.awaitVersions();
            history.change(100);
            List<String> flags = Stream.concat(etcd.etcdctlFlags().stream(), Stream.of("--every=6s"))
                    .toList();
            try (RunningBackupAgent agent = new RunningBackupAgent(directory.resolve("home"), destination, flags)) {
                while (states.size() < points) {
                    history.change(20 + random.nextInt(80));
                    GeneratedHistory.State state = history.state();
                    agent.awaitRevision(state.revision());
                    states.put(state, Instant.now());
                    if (random.nextBoolean()) {
                        history.compact(state.revision() - random.nextInt(3));
                    }
                }
                history.change(10);
            }
        }
        return states;
    }

    private static void compare(String version, Path snapshot, GeneratedHistory.State expected) throws Exception {
        try (EtcdCluster etcd = EtcdCluster.of(version)
                        .before(cluster -> restore(version, snapshot, cluster))
                        .start();
                GeneratedHistory restored = new GeneratedHistory(etcd, 0)) {
            assertThat(restored.state()).isEqualTo(expected);
            for (long lease : expected.leases()) {
                assertThat(restored.grantedTtl(lease))
                        .as("60 if it ended before it was asked for")
                        .isIn(GeneratedHistory.TTL, 60L);
                restored.revoke(lease);
            }
            assertThat(restored.state().leases()).isEmpty();

            restored.change(20);
            restored.compact(restored.state().revision());
            assertThat(restored.put("after", "the restore")).isGreaterThan(expected.revision());
        }
    }

    static void restore(String version, Path snapshot, EtcdCluster cluster) {
        EtcdServer server = cluster.server(0);
        Path tool = version.equals(EtcdBinaries.V3_4) ? EtcdBinaries.etcdctl(version) : EtcdBinaries.etcdutl(version);
        Shell.run(
                cluster.directory(),
                List.of(
                        tool.toString(),
                        "snapshot",
                        "restore",
                        snapshot.toString(),
                        "--data-dir=" + server.dataDirectory(),
                        "--name=" + server.name(),
                        "--initial-cluster=" + server.name() + "=" + server.peerUrl(),
                        "--initial-advertise-peer-urls=" + server.peerUrl()));
    }
}
