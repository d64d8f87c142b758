package dev.quorate.console.run;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.Refusal;
import dev.quorate.console.line.ParsedCommand;
import dev.quorate.session.Session;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Runs one line in place of etcdctl. Where Quorate words a failure differently, etcdctl's error comes first and gives the exit
 * status, because scripts look for it.
 */
public record EtcdctlRun(CommandExecutor executor, FailureReporter reporter, boolean debug) {

    private static final Set<String> HOLD_UNTIL_SIGNAL = Set.of("lock", "elect");

    /** Whether etcdctl's command handles SIGINT and SIGTERM itself, and so chooses its exit status. */
    public static boolean handlesSignals(ParsedCommand parsed) {
        return HOLD_UNTIL_SIGNAL.contains(parsed.command().words());
    }

    /**
     * Runs {@code parsed} and returns its exit status.
     *
     * @param session the session with the settings of the line
     */
    public int run(ParsedCommand parsed, Supplier<Session> session, Streams streams) {
        try {
            executor.run(parsed, streams);
            return ExitCode.OK.status();
        } catch (FailureException e) {
            return report(e, parsed, session, streams.error());
        }
    }

    private int report(FailureException thrown, ParsedCommand parsed, Supplier<Session> session, Streams.Talk error) {
        Failure failure = thrown.failure();
        int status = ExitStatuses.MAPPER.apply(thrown).code();
        if (Interruption.isSilent(thrown) && handlesSignals(parsed)) {
            error.line("Error: context canceled");
            status = ExitCode.ERROR.status();
        } else if (failure.exitCode() == ExitCode.BAD_CONNECTION) {
            error.line("Error: context deadline exceeded");
            // etcdctl connects before its first request only to log in.
            boolean atLogin = session.get().login().isPresent() && failure.refusal() != Refusal.IN_DOUBT;
            status = (atLogin ? ExitCode.BAD_CONNECTION : ExitCode.ERROR).status();
        }
        reporter.report(thrown, error, debug);
        return status;
    }
}
