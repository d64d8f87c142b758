package dev.quorate.feature.rescue.snapshot;

import static dev.quorate.backup.destination.WrittenDestination.time;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.backup.destination.ContinuousBackups;
import dev.quorate.backup.destination.KnownDestinations;
import dev.quorate.backup.destination.SnapshotLocations;
import dev.quorate.backup.destination.WrittenDestination;
import dev.quorate.backup.snapshot.LastSnapshot;
import dev.quorate.backup.snapshot.SnapshotDirectory;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.session.ContextStore;
import dev.quorate.session.SessionResolver;
import dev.quorate.session.Sessions;
import dev.quorate.session.StateDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestoreSourcesTest {

    @TempDir
    Path place;

    @TempDir
    Path directory;

    private ClusterDirectory cluster;
    private RestoreSources sources;
    private Path lastFile;

    /** The place has the revisions 1 to 20. */
    @BeforeEach
    void write() throws Exception {
        WrittenDestination written = new WrittenDestination(place);
        written.snapshot(1);
        written.changes(1, 1, 10, true);
        lastFile = written.changes(2, 10, 20, false);
        StateDirectory stateDirectory = new StateDirectory(directory);
        cluster = new ClusterDirectory(stateDirectory.cluster("prod"));
        KnownDestinations.of(cluster).add(place.toString());
        KnownDestinations.of(cluster).add(directory.resolve("absent").toString());
        Sessions sessions = new Sessions(new SessionResolver(Map.of(), new ContextStore(stateDirectory)).forOneLine());
        SnapshotLocations locations = new SnapshotLocations(
                new SnapshotDirectory(stateDirectory, sessions, Clock.systemUTC()),
                new ClusterChoice(stateDirectory, sessions),
                host -> {
                    throw new AssertionError(host);
                },
                remote -> {
                    throw new AssertionError(remote);
                });
        sources = new RestoreSources(new ContinuousBackups(stateDirectory, sessions, locations));
    }

    @Test
    void choosesTheNewestData() {
        assertThat(best(snapshot(15, 15)).point()).contains(place.toString());
        assertThat(best(snapshot(21, 21))).isEqualTo(snapshot(21, 21));
    }

    @Test
    void passesOverABackupOfAClusterThatHadLostMostOfItsData() {
        assertThat(best(snapshot(0, 5000))).isEqualTo(snapshot(0, 5000));
    }

    @Test
    void namesTheRevisionIfTheEndOfTheBackupIsMissing() throws IOException {
        Files.delete(lastFile);

        assertThat(best(snapshot(2, 2)).point()).contains(place + " --rev 10");
    }

    private LastSnapshot best(LastSnapshot snapshot) {
        return sources.best(cluster, Optional.of(snapshot)).orElseThrow();
    }

    private static LastSnapshot snapshot(int minute, long revision) {
        return new LastSnapshot(Path.of("a.db"), time(minute), revision);
    }
}
