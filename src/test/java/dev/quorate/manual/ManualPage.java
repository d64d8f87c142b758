package dev.quorate.manual;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A Markdown file of the manual. */
record ManualPage(Path file, String text) {

    private static final Pattern FENCED = Pattern.compile("(?ms)^ *```(\\w*)\\n(.*?)^ *```$");

    static ManualPage of(Path file) {
        try {
            return new ManualPage(file, Files.readString(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** README, CONTRIBUTING and the pages in {@code docs/}. */
    static List<ManualPage> all() {
        try (Stream<Path> docs = Files.walk(Path.of("docs"))) {
            return Stream.concat(
                            Stream.of(Path.of("README.md"), Path.of("CONTRIBUTING.md"), Path.of("SECURITY.md")),
                            docs.sorted())
                    .filter(file -> file.toString().endsWith(".md"))
                    .map(ManualPage::of)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The contents of the fenced blocks that are marked with {@code language}. */
    Stream<String> blocks(String language) {
        return FENCED.matcher(text)
                .results()
                .filter(block -> block.group(1).equals(language))
                .map(block -> block.group(2));
    }

    /** The lines of indented blocks, also within the steps of a numbered list. */
    Stream<String> indentedLines() {
        return found("(?m)^(?: {4}| {7})(\\S.*)$", prose());
    }

    /** What is in backquotes. */
    Stream<String> spans() {
        return found("`([^`]+)`", prose()).map(span -> span.replace("\\|", "|").replace('\n', ' '));
    }

    /** The targets of the links within the repository. */
    Stream<String> links() {
        return found("]\\(([^)\\s]+)\\)", prose()).filter(target -> !target.matches("https?://.*"));
    }

    /** The anchors of the headings, as GitHub derives them. */
    Stream<String> anchors() {
        return found("(?m)^#+ (.*)$", prose())
                .map(heading -> heading.toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\w -]", "")
                        .replace(' ', '-'));
    }

    /** The first group of each match of {@code pattern}. */
    static Stream<String> found(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1));
    }

    /** The text without fenced blocks. */
    String prose() {
        return FENCED.matcher(text).replaceAll("");
    }

    @Override
    public String toString() {
        return file.toString();
    }
}
