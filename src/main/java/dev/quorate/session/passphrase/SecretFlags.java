package dev.quorate.session.passphrase;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Values;
import dev.quorate.session.SecretFile;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The two flags that say where to read a secret: from a file or from an environment variable.
 *
 * @param what the kind of secret, such as {@code passphrase}
 */
record SecretFlags(String what, Flag<Optional<Path>> file, Flag<Optional<String>> variable) {

    static final SecretFlags PASSPHRASE =
            new SecretFlags("passphrase", PassphraseFlags.FILE, PassphraseFlags.ENVIRONMENT);
    static final SecretFlags NEW_PASSWORD =
            new SecretFlags("new password", NewPasswordFlags.FILE, NewPasswordFlags.ENVIRONMENT);
    static final SecretFlags SUDO = new SecretFlags("sudo password", SudoFlags.FILE, SudoFlags.ENVIRONMENT);

    /** A secret and where it was read from. */
    record Given(char[] secret, String origin) {}

    Optional<Path> file(Values values) {
        if (values.get(file).isPresent() && values.get(variable).isPresent()) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "--%s and --%s cannot be used together".formatted(file.name(), variable.name()),
                    "specify only the flag that provides the " + what);
        }
        return values.get(file);
    }

    /** Empty if neither flag is given. */
    Optional<Given> of(Values values, Map<String, String> environment) {
        return file(values)
                .map(path -> new Given(SecretFile.firstLine(what, path), path.toString()))
                .or(() -> values.get(variable)
                        .map(name -> new Given(valueOf(name, environment), "the variable " + name)));
    }

    private char[] valueOf(String name, Map<String, String> environment) {
        String value = environment.get(name);
        if (value == null || value.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    value == null
                            ? "the environment variable " + name + " is not set"
                            : "the environment variable " + name + " is empty",
                    "export the variable before you start the console, or specify --" + file.name());
        }
        return value.toCharArray();
    }
}
