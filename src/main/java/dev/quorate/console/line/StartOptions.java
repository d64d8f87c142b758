package dev.quorate.console.line;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Secrecy;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.session.SettingValues;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The options of {@code quorate} without a command: lines to run, and settings for the session. */
public final class StartOptions {

    public static final Flag<Optional<String>> LINES = Flag.optional(
                    "command",
                    ValueTypes.BYTES.named("lines").keeping(Secrecy.LINES),
                    "runs these commands, separated by ; or newlines")
            .shortName('c');
    public static final Flag<Boolean> VERSION = Flag.bool("version", "prints the version of Quorate");

    public static final CommandSpec SPEC = CommandSpec.named("quorate", "Opens the console, or runs commands")
            .flags(LINES, ScriptFlags.SET, ScriptFlags.KEEP_GOING, ScriptFlags.ECHO, VERSION)
            .runs(invocation -> {
                throw new IllegalStateException("not a line");
            });

    private StartOptions() {}

    /** All of them, without the global options. */
    public static List<Flag<?>> flags() {
        return SPEC.flags();
    }

    /** No options at all. */
    public static ParsedCommand none() {
        return new ParsedCommand(
                SourceText.NONE,
                SPEC,
                Map.of(),
                Map.of(),
                Map.of(),
                SettingValues.NONE,
                List.of(),
                List.of(),
                Pipeline.NONE,
                Optional.empty());
    }

    /** Refuses options that only apply to scripts. */
    public static void requireNoneOfScripts(ParsedCommand start) {
        for (Flag<?> flag : List.of(ScriptFlags.SET, ScriptFlags.KEEP_GOING, ScriptFlags.ECHO)) {
            if (start.given(flag)) {
                throw OperatorException.of(
                        ExitCode.BAD_ARGUMENTS,
                        flag + " can be used only with a script",
                        "add run FILE, -c COMMANDS or < FILE");
            }
        }
    }
}
