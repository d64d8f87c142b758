package dev.quorate.session.passphrase;

import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.command.Values;
import dev.quorate.session.ConnectionFlags;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Flags that say where to read the password for sudo on the hosts. */
public final class SudoFlags {

    public static final Flag<Optional<Path>> FILE = Flag.optional(
            "sudo-password-file",
            ValueType.of("file", Path::of).completing(CompletionKind.FILE),
            "read the sudo password for the hosts from the first line of this file");
    public static final Flag<Optional<String>> ENVIRONMENT = Flag.optional(
            "sudo-password-env",
            ValueTypes.TEXT.named("variable"),
            "read the sudo password for the hosts from this environment variable");

    private SudoFlags() {}

    /** As {@code command} has them, each with a space before it. They only say where the password is. */
    public static List<String> given(Values command) {
        return Stream.of(
                        ConnectionFlags.flag(FILE.name(), command.get(FILE)),
                        ConnectionFlags.flag(ENVIRONMENT.name(), command.get(ENVIRONMENT)))
                .filter(flag -> !flag.isEmpty())
                .toList();
    }
}
