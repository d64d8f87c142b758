package dev.quorate.console.recording;

import dev.quorate.console.line.Lexed;
import dev.quorate.console.line.Lexer;
import dev.quorate.console.line.OpenVariable;
import dev.quorate.console.line.ScriptVariables;
import dev.quorate.console.line.SourceText;
import dev.quorate.kernel.command.Secrecy;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A typed line as a script has it. Each secret becomes a variable of the environment.
 *
 * @param text may have several lines
 * @param secrets the names of the variables that hold its secrets
 */
record RecordedText(String text, List<String> secrets) {

    private static final ScriptVariables NONE = new ScriptVariables(Map.of(), Map.of());
    private static final Pattern DOCUMENT = Pattern.compile("<<-?[ \\t]*\\S+");

    /**
     * @param shown the text of {@code line} with {@code ***} in place of its secrets
     * @param secretInput whether the here-document of {@code line} may hold a secret
     * @param firstSecret the number of its first secret, from 1
     */
    static RecordedText of(SourceText line, String shown, boolean secretInput, int firstSecret) {
        List<String> secrets = new ArrayList<>();
        List<SourceText> lines = Lexer.lex(shown).lines();
        Matcher hidden = Pattern.compile(Pattern.quote(Secrecy.HIDDEN)).matcher(shown);
        String text = hidden.replaceAll(match -> {
            secrets.add("SECRET_" + (firstSecret + secrets.size()));
            boolean shell = lines.stream()
                    .flatMap(one -> one.forShell().stream())
                    .anyMatch(word -> word.start() <= match.start() && match.start() < word.end());
            return Matcher.quoteReplacement((shell ? "${" : "${env:") + secrets.getLast() + "}");
        });
        if (secretInput) {
            secrets.add("SECRET_" + (firstSecret + secrets.size()));
            text = DOCUMENT.matcher(text).replaceFirst("<<END") + "\n${env:" + secrets.getLast() + "}\nEND";
            return new RecordedText(text, List.copyOf(secrets));
        }
        return new RecordedText(withDocument(text, line.input()), List.copyOf(secrets));
    }

    /** {@code text} with a backslash before each dollar sign that would begin a variable in a script. */
    static String escaped(String text) {
        Lexed script = Lexer.lex(text, NONE);
        Stream<Position> variables =
                script.lines().stream().flatMap(line -> line.open().stream()).map(OpenVariable::position);
        Stream<Position> unknown = script.faults().stream().map(Finding::position);
        StringBuilder escaped = new StringBuilder(text);
        Stream.concat(variables, unknown)
                .map(position -> offset(text, position))
                .filter(offset -> offset < text.length() && text.charAt(offset) == '$')
                .distinct()
                .sorted((one, other) -> Integer.compare(other, one))
                .forEach(offset -> escaped.insert(offset.intValue(), "\\"));
        return escaped.toString();
    }

    private static int offset(String text, Position position) {
        int start = 0;
        for (int line = 1; line < position.line(); line++) {
            start = text.indexOf('\n', start) + 1;
        }
        return start + position.column() - 1;
    }

    /** {@code text} with the here-document of its line, which is taken literally. */
    private static String withDocument(String text, Optional<String> document) {
        if (document.isEmpty()) {
            return text;
        }
        String end = "END";
        while (document.get().lines().anyMatch(end::equals)) {
            end += "_";
        }
        return DOCUMENT.matcher(text).replaceFirst("<<'" + end + "'") + "\n" + document.get() + end;
    }
}
