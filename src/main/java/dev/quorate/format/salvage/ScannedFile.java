package dev.quorate.format.salvage;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.PageScan;
import dev.quorate.format.bolt.Slice;
import dev.quorate.format.store.StoredKeys;
import dev.quorate.format.store.StoredMessage;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What one sequential pass finds on the pages of a database, whether they are in use or not. Values are not kept. */
public final class ScannedFile {
    /**
     * A gap in a leaf that spans more surviving keys than this is not taken for the work of a compaction. An etcd that was started
     * on a stale root writes such a leaf.
     */
    private static final int MOST_REMOVED = 20;

    private final FileChannel file;
    private final PageScan scan;
    private final Map<Long, Leaf> leaves = new HashMap<>();
    private final List<Long> directoryPages = new ArrayList<>();
    private final Map<Bytes, FoundChange> newest = new HashMap<>();
    private final Set<Bytes> unreadable = new HashSet<>();
    private final Set<Bytes> removed = new HashSet<>();

    /** The readable entries of a leaf of the bucket {@code key}, and whether it has no others. */
    record Leaf(List<FoundChange> changes, boolean whole) {}

    public ScannedFile(FileChannel file) throws IOException, DamagedException {
        this.file = file;
        this.scan = new PageScan(file);
        for (long id = 2; id < scan.pages(); id++) {
            Optional<PageScan.TreePage> page =
                    scan.page(id).filter(found -> !found.cells().isEmpty());
            if (page.isPresent()) {
                add(id, page.get());
            }
        }
        findRemoved();
    }

    private void add(long id, PageScan.TreePage page) {
        if (page.cells().getFirst().key().is(BucketDirectory.NAMES.getFirst())) {
            directoryPages.add(id);
        } else if (!page.branch()) {
            Leaf leaf = leaf(page);
            if (!leaf.changes().isEmpty()) {
                leaves.put(id, leaf);
            }
        }
    }

    Leaf leaf(PageScan.TreePage page) {
        List<FoundChange> changes = new ArrayList<>(page.cells().size());
        for (PageScan.Cell cell : page.cells()) {
            if (!cell.bucket() && FoundChange.isRevision(cell.key())) {
                change(page, cell).ifPresent(changes::add);
            }
        }
        changes.forEach(change -> newest.merge(
                change.key(), change, (one, other) -> FoundChange.IN_ORDER.compare(one, other) < 0 ? other : one));
        return new Leaf(changes, page.whole() && changes.size() == page.cells().size());
    }

    /** An entry repeats its revision, and has exactly the length of its fields. */
    private Optional<FoundChange> change(PageScan.TreePage page, PageScan.Cell cell) {
        StoredMessage stored;
        try {
            stored = StoredMessage.of(cell.value());
        } catch (DamagedException _) {
            nameIn(cell.value()).ifPresent(unreadable::add);
            return Optional.empty();
        }
        long revision = cell.key().number();
        int sub = (int) FoundChange.subOf(cell.key());
        Bytes key = shared(stored.bytes(1));
        if (StoredKeys.isDeletion(cell.key())) {
            return Optional.of(FoundChange.deletion(revision, sub, key))
                    .filter(_ -> stored.fields().equals(Set.of(1)));
        }
        if (!StoredKeys.isRevisionMarker(cell.value()) && !isPut(stored, revision)) {
            nameIn(cell.value()).ifPresent(unreadable::add);
            return Optional.empty();
        }
        Slice value = stored.all(5).isEmpty()
                ? new Slice(cell.value().page(), 0, 0)
                : stored.all(5).getLast();
        return Optional.of(new FoundChange(
                revision,
                sub,
                key,
                ValueLocation.of(file, page.position() + value.offset(), value),
                stored.number(2),
                stored.number(4),
                stored.number(6),
                scan.hasLostPage(page, value) ? Doubt.DAMAGED_VALUE : null));
    }

    private static boolean isPut(StoredMessage stored, long revision) {
        return stored.all(1).size() == 1
                && stored.number(3) == revision
                && stored.number(2) > 0
                && stored.number(4) > 0
                && stored.number(4) <= revision - stored.number(2) + 1
                && stored.fields().stream().allMatch(field -> field >= 1 && field <= 6);
    }

    /** The key at the start of an entry that cannot be parsed, if the next field begins where it should. */
    private static Optional<Bytes> nameIn(Slice entry) {
        int length = entry.length() > 2 && entry.at(0) == 0x0a ? entry.at(1) : 0;
        return length > 0 && length + 2 < entry.length() && entry.at(length + 2) == 0x10
                ? Optional.of(StoredMessage.bytes(new Slice(entry.page(), entry.offset() + 2, length)))
                : Optional.empty();
    }

    /** All versions of a key share one copy of its name. */
    private Bytes shared(Bytes key) {
        FoundChange known = newest.get(key);
        return known == null ? key : known.key();
    }

    /** etcd only appends entries. So if a leaf skips a revision, a compaction has removed it. */
    private void findRemoved() {
        long[] last = lastPuts().mapToLong(FoundChange::revision).sorted().toArray();
        var gaps = new RevisionRanges();
        for (Leaf leaf : leaves.values()) {
            for (int index = 1; leaf.whole() && index < leaf.changes().size(); index++) {
                long first = leaf.changes().get(index - 1).revision() + 1;
                long end = leaf.changes().get(index).revision();
                int spanned = countBefore(last, end) - countBefore(last, first);
                if (spanned > 0 && spanned <= MOST_REMOVED) {
                    gaps.add(first, end - 1);
                }
            }
        }
        lastPuts().filter(put -> gaps.overlaps(put.revision(), put.revision())).forEach(put -> removed.add(put.key()));
    }

    private static int countBefore(long[] sorted, long revision) {
        return Bisection.first(sorted.length, index -> sorted[index] >= revision);
    }

    /** Of each key, the newest entry on any page, unless that is a deletion. */
    Stream<FoundChange> lastPuts() {
        return newest.values().stream()
                .filter(change -> !change.isDeletion() && !change.key().isEmpty());
    }

    /** Whether a compaction has removed {@code change} and every later entry of its key that is in this file. */
    boolean isRemoved(FoundChange change) {
        FoundChange last = newest.get(change.key());
        return last != null && change.revision() <= last.revision() && removed.contains(change.key());
    }

    PageScan scan() {
        return scan;
    }

    /** By their page. */
    Map<Long, Leaf> leaves() {
        return leaves;
    }

    List<Long> directoryPages() {
        return directoryPages;
    }

    /** The keys of which a damaged entry is all that was found. */
    Stream<Bytes> namesOnly() {
        return unreadable.stream().filter(key -> !newest.containsKey(key));
    }
}
