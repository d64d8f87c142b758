package dev.quorate.kernel.command;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.util.Optional;

/** Flags that a command only declares. The console carries them out. */
public final class ConsoleFlags {

    public static final Flag<Boolean> LIVE =
            Flag.bool("live", "repeats the command every second and highlights changes, until you press q or Ctrl-C");

    public static final Flag<Boolean> BACKGROUND = Flag.bool(
                    "background", "runs the command as a background job, like & at the end of the command")
            .shortName('b');

    /** For a report about the cluster of the session. The console takes it as {@code --context}. */
    public static final Argument<Optional<String>> CLUSTER = Argument.optional(
            "name",
            ValueTypes.TEXT.named("name").completing(CompletionKind.CONTEXT),
            "name of the cluster (default: the current cluster)");

    private ConsoleFlags() {}

    /** @throws OperatorException if {@code values} asks for a job. Call it wherever none can be started. */
    public static void refuseBackground(Values values) {
        if (values.get(BACKGROUND)) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "--background works only in the interactive console",
                    "omit --background; in a shell, end the command with & instead");
        }
    }
}
