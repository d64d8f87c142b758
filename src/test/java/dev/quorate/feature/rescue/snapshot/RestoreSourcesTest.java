package dev.quorate.feature.rescue.snapshot;

import static dev.quorate.change.backup.WrittenPlace.time;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.change.backup.ContinuousBackups;
import dev.quorate.change.backup.KnownPlaces;
import dev.quorate.change.backup.SnapshotLocations;
import dev.quorate.change.backup.WrittenPlace;
import dev.quorate.change.home.ClusterChoice;
import dev.quorate.change.home.ClusterHome;
import dev.quorate.change.journal.LastSnapshot;
import dev.quorate.change.snapshot.SnapshotFolder;
import dev.quorate.session.ContextStore;
import dev.quorate.session.QuorateHome;
import dev.quorate.session.SessionResolver;
import dev.quorate.session.Sessions;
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

    private ClusterHome cluster;
    private RestoreSources sources;
    private Path lastFile;

    /** The place has the revisions 1 to 20. */
    @BeforeEach
    void write() throws Exception {
        WrittenPlace written = new WrittenPlace(place);
        written.snapshot(1);
        written.changes(1, 1, 10, true);
        lastFile = written.changes(2, 10, 20, false);
        QuorateHome home = new QuorateHome(directory);
        cluster = new ClusterHome(home.cluster("prod"));
        new KnownPlaces(cluster.backups()).add(place.toString());
        new KnownPlaces(cluster.backups()).add(directory.resolve("absent").toString());
        Sessions sessions = new Sessions(new SessionResolver(Map.of(), new ContextStore(home)).forOneLine());
        SnapshotLocations locations = new SnapshotLocations(
                new SnapshotFolder(home, sessions, Clock.systemUTC()),
                new ClusterChoice(home, sessions),
                host -> {
                    throw new AssertionError(host);
                },
                remote -> {
                    throw new AssertionError(remote);
                });
        sources = new RestoreSources(new ContinuousBackups(home, sessions, locations));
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
