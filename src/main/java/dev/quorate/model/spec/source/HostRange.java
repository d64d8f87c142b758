package dev.quorate.model.spec.source;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Ansible's host ranges: {@code node-[1:3]}, {@code node-[01:12:2]}, {@code node-[a:c]}. */
final class HostRange {

    private static final Pattern RANGE =
            Pattern.compile("\\[(?:(\\d{0,6}):(\\d{1,6})|([a-zA-Z]):([a-zA-Z]))(?::(\\d{1,4}))?]");
    private static final int MAX_COUNT = 1000;
    private static final int MAX_LENGTH = 300;

    private HostRange() {}

    /** The names that {@code text} expands to; empty if there are too many. */
    static Optional<List<String>> expand(String text) {
        List<String> names = List.of("");
        int copied = 0;
        Matcher range = RANGE.matcher(text);
        while (range.find()) {
            List<String> values = values(range);
            if (names.size() * values.size() > MAX_COUNT || text.length() > MAX_LENGTH) {
                return Optional.empty();
            }
            String before = text.substring(copied, range.start());
            names = names.stream()
                    .flatMap(name -> values.stream().map(value -> name + before + value))
                    .toList();
            copied = range.end();
        }
        String rest = text.substring(copied);
        return Optional.of(names.stream().map(name -> name + rest).toList());
    }

    private static List<String> values(Matcher range) {
        int step = range.group(5) == null ? 1 : Math.max(1, Integer.parseInt(range.group(5)));
        List<String> values = new ArrayList<>();
        if (range.group(1) == null) {
            for (char letter = range.group(3).charAt(0);
                    letter <= range.group(4).charAt(0);
                    letter += (char) step) {
                values.add(String.valueOf(letter));
            }
            return values;
        }
        int width = range.group(1).startsWith("0") ? range.group(1).length() : 1;
        int last = Integer.parseInt(range.group(2));
        for (int number = Integer.parseInt("0" + range.group(1));
                number <= last && values.size() <= MAX_COUNT;
                number += step) {
            String digits = String.valueOf(number);
            values.add("0".repeat(Math.max(0, width - digits.length())) + digits);
        }
        return values;
    }
}
