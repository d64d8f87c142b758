package dev.quorate.backup.history;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.Keys;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.adapter.etcd.Watches;
import dev.quorate.backup.destination.BackupDestination;
import dev.quorate.backup.destination.ContinuousBackups;
import dev.quorate.backup.destination.RestorePoint;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.time.PointInTime;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.output.Quoting;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Finds the keys that the cluster in use had at a time: in its own history if that still has them, else in its continuous backup. */
public record ClusterPast(ContinuousBackups backups, SeenRevisions seen, Clock clock) {

    public static final Flag<Optional<PointInTime>> AT = Flag.optional(
            "at", ValueTypes.TIME, "a time to use instead of --rev: 10:42, '2026-03-01 10:42 UTC' or '20m ago'");

    /**
     * @param range the keys that will be read; the user needs no permission for others
     * @param notes are told which revision is used, and how exact that is
     * @throws OperatorException if the state of these keys at that time is not known, or nothing has it any more
     */
    public PastKeys at(PointInTime typed, EtcdClient client, KeyRange range, Consumer<String> notes)
            throws InterruptedException {
        return new Search(typed.instant(clock), client, range, notes).find();
    }

    /** Finds keys of the past in a snapshot or a place that the operator names. */
    public SnapshotChoice inSnapshots() {
        return new SnapshotChoice(backups, seen, clock);
    }

    private final class Search {

        private final Instant time;
        private final Keys keys;
        private final Watches watches;
        private final RangeRequest probe;
        private final Consumer<String> notes;
        private final ResponseHeader now;

        /** The last that backups saw before the time, if they missed the time itself. */
        private final List<RevisionBounds> earlier = new ArrayList<>();

        Search(Instant time, EtcdClient client, KeyRange range, Consumer<String> notes) {
            this.time = time;
            this.keys = client.keys();
            this.watches = client.watches();
            this.probe = RangeRequest.of(range).withCountOnly(true);
            this.notes = notes;
            this.now = keys.range(probe).header();
        }

        PastKeys find() throws InterruptedException {
            List<String> destinations = backups.known().all();
            for (String word : destinations) {
                Optional<PastKeys> found = fromBackup(word);
                if (found.isPresent()) {
                    return found.get();
                }
            }
            RevisionEstimate estimate =
                    seen.at(time, now.clusterId(), earlier, RevisionBounds.newest(clock.instant(), now.revision()));
            if (isInHistory(estimate.revision())) {
                new UndatedChanges(watches, probe.range(), estimate).requireNone();
                notes.accept(estimate.text());
                return PastKeys.inCluster(keys, estimate.revision());
            }
            String destination = destinations.stream()
                    .findFirst()
                    .or(() -> seen.snapshots().directory().map(Object::toString))
                    .orElse("DIRECTORY");
            throw OperatorException.of(
                    ExitCode.MISSING,
                    "etcd no longer has revision %d because it has been compacted".formatted(estimate.revision()),
                    ("use snapshot get or snapshot put-back to read from a backup; to list the keys in the"
                                    + " backup: snapshot ls %s --at %s")
                            .formatted(Quoting.of(destination), time));
        }

        /** A backup that cannot be used does not keep the operator from the cluster's own history. */
        private Optional<PastKeys> fromBackup(String word) throws InterruptedException {
            try {
                return fromDestination(backups.open(word));
            } catch (OperatorException e) {
                notes.accept("warning: cannot use the continuous backup: "
                        + e.failure().what());
                return Optional.empty();
            }
        }

        private Optional<PastKeys> fromDestination(BackupDestination destination) throws InterruptedException {
            boolean inUse = false;
            try {
                RestorePoint point = destination.at(time);
                boolean sameHistory = point.clusterId() == now.clusterId()
                        && point.revision() <= now.revision()
                        && destination
                                .newest()
                                .filter(series -> series.id().equals(point.series()))
                                .isPresent();
                if (sameHistory && point.moment().isBefore(time)) {
                    earlier.add(RevisionBounds.newest(point.moment(), point.revision()));
                    return Optional.empty();
                }
                if (sameHistory && isInHistory(point.revision())) {
                    SnapshotPast.tell(destination, point, notes);
                    return Optional.of(PastKeys.inCluster(keys, point.revision()));
                }
                PastKeys rebuilt = SnapshotPast.of(destination, point.requireCertain(), notes);
                inUse = true;
                return Optional.of(rebuilt);
            } finally {
                if (!inUse) {
                    destination.close();
                }
            }
        }

        private boolean isInHistory(long revision) {
            try {
                keys.range(probe.withRevision(revision));
                return true;
            } catch (OperatorException e) {
                if (e.failure().refusal() != Refusal.COMPACTED) {
                    throw e;
                }
                return false;
            }
        }
    }
}
