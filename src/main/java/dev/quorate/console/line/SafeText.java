package dev.quorate.console.line;

import dev.quorate.kernel.command.Secrecy;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.session.audit.SecretRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Removes secrets from lines before they are shown or stored. Each secret is replaced by {@code ***}.
 *
 * @param catalog declares which words of a command are secret
 */
public record SafeText(CommandCatalog catalog) {

    /**
     * {@code text} as it was typed, without secrets.
     *
     * @param rule says which values are secrets
     */
    public String of(String text, SecretRule rule) {
        return new SecretWords(catalog, rule, false).without(text);
    }

    /** {@code line} without secrets, and with each value replaced by its length. */
    public String withoutValues(SourceText line) {
        Map<Word, String> shown = new SecretWords(catalog, SecretRule.DEFAULT, true).of(line);
        List<String> words = new ArrayList<>();
        for (Word word : line.words()) {
            String length = SecretWords.length(word.text());
            String seen = shown.getOrDefault(word, length);
            words.add(length.equals(seen) ? length : Quoting.of(seen));
        }
        line.parts().forEach(part -> words.add(behind(part)));
        return String.join(" ", words);
    }

    private String behind(LinePart part) {
        List<String> words = new ArrayList<>();
        words.add(part.operator().text());
        for (Word word : part.words()) {
            boolean shell = part.kind() == LinePart.Kind.SHELL;
            words.add(
                    shell ? new SecretWords(catalog, SecretRule.DEFAULT, true).ofShell(word) : Quoting.of(word.text()));
        }
        return String.join(" ", words);
    }

    /**
     * Whether {@code text} contains the placeholder of a removed secret. If the line ran, the placeholder would be taken for
     * the secret.
     */
    public static boolean lacksSecret(String text) {
        List<SourceText> lines = Lexer.lex(text).lines();
        boolean below = lines.stream()
                .flatMap(line -> line.input().stream())
                .flatMap(String::lines)
                .anyMatch(Secrecy.HIDDEN::equals);
        return below
                || lines.stream()
                        .flatMap(line -> Stream.concat(line.words().stream(), line.shellCommands().stream()))
                        .anyMatch(word -> !word.quoted()
                                && (word.text() + " ")
                                        .replaceAll("['\";|&)]", " ")
                                        .contains(Secrecy.HIDDEN + " "));
    }
}
