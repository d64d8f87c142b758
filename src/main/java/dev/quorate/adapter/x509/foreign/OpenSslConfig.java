package dev.quorate.adapter.x509.foreign;

import dev.quorate.base.failure.OperatorException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads openssl's configuration format (config(5)): sections of names and values, with variables from the file and the
 * environment filled in. Keys that are set again are reported; the last one counts. A value with an undefined variable is an
 * error only when its section is needed.
 */
final class OpenSslConfig {

    static final String DEFAULT = "default";
    private static final String ENVIRONMENT = "ENV";
    private static final String INCLUDE = ".include";
    private static final String PRAGMA = ".pragma";
    private static final int DEEPEST = 8;
    private static final int MAX_LINES = 100_000;

    private final Function<String, @Nullable String> environment;
    private final Map<String, Map<String, String>> sections = new LinkedHashMap<>();
    private final Map<String, String> unknown = new LinkedHashMap<>();
    private final List<String> mistakes = new ArrayList<>();
    private String section = DEFAULT;
    private boolean braces;
    private int lines;

    private OpenSslConfig(Function<String, @Nullable String> environment) {
        this.environment = environment;
    }

    /** @param environment returns the value of an environment variable, or null if it is not set */
    static OpenSslConfig parse(Path file, String text, Function<String, @Nullable String> environment) {
        OpenSslConfig config = new OpenSslConfig(environment);
        config.sections.put(DEFAULT, new LinkedHashMap<>());
        config.read(file, text, 0);
        return config;
    }

    private void read(Path file, String text, int depth) {
        StringBuilder pending = new StringBuilder();
        int number = 0;
        int first = 1;
        for (String raw : text.split("\n", -1)) {
            number++;
            String line = raw.endsWith("\r") ? raw.substring(0, raw.length() - 1) : raw;
            first = pending.isEmpty() ? number : first;
            if (continues(line)) {
                pending.append(line, 0, line.length() - 1);
                continue;
            }
            line(file, pending.append(line).toString(), first, depth);
            pending.setLength(0);
        }
        line(file, pending.toString(), first, depth);
    }

    /** An odd number of backslashes at the end of a line joins it with the next. */
    private static boolean continues(String line) {
        int backslashes = 0;
        while (backslashes < line.length() && line.charAt(line.length() - 1 - backslashes) == '\\') {
            backslashes++;
        }
        return backslashes % 2 == 1;
    }

    private void line(Path file, String raw, int number, int depth) {
        if (++lines > MAX_LINES) {
            throw RequestFile.refuse(
                    file,
                    "the file has more than " + MAX_LINES + " lines",
                    "check that it is an OpenSSL configuration file");
        }
        String line = OpenSslValue.withoutComment(raw).strip();
        if (line.isEmpty()) {
            return;
        }
        if (line.startsWith("[")) {
            heading(file, line, number);
        } else if (line.startsWith(INCLUDE) && !line.startsWith(INCLUDE + "d")) {
            include(file, argument(line, INCLUDE), number, depth);
        } else if (line.startsWith(PRAGMA)) {
            braces |= argument(line, PRAGMA).matches("dollarid\\s*:\\s*(on|true)");
        } else {
            assignment(file, line, number);
        }
    }

    private void heading(Path file, String line, int number) {
        int end = line.indexOf(']');
        if (end < 0) {
            throw RequestFile.refuse(
                    file,
                    "invalid section heading in line " + number + ": \"" + line + "\"",
                    "write the heading as [ name ]");
        }
        section = line.substring(1, end).strip();
        sections.computeIfAbsent(section, name -> new LinkedHashMap<>());
    }

    private static String argument(String line, String word) {
        return line.substring(word.length()).strip().replaceFirst("^=\\s*", "");
    }

    private void include(Path file, String argument, int number, int depth) {
        OpenSslValue value = value(argument);
        if (value.missing().isPresent()) {
            throw RequestFile.refuse(
                    file, "line " + number + ": " + value.missing().get(), "set the variable before the .include line");
        }
        if (depth >= DEEPEST) {
            throw RequestFile.refuse(
                    file,
                    "line " + number + " includes " + argument + ", which exceeds the limit of " + DEEPEST
                            + " nested includes",
                    "check whether the file includes itself");
        }
        for (Path each : included(file, value.text())) {
            String before = section;
            read(each, RequestFile.text(each), depth + 1);
            section = before;
        }
    }

    /**
     * The file {@code name}, or the .cnf and .conf files in the directory {@code name}. Looks in the working directory first and
     * ignores missing files, as openssl does.
     */
    private static List<Path> included(Path file, String name) {
        try {
            Path path = Files.exists(Path.of(name)) ? Path.of(name) : file.resolveSibling(name);
            if (!Files.isDirectory(path)) {
                return Files.isRegularFile(path) ? List.of(path) : List.of();
            }
            try (Stream<Path> files = Files.list(path)) {
                return files.filter(each -> each.toString().matches(".*\\.(cnf|conf)"))
                        .filter(Files::isRegularFile)
                        .sorted()
                        .toList();
            }
        } catch (InvalidPathException | IOException e) {
            return List.of();
        }
    }

    private void assignment(Path file, String line, int number) {
        int equals = line.indexOf('=');
        if (equals < 0) {
            throw RequestFile.refuse(
                    file, "invalid syntax in line " + number + ": \"" + line + "\"", "write it as name = value");
        }
        String left = line.substring(0, equals).strip();
        int colons = left.indexOf("::");
        String target = colons < 0 ? section : left.substring(0, colons).strip();
        String name = colons < 0 ? left : left.substring(colons + 2).strip();
        OpenSslValue value = value(line.substring(equals + 1).strip());
        String before =
                sections.computeIfAbsent(target, key -> new LinkedHashMap<>()).put(name, value.text());
        if (before != null) {
            mistakes.add("line " + number + ": " + name + " is set twice in [" + target + "]; \"" + value.text()
                    + "\" is used and \"" + before + "\" is ignored");
        }
        value.missing()
                .ifPresentOrElse(
                        what -> unknown.put(key(target, name), "line " + number + ": " + what),
                        () -> unknown.remove(key(target, name)));
    }

    private static String key(String section, String name) {
        return section + "::" + name;
    }

    private OpenSslValue value(String text) {
        String within = section;
        return OpenSslValue.of(text, braces, (place, name) -> lookUp(place.isEmpty() ? within : place, name));
    }

    /**
     * Looks in the section {@code place}, then in the environment if that section is {@code ENV}, then in the default section
     * at the top of the file.
     */
    private Optional<String> lookUp(String place, String name) {
        Optional<String> there = Optional.ofNullable(section(place).get(name));
        Optional<String> outside =
                place.equals(ENVIRONMENT) ? Optional.ofNullable(environment.apply(name)) : Optional.empty();
        return there.or(() -> outside)
                .or(() -> Optional.ofNullable(section(DEFAULT).get(name)));
    }

    boolean has(String name) {
        return sections.containsKey(name);
    }

    /**
     * The values of a section, all of which must be known.
     *
     * @throws OperatorException if a value contains an undefined variable
     */
    Map<String, String> required(Path file, String name) {
        for (String key : section(name).keySet()) {
            String why = unknown.get(key(name, key));
            if (why != null) {
                throw RequestFile.refuse(
                        file,
                        why,
                        "set the variable in the environment or earlier in the file; openssl also requires this");
            }
        }
        return section(name);
    }

    Map<String, String> section(String name) {
        return sections.getOrDefault(name, Map.of());
    }

    List<String> sections() {
        return List.copyOf(sections.keySet());
    }

    List<String> mistakes() {
        return mistakes;
    }
}
