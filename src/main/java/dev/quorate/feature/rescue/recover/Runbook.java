package dev.quorate.feature.rescue.recover;

import dev.quorate.base.files.BundledFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Explains one disaster: how to recognise it, what to do, what it costs.
 *
 * @param title one line, for the list
 * @param text its lines; those indented by four spaces are commands
 */
record Runbook(String name, String title, List<String> text) {

    private static final String FILE = "runbooks.txt";
    private static final String HEADING = "# ";
    private static final Pattern EXAMPLE_MEMBER = Pattern.compile("\\betcd([1-9])\\b");

    /** All runbooks, in the order of the file. */
    static List<Runbook> all() {
        List<Runbook> all = new ArrayList<>();
        List<String> text = new ArrayList<>();
        List<String> lines = BundledFile.text(Runbook.class, FILE).lines().toList();
        for (String line : lines.reversed()) {
            if (line.startsWith(HEADING)) {
                String[] heading = line.substring(HEADING.length()).split(": ", 2);
                all.addFirst(new Runbook(heading[0], heading[1], withoutEmptyEnd(text.reversed())));
                text.clear();
            } else {
                text.add(line);
            }
        }
        return all;
    }

    private static List<String> withoutEmptyEnd(List<String> lines) {
        return String.join("\n", lines).strip().lines().toList();
    }

    /** With {@code members} in place of the names in the examples. */
    Runbook withMembers(List<String> members) {
        return new Runbook(
                name,
                title,
                text.stream()
                        .map(line -> EXAMPLE_MEMBER.matcher(line).replaceAll(found -> {
                            int index = Integer.parseInt(found.group(1)) - 1;
                            return index < members.size() ? Matcher.quoteReplacement(members.get(index)) : "MEMBER";
                        }))
                        .toList());
    }

    List<String> commands() {
        return text.stream()
                .filter(line -> line.startsWith("    "))
                .map(String::strip)
                .toList();
    }

    static Optional<Runbook> named(String name) {
        return all().stream().filter(each -> each.name().equals(name)).findFirst();
    }
}
