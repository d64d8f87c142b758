package dev.quorate.kernel.finding;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Values;

/** Lets a script or a monitor treat warnings as failures. */
public final class FailOnWarning {

    public static final Flag<Boolean> FLAG = Flag.bool("fail-on-warning", "exit with status 1 if there is a warning");

    private FailOnWarning() {}

    /** @throws OperatorException with {@code warning}, if the flag is set */
    public static void check(Values values, String warning) {
        if (values.get(FLAG)) {
            throw OperatorException.of(ExitCode.ERROR, warning + " (--fail-on-warning)");
        }
    }
}
