package dev.quorate.console.line;

import dev.quorate.kernel.command.Secrecy;
import dev.quorate.session.audit.SecretRule;
import java.util.List;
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
        return new SecretWords(catalog, rule).without(text);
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
