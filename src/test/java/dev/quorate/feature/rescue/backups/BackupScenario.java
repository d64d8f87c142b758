package dev.quorate.feature.rescue.backups;

import dev.quorate.testing.etcd.EtcdBinaries;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/**
 * A continuous backup and what happens to it.
 *
 * @param layer what rclone does to the files on their way to S3
 * @param raisedBy how far a restore has raised the cluster's revision before the backup begins; 0 for a new cluster
 * @param every the agent's {@code --every}
 * @param keep the agent's {@code --keep}
 */
public record BackupScenario(
        String version,
        boolean s3,
        Layer layer,
        long raisedBy,
        Duration every,
        int keep,
        boolean compress,
        List<Event> events) {

    private static final List<String> VERSIONS =
            List.of(EtcdBinaries.V3_4, EtcdBinaries.V3_5, EtcdBinaries.V3_6, EtcdBinaries.V3_7);

    /** A remote of rclone in front of the bucket. */
    enum Layer {
        NONE,
        CRYPT,
        COMPRESS
    }

    /** One thing that happens. A fault lasts until {@link #FAULTS_END}, or until another fault of the same part replaces it. */
    enum Event {
        HUGE_DELETE,
        COMPACTION,
        USER_CHANGE,
        RESTORE_BY_QUORATE,
        RESTORE_BY_ETCDUTL,
        RESTORE_RAISED,
        SECOND_CLUSTER,
        CLOCK_BACK,
        CLOCK_AHEAD,
        AGENT_STOPPED,
        AGENT_KILLED,
        SLOW,
        FULL,
        ABSENT,
        APPEND_ONLY,
        FAULTS_END
    }

    static BackupScenario of(long seed) {
        var random = new Random(new SplittableRandom(seed).nextLong());
        boolean s3 = random.nextInt(5) == 0;
        List<Event> choices = new ArrayList<>(List.of(Event.values()));
        choices.remove(Event.RESTORE_RAISED); // It replaces some of the restores by etcdutl below.
        choices.addAll(List.of(Event.FAULTS_END, Event.FAULTS_END, Event.COMPACTION, Event.RESTORE_BY_ETCDUTL));
        if (s3) {
            choices.addAll(List.of(Event.SLOW, Event.FULL, Event.APPEND_ONLY));
        } else {
            choices.remove(Event.SLOW); // There is no way to slow a local file system down.
        }
        List<Event> events = new ArrayList<>();
        for (int left = 4 + random.nextInt(s3 ? 2 : 4); left > 0; left--) {
            events.add(choices.get(random.nextInt(choices.size())));
            choices.removeIf(event -> event == Event.HUGE_DELETE && events.contains(event));
        }
        String version = VERSIONS.get(random.nextInt(VERSIONS.size()));
        boolean hourly = random.nextInt(4) == 0;
        int keep = hourly ? 1 : List.of(2, 3, 100).get(random.nextInt(3));
        boolean compress = random.nextInt(4) == 0;
        long raisedBy = random.nextBoolean()
                ? List.of(1_000L, 1_000_000_000L, 5_000_000_000L).get(random.nextInt(3))
                : 0;
        Layer layer = s3
                ? List.of(Layer.NONE, Layer.CRYPT, Layer.CRYPT, Layer.COMPRESS).get(random.nextInt(4))
                : Layer.NONE;
        events.replaceAll(
                event -> event == Event.RESTORE_BY_ETCDUTL && random.nextInt(3) == 0 ? Event.RESTORE_RAISED : event);
        return new BackupScenario(
                version,
                s3,
                layer,
                raisedBy,
                hourly ? Duration.ofHours(1) : Duration.ofSeconds(s3 ? 12 : 3),
                keep,
                compress,
                List.copyOf(events));
    }

    /** The time of which every moment must be restorable. */
    Duration span() {
        return every.multipliedBy(keep);
    }

    /** A directory that is full or append-only is on a file system of its own. */
    boolean needsRoot() {
        return !s3 && (events.contains(Event.FULL) || events.contains(Event.APPEND_ONLY));
    }
}
