package dev.quorate.backup.destination;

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
        this.reached = base.revision();
        this.seen = base.saved();
    }

    /**
     * Fetches the files and checks them.
     *
     * @throws OperatorException if one that is needed is damaged or missing
     */
    static ChangeChain of(SeriesReader reader, SnapshotName base, long wanted) throws InterruptedException {
        ChangeChain chain = new ChangeChain(reader, base, wanted);
        Optional<String> problem = chain.problem();
        if (problem.isPresent()) {
            if (chain.first >= 0) {
                chain.read(_ -> {});
            }
            throw RestorePoint.brokenAfter(problem.get(), chain.reached, chain.seen);
        }
        return chain;
    }

    /** Passes the revisions to {@code action}. Returns false if one of them is missing or damaged. */
    static boolean replay(SeriesReader reader, SnapshotName base, long wanted, Consumer<SavedRevision> action)
            throws InterruptedException {
        ChangeChain chain = new ChangeChain(reader, base, wanted);
        if (chain.problem().isPresent()) {
            return false;
        }
        for (StoredChangeFile file : chain.files()) {
            reader.destination().readFetched(file, Optional.of(batch -> chain.takeRevisions(batch, action)));
        }
        return chain.reached == wanted;
    }

    private Optional<String> problem() throws InterruptedException {
        if (base.revision() >= wanted) {
            return Optional.empty();
        }
        if (first < 0) {
            int number = reader.series().files().isEmpty()
                    ? 1
                    : reader.series().name(0).number() - 1;
            return Optional.of(reader.missing(number));
        }
        reader.destination().fetch(files());
        for (int index = first; index <= last; index++) {
            ChangeFileSummary read = reader.read(index, Optional.empty());
            long end = Math.max(base.revision(), reader.lastRevision(index, read));
            if (end < wanted
                    && (index == last || reader.series().name(index + 1).after() > end)) {
                return Optional.of(reader.problemAfter(index, read)
                        .orElse(reader.missing(reader.series().name(index).number() + 1)));
            }
        }
        return Optional.empty();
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
            throw RestorePoint.brokenAfter(
                    "revision " + (reached + 1) + " is missing from " + reader.location(""), reached, seen);
        }
    }

    private void read(Consumer<SavedRevision> action) {
        reached = base.revision();
        leases.clear();
        for (StoredChangeFile file : files()) {
            reader.destination().readFetched(file, Optional.of(batch -> take(batch, action)));
        }
    }

    private void take(ChangeBatch batch, Consumer<SavedRevision> action) {
        if (reached < wanted) {
            leases.putAll(batch.leases());
        } else {
            batch.leases().forEach(leases::putIfAbsent);
        }
        takeRevisions(batch, action);
    }

    private void takeRevisions(ChangeBatch batch, Consumer<SavedRevision> action) {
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
