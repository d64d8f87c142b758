package dev.quorate.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A text in the main code: a string literal, or several that are concatenated.
 *
 * @param file below {@code dev/quorate}, without {@code .java}
 * @param text with {@code VALUE} in place of each value
 * @param code the statement that contains the text, up to the text, without spaces and other texts
 */
public record SourceText(String file, int line, String text, String code) {

    private static final Path MAIN = Path.of("src/main/java/dev/quorate");
    private static final String LITERAL = "\"(?:[^\"\\\\\\n]++|\\\\.)*+\"";
    private static final String PLUS = "\\s*+\\+\\s*+";
    private static final String VALUE = "\\w++(?:\\s*+\\.\\w++|\\([\\w.]*+\\))*+";
    private static final Pattern TOKEN =
            Pattern.compile("//.*|(?s:/\\*.*?\\*/)|(?s:\"\"\".*?\"\"\")|'(?:\\\\.|[^'])'|(%1$s(?:%2$s(?:%1$s|%3$s))*+)"
                    .formatted(LITERAL, PLUS, VALUE));
    private static final Pattern PART = Pattern.compile(LITERAL + "|" + VALUE);
    private static final Pattern PLACEHOLDER = Pattern.compile("%(\\d\\$)?[sdx]");
    private static final Pattern SPACE = Pattern.compile("\\s+");

    /** Those of all files, except the rules and the actions of the diagnosis, whose advice has types of its own. */
    public static List<SourceText> all() throws IOException {
        List<SourceText> texts = new ArrayList<>();
        try (Stream<Path> files = Files.walk(MAIN)) {
            for (Path path : files.filter(Files::isRegularFile).sorted().toList()) {
                String file = MAIN.relativize(path).toString().replace(".java", "");
                if (!file.startsWith("diagnosis/") && !file.startsWith("cluster/advice/")) {
                    texts.addAll(in(file, Files.readString(path)));
                }
            }
        }
        return texts;
    }

    public static List<SourceText> in(String file, String source) {
        List<SourceText> texts = new ArrayList<>();
        String code = "";
        int position = 0;
        int line = 1;
        for (MatchResult token : TOKEN.matcher(source).results().toList()) {
            code += source.substring(position, token.start());
            code = SPACE.matcher(code.substring(Math.max(code.lastIndexOf(';'), code.lastIndexOf('{')) + 1))
                    .replaceAll("");
            line += (int) source.substring(position, token.end())
                    .chars()
                    .filter(each -> each == '\n')
                    .count();
            position = token.end();
            if (token.group(1) != null) {
                texts.add(new SourceText(file, line, joined(token.group(1)), code));
            }
        }
        return texts;
    }

    private static String joined(String expression) {
        var text = new StringBuilder();
        PART.matcher(expression)
                .results()
                .map(MatchResult::group)
                .forEach(part -> text.append(part.startsWith("\"") ? part.substring(1, part.length() - 1) : "VALUE"));
        return PLACEHOLDER.matcher(text).replaceAll("VALUE");
    }

    public String className() {
        return file.substring(file.lastIndexOf('/') + 1);
    }

    @Override
    public String toString() {
        return "%s:%d: %s".formatted(file, line, text);
    }
}
