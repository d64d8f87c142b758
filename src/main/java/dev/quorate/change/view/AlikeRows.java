package dev.quorate.change.view;

import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.PlanDetail;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Rows of one step that are the same for several targets, shown as one.
 *
 * @param named whether placeholders stand for each target's own name and addresses
 */
record AlikeRows(PlanRow first, Set<String> targets, boolean named) {

    /** The parts of a row that must be equal for rows to be grouped. */
    private record Key(String step, PlanRow.State state, String why, List<Change> changes) {}

    /** Groups equal rows, in the order of the first row of each group. */
    static List<AlikeRows> of(List<PlanRow> rows, OwnNames names) {
        return of(rows, names, PlanRow::why);
    }

    /** Like {@link #of(List, OwnNames)}, but compares only the given part of the reason. */
    static List<AlikeRows> of(List<PlanRow> rows, OwnNames names, Function<PlanRow, String> reason) {
        Map<Key, List<PlanRow>> alike = new LinkedHashMap<>();
        for (PlanRow row : rows) {
            Key key = new Key(row.step(), row.state(), reason.apply(row), template(row, names));
            alike.computeIfAbsent(key, _ -> new ArrayList<>()).add(row);
        }
        return alike.entrySet().stream()
                .map(group -> folded(group.getValue(), group.getKey().changes()))
                .toList();
    }

    /** For example, {@code Start etcd2 and etcd3 (not running).} */
    String sentence(PlanDetail detail) {
        String reason = first.shownReason();
        return action(detail) + (reason.isEmpty() ? "" : " (" + reason + ")") + ".";
    }

    /** The sentence without the reason and the period. */
    String action(PlanDetail detail) {
        return detail.describe(
                        first.step(), targets.size() == 1 ? Set.of(first.label().shownTarget()) : targets)
                + (first.isUncertain() ? ", if necessary" : "");
    }

    /** Merges rows into one. Lines that are the same in all rows are kept as they are. */
    private static AlikeRows folded(List<PlanRow> rows, List<Change> template) {
        PlanRow first = rows.getFirst();
        Set<String> targets = rows.stream().map(PlanRow::target).collect(Collectors.toCollection(LinkedHashSet::new));
        if (rows.stream().map(PlanRow::changes).distinct().count() == 1) {
            return new AlikeRows(first, targets, false);
        }
        boolean lineByLine = rows.stream().allMatch(row -> row.changes().size() == template.size());
        List<Change> changes = IntStream.range(0, template.size())
                .mapToObj(line ->
                        lineByLine && agree(rows, line) ? first.changes().get(line) : template.get(line))
                .toList();
        return new AlikeRows(first.with(changes), targets, true);
    }

    private static boolean agree(List<PlanRow> rows, int line) {
        return rows.stream().map(row -> row.changes().get(line)).distinct().count() == 1;
    }

    /**
     * The changes of a row, with placeholders for the target's own name and addresses. Lines that repeat for each other
     * member are merged into one. Lines that name several members, as {@code initial-cluster} does, are kept: they are
     * the same in all rows.
     */
    private static List<Change> template(PlanRow row, OwnNames names) {
        List<Change> lines = new ArrayList<>();
        Map<Change, Integer> forOthers = new LinkedHashMap<>();
        row.changes().forEach(line -> forOthers.merge(names.withoutOthers(row.target(), line), 1, Integer::sum));
        for (Change line : row.changes()) {
            Change others = names.withoutOthers(row.target(), line);
            boolean own = names.without(row.target(), line).equals(line);
            if (!others.equals(line) && own && forOthers.getOrDefault(others, 0) == names.others()) {
                if (!lines.contains(others)) {
                    lines.add(others);
                }
            } else {
                lines.add(others.equals(line) ? names.without(row.target(), line) : line);
            }
        }
        return lines;
    }
}
