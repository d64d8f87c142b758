package dev.quorate.change.backup;

import dev.quorate.format.changes.ChangeBatch;
import dev.quorate.format.changes.ChangeFileSummary;
import dev.quorate.format.changes.RebuiltSnapshot;
import dev.quorate.format.changes.SavedRevision;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The revisions from a snapshot up to a later one, each exactly once. */
final class ChangeChain implements RebuiltSnapshot.Changes {

    private final SeriesReader reader;
    private final SnapshotName base;
    private final long wanted;
    private final int first;
    private final int last;
    private final Map<Long, Long> leases = new HashMap<>();
    private long reached;
    private Instant seen;

    private ChangeChain(SeriesReader reader, SnapshotName base, long wanted) {
        this.reader = reader;
        this.base = base;
        this.wanted = wanted;
        this.first = reader.series().last(file -> file.after() <= base.revision());
        this.last = reader.series().last(file -> file.after() < wanted);
        this.seen = base.saved();
    }

    /**
     * Fetches the files and checks them.
     *
     * @throws OperatorException if one that is needed is damaged or missing
     */
    static ChangeChain of(SeriesReader reader, SnapshotName base, long wanted) throws InterruptedException {
        ChangeChain chain = new ChangeChain(reader, base, wanted);
        if (base.revision() < wanted) {
            chain.check();
        }
        return chain;
    }

    private void check() throws InterruptedException {
        if (first < 0) {
            int number = reader.series().files().isEmpty()
                    ? 1
                    : reader.series().name(0).number() - 1;
            throw RestorePoint.brokenAfter(reader.missing(number), base.revision(), base.saved());
        }
        reader.place().fetch(files());
        for (int index = first; index <= last; index++) {
            ChangeFileSummary read = reader.read(index, Optional.empty());
            long end = Math.max(base.revision(), reader.lastRevision(index, read));
            if (end < wanted
                    && (index == last || reader.series().name(index + 1).after() > end)) {
                String problem = reader.problemAfter(index, read)
                        .orElse(reader.missing(reader.series().name(index).number() + 1));
                read(_ -> {});
                throw RestorePoint.brokenAfter(problem, reached, seen);
            }
        }
    }

    /** With the file after the last one: the TTL of a lease is saved a moment after its first key. */
    private List<StoredChangeFile> files() {
        List<StoredChangeFile> all = reader.series().files();
        return base.revision() < wanted ? all.subList(first, Math.min(last + 2, all.size())) : List.of();
    }

    @Override
    public void forEach(Consumer<SavedRevision> action) {
        read(action);
        if (reached != wanted) {
            throw RestorePoint.brokenAfter(reader.location("") + " lacks revision " + (reached + 1), reached, seen);
        }
    }

    private void read(Consumer<SavedRevision> action) {
        reached = base.revision();
        leases.clear();
        for (StoredChangeFile file : files()) {
            reader.place().readFetched(file, Optional.of(batch -> take(batch, action)));
        }
    }

    private void take(ChangeBatch batch, Consumer<SavedRevision> action) {
        if (reached < wanted) {
            leases.putAll(batch.leases());
        } else {
            batch.leases().forEach(leases::putIfAbsent);
        }
        for (SavedRevision saved : batch.revisions()) {
            if (saved.revision() == reached + 1 && reached < wanted) {
                action.accept(saved);
                reached++;
                seen = saved.seen();
            }
        }
    }

    @Override
    public Optional<Long> ttl(long lease) {
        return Optional.ofNullable(leases.get(lease));
    }
}
