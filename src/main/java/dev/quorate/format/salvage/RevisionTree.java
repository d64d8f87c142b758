package dev.quorate.format.salvage;

import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.PageScan;
import dev.quorate.format.bolt.Slice;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The leaves that the tree of keys below one {@link BucketDirectory} vouches for, and the revisions for which it does not. */
final class RevisionTree {
    private static final int MAX_DEPTH = 16;

    private final ScannedFile file;
    private final long compacted;
    private final long horizon;
    private final List<ScannedFile.Leaf> leaves = new ArrayList<>();
    private final RevisionRanges holes = new RevisionRanges();
    private final Set<Long> seen = new HashSet<>();
    private @Nullable FoundChange last;

    /** Where the hole begins that the walk is in; 0 outside of one. */
    private long holeStart;

    private long highestSeparator;

    private RevisionTree(ScannedFile file, long compacted, long horizon) {
        this.file = file;
        this.compacted = compacted;
        this.horizon = horizon;
    }

    /** For a file without any directory. */
    static RevisionTree none(ScannedFile file) {
        var tree = new RevisionTree(file, 0, 1);
        tree.end();
        return tree;
    }

    static RevisionTree below(BucketDirectory directory, ScannedFile file) throws IOException, DamagedException {
        var tree = new RevisionTree(file, directory.compacted(), directory.horizon());
        if (directory.keys().isPresent()) {
            BucketDirectory.PlacedCell entry = directory.keys().get();
            long root = PageScan.root(entry.cell());
            if (root == 0) {
                PageScan.inline(entry.page(), entry.cell()).ifPresent(page -> tree.leaf(file.leaf(page), null, null));
            } else {
                tree.visit(root, null, null, 0);
            }
        }
        tree.end();
        return tree;
    }

    /** The separators {@code low} and {@code high} are null at the edges of the tree. */
    private void visit(long id, @Nullable Slice low, @Nullable Slice high, int depth)
            throws IOException, DamagedException {
        ScannedFile.Leaf leaf = file.leaves().get(id);
        if (leaf != null) {
            leaf(leaf, low, high);
            return;
        }
        List<PageScan.Cell> children = depth > MAX_DEPTH || !seen.add(id)
                ? List.of()
                : file.scan()
                        .page(id)
                        .filter(page -> page.branch() && page.whole())
                        .map(PageScan.TreePage::cells)
                        .filter(cells -> cells.stream().allMatch(cell -> FoundChange.isRevision(cell.key())))
                        .orElse(List.of());
        if (children.isEmpty() || (low != null && !children.getFirst().key().equals(low))) {
            hole(low);
            return;
        }
        for (int index = 0; index < children.size(); index++) {
            Slice next = index + 1 < children.size() ? children.get(index + 1).key() : high;
            visit(children.get(index).child(), children.get(index).key(), next, depth + 1);
        }
    }

    /** bbolt keeps each separator equal to the first key below it. */
    private void leaf(ScannedFile.Leaf leaf, @Nullable Slice low, @Nullable Slice high) {
        List<FoundChange> changes = leaf.changes();
        if (!leaf.whole()
                || changes.isEmpty()
                || (low != null && compare(changes.getFirst(), low) != 0)
                || (high != null && compare(changes.getLast(), high) >= 0)
                || (last != null && FoundChange.IN_ORDER.compare(last, changes.getFirst()) >= 0)) {
            hole(low);
            return;
        }
        FoundChange first = changes.getFirst();
        if (holeStart != 0 || (last == null && hasKeysBefore(first.revision()))) {
            holes.add(Math.max(2, holeStart), first.revision() - (first.sub() == 0 ? 1 : 0));
            holeStart = 0;
        }
        changes.forEach(this::follow);
        leaves.add(leaf);
    }

    /** A stale page in place of the root looks like a small tree that is whole. */
    private boolean hasKeysBefore(long revision) {
        return file.lastPuts().anyMatch(put -> put.revision() < revision && !file.isRemoved(put));
    }

    /** After the last compaction, no revision and no entry within one is skipped. */
    private void follow(FoundChange change) {
        long before = last == null ? 1 : last.revision();
        int expected = last != null && before == change.revision() ? last.sub() + 1 : 0;
        long end = change.revision() - (change.sub() == expected ? 1 : 0);
        if (end > horizon && (end > before || change.sub() != expected)) {
            holes.add(Math.min(end, before + 1), end);
        }
        last = change;
    }

    private static int compare(FoundChange change, Slice separator) {
        int order = Long.compare(change.revision(), separator.number());
        return order != 0 ? order : Long.compare(change.sub(), FoundChange.subOf(separator));
    }

    /** A hole can split a transaction. A separator only shows whether it does, by either of its numbers, because it may be damaged itself. */
    private void hole(@Nullable Slice low) {
        highestSeparator = Math.max(highestSeparator, low == null ? 0 : low.number());
        if (holeStart == 0) {
            boolean splits =
                    last != null && (low == null || low.number() <= last.revision() || FoundChange.subOf(low) > 0);
            holeStart = lastRevision() + (splits ? 0 : 1);
        }
    }

    /** Nothing in a database says where its tree should end. */
    private void end() {
        holes.add(holeStart != 0 ? holeStart : lastRevision() + 1, RevisionRanges.OPEN);
    }

    long lastRevision() {
        return last == null ? 1 : last.revision();
    }

    /** The highest revision that it mentions, even in a hole. */
    long highestRevision() {
        return Math.max(Math.max(lastRevision(), horizon), highestSeparator);
    }

    /** Whether its last leaf was found. */
    boolean hasItsEnd() {
        return last != null && holeStart == 0;
    }

    /** The newest first. */
    List<FoundChange> lastPuts(int limit) {
        return leaves.reversed().stream()
                .flatMap(leaf -> leaf.changes().reversed().stream())
                .filter(change -> !change.isDeletion() && !change.key().isEmpty())
                .limit(limit)
                .toList();
    }

    Stream<FoundChange> changes() {
        return leaves.stream().flatMap(leaf -> leaf.changes().stream());
    }

    /** The number of revisions that it vouches for. Its entries are no measure: a tree from before a compaction has more, and more holes. */
    long coverage() {
        return lastRevision()
                - holes.within(2, lastRevision()).stream()
                        .mapToLong(hole -> hole.last() - hole.first() + 1)
                        .sum();
    }

    RevisionRanges holes() {
        return holes;
    }

    long compacted() {
        return compacted;
    }

    long horizon() {
        return horizon;
    }
}
