package dev.quorate.feature.data.kv;

import dev.quorate.base.failure.Excerpt;
import dev.quorate.cluster.files.TextDifference;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The lines that an edit has removed and added. */
final class ValueDifference {

    /** The comparison takes time and memory by the square of this. */
    private static final int MAX_COMPARED = 1_000;

    private static final int MAX_SHOWN = 40;
    private static final int MAX_LINE_LENGTH = 200;

    private ValueDifference() {}

    static List<String> of(String before, String after) {
        List<String> old = before.lines().toList();
        List<String> fresh = after.lines().toList();
        int shorter = Math.min(old.size(), fresh.size());
        int start = 0;
        while (start < shorter && old.get(start).equals(fresh.get(start))) {
            start++;
        }
        int end = 0;
        while (end < shorter - start && old.get(old.size() - 1 - end).equals(fresh.get(fresh.size() - 1 - end))) {
            end++;
        }
        List<String> removed = old.subList(start, old.size() - end);
        List<String> added = fresh.subList(start, fresh.size() - end);
        if (Math.max(removed.size(), added.size()) > MAX_COMPARED) {
            return List.of("the changes are between line %d and line %d".formatted(start + 1, fresh.size() - end));
        }
        List<String> lines = TextDifference.of(joined(removed), joined(added)).stream()
                .map(change -> Excerpt.of(change.text(), MAX_LINE_LENGTH))
                .toList();
        return lines.size() <= MAX_SHOWN
                ? lines
                : Stream.concat(
                                lines.stream().limit(MAX_SHOWN),
                                Stream.of("and " + (lines.size() - MAX_SHOWN) + " more changed lines"))
                        .toList();
    }

    private static String joined(List<String> lines) {
        return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
    }
}
