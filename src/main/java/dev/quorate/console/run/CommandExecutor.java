package dev.quorate.console.run;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.console.line.BindException;
import dev.quorate.console.line.Binder;
import dev.quorate.console.line.Lexed;
import dev.quorate.console.line.ParsedCommand;
import dev.quorate.console.line.SourceText;
import dev.quorate.format.datadir.KeptDownloads;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.InnerCommands;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.session.CommandScope;
import dev.quorate.session.Session;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Runs lines, wherever they come from: binds the line, applies its options to the session, checks protection, runs the
 * command, flushes its output, reports failures and writes the audit log.
 */
public final class CommandExecutor {

    private final AtomicLong disruptions = new AtomicLong();
    private final Binder binder;
    private final CommandSessions sessions;
    private final FailureReporter reporter;
    private final Safeguards safeguards;
    private final SecretReferences secrets;

    public CommandExecutor(
            Binder binder,
            CommandSessions sessions,
            FailureReporter reporter,
            Safeguards safeguards,
            SecretReferences secrets) {
        this.binder = binder;
        this.sessions = sessions;
        this.reporter = reporter;
        this.safeguards = safeguards;
        this.secrets = secrets;
    }

    /** Whether {@code line} is a complete and valid command. */
    public boolean understands(SourceText line) {
        return parsed(line).isPresent();
    }

    /** {@code line} bound to its command; empty if it is not valid. */
    public Optional<ParsedCommand> parsed(SourceText line) {
        try {
            return Optional.of(binder.bind(line));
        } catch (BindException e) {
            return Optional.empty();
        }
    }

    /** Reports errors in typed lines, in which case none of the lines may run. Returns empty if there are no errors. */
    public Optional<Outcome> refuse(Lexed typed, Streams.Talk error) {
        boolean several = typed.lines().size() > 1;
        Outcome outcome = null;
        for (Finding fault : several && typed.faults().isEmpty() ? unbound(typed.lines()) : typed.faults()) {
            String line = several ? "line " + fault.position().line() + ", " : "";
            String place = line + "column " + fault.position().column();
            OperatorException refusal = fault.refusal(ExitCode.BAD_ARGUMENTS).at(place);
            reporter.report(refusal, error, false);
            outcome = Outcome.failed(refusal);
        }
        return Optional.ofNullable(outcome);
    }

    /** The errors of several lines, such as a paste, which are checked before the first one runs. */
    private List<Finding> unbound(List<SourceText> lines) {
        List<Finding> faults = new ArrayList<>();
        for (SourceText line : lines) {
            try {
                binder.bind(line);
            } catch (BindException e) {
                faults.add(e.fault());
            }
        }
        return faults;
    }

    /** How many commands have begun that may stop or start members. */
    public long disruptions() {
        return disruptions.get();
    }

    /** Binds and runs {@code line}. Failures are reported on {@code streams}. */
    public Outcome execute(SourceText line, Streams streams) {
        ParsedCommand bound;
        try {
            bound = streams.surface().terminal() ? binder.bindAtTerminal(line) : binder.bind(line);
        } catch (BindException e) {
            return report(e.asFailure(), streams, sessions.current());
        }
        return execute(bound, streams);
    }

    /** Like {@link #execute(SourceText, Streams)}, for a bound line. */
    public Outcome execute(ParsedCommand bound, Streams streams) {
        Session session = sessions.current();
        Session before = sessions.sessions().standing();
        try {
            ParsedCommand parsed = secrets.resolved(bound);
            session = sessions.overlaid(parsed);
            session = sessions.narrowed(session, parsed);
            countDisruption(parsed.command());
            run(parsed, new ProtectionGuard(safeguards.protection(), session, false), streams);
            sessions.questionsNote(before).ifPresent(streams.error()::line);
            return Outcome.DONE;
        } catch (LeaveException | BrokenPipeException e) {
            return new Outcome(ExitStatuses.MAPPER.apply(e).code(), true);
        } catch (Throwable thrown) {
            FailureException failure = sessions.withSafeHint(reporter.explain(thrown), bound, session);
            return report(sessions.withSelectionHint(failure, bound, session), streams, session);
        }
    }

    private void countDisruption(CommandSpec command) {
        if (command.effect() == Effect.DISRUPTS || (command.effect() == Effect.DESTROYS && command.longRunning())) {
            disruptions.incrementAndGet();
        }
    }

    /** For {@code outer}, a command that this executor is running. */
    public InnerCommands innerCommands(Invocation outer) {
        return new InnerCommandRunner((CommandInvocation) outer, this, binder, sessions);
    }

    void runInner(ParsedCommand parsed, ProtectionGuard guard, Streams streams) {
        countDisruption(parsed.command());
        try {
            run(parsed, guard, streams);
        } catch (LeaveException | BrokenPipeException e) {
            throw e;
        } catch (Throwable thrown) {
            throw reporter.explain(thrown);
        }
    }

    /** Runs {@code lines}, which use {@link #run}, and reports their failure on {@code streams}. */
    public Outcome reporting(Streams streams, Callable<Outcome> lines) {
        try {
            return lines.call();
        } catch (LeaveException | BrokenPipeException e) {
            return new Outcome(ExitStatuses.MAPPER.apply(e).code(), true);
        } catch (Throwable thrown) {
            return report(reporter.explain(thrown), streams, sessions.current());
        }
    }

    private Outcome report(FailureException failure, Streams streams, Session session) {
        reporter.report(failure, streams.error(), session.options().debug());
        return Outcome.failed(failure);
    }

    /** Reports the failure of a line of a script that continues. */
    public void report(FailureException failure, Streams streams) {
        report(failure, streams, sessions.current());
    }

    /** Runs a line of a script. Failures are not reported but thrown, with a message for the operator. */
    public void run(ParsedCommand bound, Streams streams) {
        try {
            ParsedCommand parsed = secrets.resolved(bound);
            Session session = sessions.narrowed(sessions.overlaid(parsed), parsed);
            run(parsed, new ProtectionGuard(safeguards.protection(), session, true), streams);
        } catch (LeaveException | BrokenPipeException e) {
            throw e;
        } catch (Throwable thrown) {
            throw reporter.explain(thrown);
        }
    }

    private void run(ParsedCommand parsed, ProtectionGuard guard, Streams streams) throws Exception {
        Session session = guard.session();
        parsed.command().requireSupported(session.options().format());
        parsed.remark().ifPresent(streams.error()::line);
        boolean paged = session.options().pager() && !guard.script();
        Streams shown = paged ? streams : streams.withoutPager();
        boolean dryScript = guard.script()
                && sessions.current().options().dryRun()
                && session.options().dryRun();
        OutputTarget target = dryScript ? OutputTarget.ofDryRun(parsed, shown) : OutputTarget.of(parsed, shown);
        target.take(output -> {
            CommandInvocation invocation = new CommandInvocation(parsed, guard, output);
            safeguards.audit().around(parsed, session, streams.error(), () -> {
                try (var _ = CommandScope.open(session, invocation::note);
                        var _ = KeptDownloads.open()) {
                    guard.pass(parsed, invocation);
                    execute(invocation, session);
                } catch (OperatorException e) {
                    endDryRun(e, invocation);
                } finally {
                    flush(output);
                }
            });
        });
    }

    /** The dry run of a command without a preview of its own succeeds when it reaches its first change. */
    private static void endDryRun(OperatorException thrown, CommandInvocation invocation) {
        if (!invocation.dryRun() || thrown.failure().refusal() != Refusal.DRY_RUN) {
            throw thrown;
        }
        invocation.note(thrown.failure().what());
    }

    private void execute(CommandInvocation invocation, Session session) throws Exception {
        sessions.under(session, () -> {
            invocation.runIn(binder.catalog());
            return true;
        });
        List<String> columns = invocation.shownColumns();
        if (!columns.isEmpty()) {
            binder.catalog().shownColumns().note(invocation.command(), columns);
        }
    }

    private static void flush(Streams streams) {
        try {
            streams.out().flush();
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "cannot write standard output: " + e.getMessage(), e);
        }
    }
}
