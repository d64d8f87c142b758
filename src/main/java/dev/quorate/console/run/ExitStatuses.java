package dev.quorate.console.run;

import dev.quorate.base.failure.FailureException;
import org.springframework.shell.core.command.ExitStatus;
import org.springframework.shell.core.command.exit.ExitStatusExceptionMapper;

/**
 * Maps what ended a command or the program to its exit status.
 *
 * <p>It is not set on the commands. Spring Shell would then drop the exception, which the audit log, the hint and
 * {@code on-error} still need.
 */
public final class ExitStatuses implements ExitStatusExceptionMapper {

    public static final ExitStatusExceptionMapper MAPPER = new ExitStatuses();

    private ExitStatuses() {}

    @Override
    public ExitStatus apply(Exception thrown) {
        return switch (thrown) {
            case LeaveException leave -> new ExitStatus(leave.status(), "exit");
            case BrokenPipeException _ -> new ExitStatus(BrokenPipeException.STATUS, "broken pipe");
            default -> of(new FailureReporter().explain(thrown));
        };
    }

    private static ExitStatus of(FailureException failure) {
        return new ExitStatus(failure.exitStatus(), failure.failure().what());
    }

    /** Whether {@code thrown} ends the program without a message. */
    public static boolean endsQuietly(Exception thrown) {
        return thrown instanceof LeaveException || thrown instanceof BrokenPipeException;
    }

    /** Ends a {@code ShellRunner}, which has no result, with {@code status}. Any failure has been reported. */
    public static void endWith(int status) {
        if (status != 0) {
            throw new LeaveException(status);
        }
    }
}
