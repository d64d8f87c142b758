package dev.quorate.console.help;

import dev.quorate.base.files.BundledFile;
import dev.quorate.session.SettingName;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Something an operator wants to do, and the lines that do it.
 *
 * @param keywords what the task can be found by, in addition to its title
 * @param text explanations, indented lines to type, and {@link Item}s
 */
public record Task(String title, String keywords, List<String> text) {

    private static final String TITLE = "== ";

    public Task {
        text = List.copyOf(text);
    }

    /** A line of the text that has the form {@code * TERM: description}. */
    record Item(String term, String description) {
        static Optional<Item> of(String line) {
            int colon = line.indexOf(": ");
            return line.startsWith("* ") && colon > 0
                    ? Optional.of(new Item(line.substring(2, colon), line.substring(colon + 2)))
                    : Optional.empty();
        }
    }

    static List<Task> all() {
        return Stream.concat(onClusters().stream(), aboutQuorate().stream()).toList();
    }

    static List<Task> onClusters() {
        return read(BundledFile.text(Task.class, "tasks.txt"));
    }

    /** The topics about the program itself, such as its variables. */
    static List<Task> aboutQuorate() {
        String settings = Stream.of(SettingName.values())
                .flatMap(name -> name.variable().map(variable -> "* " + variable + ": " + name.description()).stream())
                .collect(Collectors.joining("\n"));
        return read(BundledFile.text(Task.class, "about.txt").replace("{settings}", settings));
    }

    private static List<Task> read(String text) {
        List<Task> tasks = new ArrayList<>();
        for (String part : text.split("(?m)^" + TITLE)) {
            List<String> lines = part.strip().lines().toList();
            if (!lines.isEmpty()) {
                tasks.add(new Task(lines.getFirst(), lines.get(1), lines.subList(2, lines.size())));
            }
        }
        return tasks;
    }

    /** What follows {@code help} to show this task. */
    String name() {
        return title.toLowerCase(Locale.ROOT);
    }

    /** The words with which the names of tasks continue after {@code begun}. */
    public static List<String> wordsAfter(List<String> begun) {
        return all().stream()
                .map(task -> List.of(task.name().split(" ")))
                .filter(words -> words.size() > begun.size()
                        && words.subList(0, begun.size()).equals(begun))
                .map(words -> words.get(begun.size()))
                .distinct()
                .sorted()
                .toList();
    }
}
