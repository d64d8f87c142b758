package dev.quorate.kernel.command;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;

/** Makes a command begin again, before it has changed anything, because files that it has already read were brought up to date. */
public final class CommandRestart extends RuntimeException {

    private static final int MAX_RUNS = 3;

    /** {@code handler}, run again when it throws this. */
    public static CommandSpec.Handler around(CommandSpec.Handler handler) {
        return invocation -> {
            for (int runs = 0; runs < MAX_RUNS; runs++) {
                try {
                    handler.run(invocation);
                    return;
                } catch (CommandRestart _) {
                    // Whoever threw it has said why.
                }
            }
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "another console keeps changing the cluster",
                    "wait until that change has finished");
        };
    }
}
