package dev.quorate.kernel.command;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;

/** Flags that a command only declares. The console carries them out. */
public final class ConsoleFlags {

    public static final Flag<Boolean> LIVE =
            Flag.bool("live", "repeats it every second and marks what has changed, until q or Ctrl-C");

    public static final Flag<Boolean> BACKGROUND = Flag.bool(
                    "background", "runs as a job, like a line that ends with &")
            .shortName('b');

    private ConsoleFlags() {}

    /** @throws OperatorException if {@code line} asks for a job. Call it wherever none can be started. */
    public static void refuseBackground(Values line) {
        if (line.get(BACKGROUND)) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "--background works only at the prompt",
                    "leave it out; in a shell, end the line with &");
        }
    }
}
