package dev.quorate.kernel.command;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.util.function.UnaryOperator;

/** Makes a command begin again, before it has changed anything, because files that it has already read were brought up to date. */
public final class CommandRestart extends RuntimeException {

    private static final int MAX_RUNS = 3;

    private final transient UnaryOperator<CommandSpec.Handler> setting;

    public CommandRestart() {
        this(UnaryOperator.identity());
    }

    /** @param setting wraps the next run, for files that exist only while it lasts */
    public CommandRestart(UnaryOperator<CommandSpec.Handler> setting) {
        this.setting = setting;
    }

    /** {@code handler}, run again when it throws this. */
    public static CommandSpec.Handler around(CommandSpec.Handler handler) {
        return invocation -> {
            CommandSpec.Handler next = handler;
            for (int runs = 0; runs < MAX_RUNS; runs++) {
                try {
                    next.run(invocation);
                    return;
                } catch (CommandRestart restart) {
                    next = restart.setting.apply(handler); // Whoever threw it has said why.
                }
            }
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "another console keeps changing the cluster",
                    "wait until that change has finished");
        };
    }
}
