package dev.quorate.console.line;

import dev.quorate.kernel.output.filter.Comparison;
import dev.quorate.kernel.output.filter.TableFilter;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;

/** Reads the filters of a line: {@code | where COLUMN = VALUE}, {@code | sort COLUMN}, {@code | select A,B}. */
public final class FilterWords {

    static final String WHERE = "where";

    /**
     * {@code sort} and {@code head} are also commands of the system. Those take flags or nothing in a pipe, and ours a
     * column or a number.
     */
    private static final Pattern BEGIN =
            Pattern.compile("[ \\t]*(?:(?:where|select|count)(?=[\\s|>;]|$)|(?:sort|head)[ \\t]+(?=[^-\\s|<>;&#]))");

    /** How each filter is written, with what it does. */
    public enum Usage {
        WHERE("where", "<column> =|!=|<|<=|>|>=|~|!~ <value>", "shows only the matching rows"),
        SORT("sort", "<column> [desc]", "sorts the rows"),
        SELECT("select", "<column>[,<column>...]", "shows only these columns"),
        HEAD("head", "<number>", "shows only the first rows"),
        COUNT("count", "", "counts the rows");

        private final String word;
        private final String arguments;
        private final String description;

        Usage(String word, String arguments, String description) {
            this.word = word;
            this.arguments = arguments;
            this.description = description;
        }

        public String word() {
            return word;
        }

        public String description() {
            return description;
        }

        public static Usage of(Word name) {
            return Arrays.stream(values())
                    .filter(usage -> usage.word.equals(name.text()))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("not a filter: " + name.text()));
        }
    }

    private FilterWords() {}

    /** Whether a filter, and not a command of the system, follows the {@code |} before {@code position}. */
    static boolean begin(String source, int position) {
        return BEGIN.matcher(source).region(position, source.length()).lookingAt();
    }

    /** The arguments that may follow {@code words}, the beginning of a filter. */
    public static String missing(List<Word> words) {
        return Arrays.stream(Usage.of(words.getFirst()).arguments.split(" "))
                .skip(words.size() - 1L)
                .collect(Collectors.joining(" "));
    }

    static TableFilter bind(LinePart part) throws BindException {
        List<Word> words = part.words();
        Usage usage = Usage.of(words.getFirst());
        return switch (usage) {
            case WHERE -> where(words);
            case SORT -> sort(words);
            case SELECT -> select(words);
            case HEAD -> head(words);
            case COUNT -> {
                require(words, 1, 1, usage);
                yield new TableFilter.Count();
            }
        };
    }

    private static TableFilter where(List<Word> words) throws BindException {
        require(words, 4, 4, Usage.WHERE);
        Word symbol = words.get(2);
        Comparison comparison = Comparison.of(symbol.text())
                .orElseThrow(() -> new BindException(
                        symbol, "unknown comparison operator " + symbol.text(), "use one of " + Comparison.symbols()));
        try {
            return new TableFilter.Where(
                    words.get(1).text(), comparison.with(words.get(3).text()));
        } catch (PatternSyntaxException e) {
            throw new BindException(words.get(3), "invalid regular expression: " + e.getDescription(), null);
        }
    }

    private static TableFilter sort(List<Word> words) throws BindException {
        require(words, 2, 3, Usage.SORT);
        boolean descending = words.getLast().text().equals("desc");
        if (words.size() == 3 && !descending && !words.getLast().text().equals("asc")) {
            throw new BindException(words.getLast(), "the sort order must be asc or desc", null);
        }
        return new TableFilter.Sort(words.get(1).text(), words.size() == 3 && descending);
    }

    private static TableFilter select(List<Word> words) throws BindException {
        require(words, 2, Integer.MAX_VALUE, Usage.SELECT);
        String joined = String.join(",", words.stream().skip(1).map(Word::text).toList());
        List<String> columns = Arrays.stream(joined.split(","))
                .map(String::strip)
                .filter(column -> !column.isEmpty())
                .toList();
        if (columns.isEmpty()) {
            throw new BindException(words.get(1), "| select requires at least one column", null);
        }
        return new TableFilter.Select(columns);
    }

    private static TableFilter head(List<Word> words) throws BindException {
        require(words, 2, 2, Usage.HEAD);
        if (!words.get(1).text().matches("\\d{1,9}")) {
            throw new BindException(
                    words.get(1), "invalid number of rows: " + words.get(1).text(), null);
        }
        return new TableFilter.Head(Integer.parseInt(words.get(1).text()));
    }

    private static void require(List<Word> words, int min, int max, Usage usage) throws BindException {
        String hint = "usage: " + (usage.word + " " + usage.arguments).strip();
        if (words.size() < min) {
            throw new BindException(words.getLast(), "| " + usage.word + " is incomplete", hint);
        }
        if (words.size() > max) {
            Word surplus = words.get(max);
            throw new BindException(
                    surplus,
                    "unexpected \"" + surplus.text() + "\" after | " + usage.word,
                    hint + "; put a value that contains spaces in quotes");
        }
    }
}
