package dev.quorate.console.run;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.console.line.ParsedCommand;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Secrecy;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.kernel.output.Visible;
import dev.quorate.session.SecretFile;
import dev.quorate.session.SettingName;
import dev.quorate.session.SettingValues;
import dev.quorate.session.passphrase.Keychain;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/**
 * Reads the secrets that a line only refers to, by {@code @env:NAME}, {@code @file:PATH}, {@code @keychain:NAME} or
 * {@code @ask:QUESTION}. Only values that their command declares as secret can be references, so that a key or
 * a value is never replaced.
 *
 * @param stored reads the secret for a reference to a file or to the keychain
 * @param person whether there is an operator to ask
 * @param answers asks the operator a question
 */
public record SecretReferences(
        Map<String, String> environment,
        UnaryOperator<String> stored,
        BooleanSupplier person,
        UnaryOperator<String> answers) {

    public static SecretReferences in(Map<String, String> environment) {
        return new SecretReferences(environment, word -> read(word, environment), () -> false, question -> "");
    }

    /** The same, with an operator to ask. */
    public SecretReferences asking(Questions questions) {
        return new SecretReferences(
                environment,
                stored,
                questions::person,
                question -> new String(questions.readSecret(Visible.line(question) + ": ")));
    }

    /**
     * Checks the variables that {@code parsed} refers to. Files are read and questions asked only when it runs.
     *
     * @throws OperatorException if one is not set, or a question cannot be asked
     */
    public void check(ParsedCommand parsed) {
        new SecretReferences(environment, word -> "", person, question -> "").resolved(parsed);
    }

    /** The same line, with secrets in place of the references. */
    public ParsedCommand resolved(ParsedCommand parsed) {
        // A global option is both a flag and a setting, but its question is asked once.
        Map<String, String> given = new HashMap<>();
        return new SecretReferences(environment, stored, person, question -> given.computeIfAbsent(question, answers))
                .replaced(parsed);
    }

    private ParsedCommand replaced(ParsedCommand parsed) {
        Map<Flag<?>, Object> flags = new LinkedHashMap<>(parsed.flags());
        flags.replaceAll((flag, value) -> value(flag.type(), value));
        Map<Argument<?>, Object> arguments = new LinkedHashMap<>(parsed.arguments());
        arguments.replaceAll((argument, value) -> value(argument.type(), value));
        SettingValues settings = parsed.settings();
        for (SettingName name : SettingName.values()) {
            if (name.type().secrecy().holdsPassword() && settings.has(name)) {
                String word = settings.find(name).orElseThrow();
                settings = settings.with(name, secret(name.type().secrecy(), word));
            }
        }
        return parsed.with(flags, arguments, settings);
    }

    private Object value(ValueType<?> type, Object value) {
        if (!type.secrecy().holdsPassword()) {
            return value;
        }
        return switch (value) {
            case String word -> secret(type.secrecy(), word);
            case Optional<?> given
            when given.orElse(null) instanceof String word -> Optional.of(secret(type.secrecy(), word));
            default -> value;
        };
    }

    private String secret(Secrecy secrecy, String word) {
        int begin = secrecy.equals(Secrecy.LOGIN) ? word.indexOf(':') + 1 : 0;
        return word.substring(0, begin) + secret(word.substring(begin));
    }

    private String asked(String word) {
        if (!person.getAsBoolean()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    word + " requires a terminal to prompt for the value",
                    "use @env:NAME or @file:PATH instead");
        }
        return answers.apply(word.substring(Secrecy.ASKED.length()));
    }

    private String secret(String word) {
        if (word.startsWith(Secrecy.ASKED)) {
            return asked(word);
        }
        if (word.startsWith(Secrecy.FROM_FILE) || word.startsWith(Secrecy.FROM_KEYCHAIN)) {
            return stored.apply(word);
        }
        if (!word.startsWith(Secrecy.FROM_ENVIRONMENT)) {
            return word;
        }
        String name = word.substring(Secrecy.FROM_ENVIRONMENT.length());
        return Optional.ofNullable(environment.get(name))
                .filter(value -> !value.isEmpty())
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        word + " refers to the environment variable " + name + ", which is not set",
                        "export " + name + " before you start quorate"));
    }

    private static String read(String word, Map<String, String> environment) {
        if (word.startsWith(Secrecy.FROM_KEYCHAIN)) {
            return Keychain.secret(word.substring(Secrecy.FROM_KEYCHAIN.length()), environment);
        }
        return new String(SecretFile.firstLine("secret", Path.of(word.substring(Secrecy.FROM_FILE.length()))));
    }
}
