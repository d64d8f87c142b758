package dev.quorate.manual;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the output that a page shows with that of another run. Words with digits (times, IDs, sizes, addresses), units and the
 * roles of members are masked, and so is the wrapping of lines. Counts such as "2 of 3" are compared.
 */
final class OutputComparison {

    private static final Pattern COUNT = Pattern.compile("(?<!\\S)(\\d)(\\s+of\\s+)(\\d)(?!\\S)");
    private static final Pattern VARIABLE = Pattern.compile(
            "\\S*\\d\\S*|\\(?(ms|s|min|h|(second|minute|day)s?|B|[kMG]i?B|%|leader|follower|just|now|ago)\\p{Punct}*|[-+|]+");

    /** Lines that depend on how fast the machine is. */
    private static final Pattern INCIDENTAL =
            Pattern.compile("(?im)^(recently )?(re)?started\\b.*\\b(just now|ago)\\b.*\\n");

    /** Appears only if the last entries of a WAL were not yet in the database. */
    private static final Pattern REVISION_RANGE = Pattern.compile("\\s+at\\s+least(?=\\s+revision)");

    /** The kubelet starts a member that has no data again and again. */
    private static final Pattern PROCESS_WITHOUT_DATA = Pattern.compile("(?<=\\| no data)\\s+\\| (running|dead)");

    private OutputComparison() {}

    static String withoutIncidentalLines(String output) {
        return INCIDENTAL.matcher(output).replaceAll("");
    }

    /**
     * The lines of {@code shown} that were not printed, and the errors that were printed but are not shown. Other additional lines are
     * accepted, because a busy machine adds warnings.
     */
    static List<String> differences(String shown, String printed) {
        String printedWords = masked(normalized(printed));
        String shownWords = masked(normalized(shown));
        Stream<String> missing = normalized(shown).lines().filter(line -> !printedWords.contains(masked(line)));
        Stream<String> errors = normalized(printed)
                .lines()
                .filter(line -> line.startsWith("Error") && !shownWords.contains(masked(line)));
        return Stream.concat(missing, errors).toList();
    }

    /** Also spells the digits of a count, so that they are not masked. */
    private static String normalized(String text) {
        String stable = PROCESS_WITHOUT_DATA.matcher(text).replaceAll("");
        return COUNT.matcher(REVISION_RANGE.matcher(stable).replaceAll(""))
                .replaceAll(count -> spelled(count.group(1)) + "$2" + spelled(count.group(3)));
    }

    private static String spelled(String digit) {
        return List.of("zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine")
                .get(Integer.parseInt(digit));
    }

    private static String masked(String text) {
        return Stream.of(text.strip().split("\\s+"))
                .filter(word -> !word.isEmpty() && !VARIABLE.matcher(word).matches())
                .map(word -> word + " ")
                .collect(Collectors.joining("", " ", ""));
    }
}
