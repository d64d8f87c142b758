package dev.quorate.cluster.records;

import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.state.JournalFile;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.cluster.state.Stored;
import dev.quorate.session.health.SizeLog;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Records when a cluster got its present data: when it was created, adopted or recovered. From then on its revision only
 * rises. Revisions that were seen earlier say nothing, as a cluster that is built again from the same file has the same ID.
 *
 * @param revision that the cluster had at least at {@code time}
 * @param exact whether its leader has reported that revision, so that any lower one is a loss
 */
public record RevisionRecord(Path file, Instant time, long revision, boolean exact, Break broken) {

    /** A sign that a cluster does not have the data of this record, however high its revision is now. */
    public enum Break {
        NONE,
        /** It was seen with a lower revision in between. */
        FELL,
        /** The same, while the disk with its data was not mounted. */
        HIDDEN,
        OTHER_ID,
        LOWER_TERM
    }

    public RevisionRecord(Path file, Instant time, long revision) {
        this(file, time, revision, false, Break.NONE);
    }

    /** Whether a cluster that has the revision {@code now} has lost writes since. */
    public boolean isLostAt(long now) {
        return exact ? now < revision : isFarLess(now, revision);
    }

    /** Records that the cluster has new data now. */
    public static void write(ClusterDirectory clusterDirectory, long revision) {
        clusterDirectory.state(StateFile.REVISION).write(revision + "\n");
    }

    /** Records that the cluster got its data at {@code time}. */
    static void write(ClusterDirectory clusterDirectory, long revision, Instant time) {
        clusterDirectory.state(StateFile.REVISION).write(revision + "\n", time);
    }

    /** Empty if there is none, or if it is damaged. */
    public static Optional<RevisionRecord> of(ClusterDirectory clusterDirectory) {
        JournalFile file = clusterDirectory.state(StateFile.REVISION);
        return file.read(text -> Optional.of(Long.valueOf(text.strip()))) instanceof Stored.Present<Long> found
                ? Optional.of(new RevisionRecord(file.path(), found.written(), found.content()))
                : Optional.empty();
    }

    /** Whether most of the history is gone. A smaller loss may be that of a restore, which somebody has decided on. */
    public static boolean isFarLess(long revision, long earlier) {
        return revision < earlier - revision;
    }

    /** The highest revision that is known between this record and {@code end}, and its time. */
    public RevisionRecord highest(List<SizeLog.Entry> seen, Instant end) {
        // The times of entries are rounded down to seconds.
        return seen.stream()
                .filter(entry -> entry.time().plusSeconds(1).isAfter(time)
                        && entry.time().plusSeconds(1).isBefore(end))
                .filter(entry -> entry.revision() > revision)
                .max(Comparator.comparingLong(SizeLog.Entry::revision))
                .map(entry -> new RevisionRecord(file, entry.time(), entry.revision()))
                .orElse(this);
    }
}
