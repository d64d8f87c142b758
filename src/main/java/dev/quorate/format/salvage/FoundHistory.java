package dev.quorate.format.salvage;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The entries of a tree in order, with its holes filled from the other pages of its file and from other files. */
final class FoundHistory {
    private final List<FoundChange> changes = new ArrayList<>();

    /** @param files the one with {@code tree} first */
    FoundHistory(RevisionTree tree, List<ScannedFile> files) {
        List<FoundChange> all = tree.changes().collect(Collectors.toCollection(ArrayList::new));
        for (ScannedFile file : files) {
            new TreeMap<>(file.leaves())
                    .values().stream()
                            .sorted(Comparator.comparing(leaf -> !leaf.whole())) // a torn page can have torn values too
                            .flatMap(leaf -> leaf.changes().stream())
                            .filter(change -> tree.holes().overlaps(change.revision(), change.revision()))
                            .filter(change -> change.revision() > tree.horizon()
                                    || files.stream().noneMatch(each -> each.isRemoved(change)))
                            .sorted(Comparator.comparing(change -> change.doubt() != null))
                            .forEach(
                                    change -> all.add(change.doubt() == null ? change.with(Doubt.STALE_PAGE) : change));
        }
        all.sort(FoundChange.IN_ORDER); // stable, so the first copy of an entry is the best
        for (FoundChange change : all) {
            if (changes.isEmpty() || FoundChange.IN_ORDER.compare(changes.getLast(), change) != 0) {
                changes.add(change);
            }
        }
    }

    List<FoundChange> all() {
        return changes;
    }

    /** Both bounds are inclusive. */
    List<FoundChange> between(long first, long last) {
        int start = Bisection.first(changes.size(), index -> changes.get(index).revision() >= first);
        int end = Bisection.first(changes.size(), index -> changes.get(index).revision() > last);
        return changes.subList(start, Math.max(start, end));
    }

    long lastRevision() {
        return changes.isEmpty() ? 1 : changes.getLast().revision();
    }
}
