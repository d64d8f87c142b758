package dev.quorate.console.run;

import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.console.line.Binder;
import dev.quorate.console.line.Lexer;
import dev.quorate.console.line.ParsedCommand;
import dev.quorate.kernel.command.DryRunResult;
import dev.quorate.kernel.command.DryRuns;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.output.Surface;
import dev.quorate.session.Protection;
import dev.quorate.session.Session;
import dev.quorate.session.SessionResolver;
import dev.quorate.session.Sessions;
import dev.quorate.session.SettingName;
import dev.quorate.session.SettingValues;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Runs the real dry runs of commands, all at the same time, each in a copy of the current session. */
public record SilentDryRuns(Binder binder, SessionResolver resolver, Sessions sessions, Protection protection)
        implements DryRuns {

    /** How long a dry run that has timed out may take to delete its temporary files. */
    private static final Duration CLEANUP_TIMEOUT = Duration.ofSeconds(3);

    private static final Set<ExitCode> COULD_NOT_INSPECT = Set.of(ExitCode.BAD_CONNECTION, ExitCode.IO);
    private static final Set<Refusal> NO_ANSWER = Set.of(Refusal.UNANSWERED, Refusal.IN_DOUBT, Refusal.NOT_ASKED);

    @Override
    public Map<String, DryRunResult> of(List<String> commands, Duration timeout) throws InterruptedException {
        Session session = sessions.current();
        List<Callable<DryRunResult>> tasks = commands.stream()
                .<Callable<DryRunResult>>map(command -> () -> run(command, session))
                .toList();
        ExecutorService threads = Daemons.perTask("dry run");
        try {
            List<Future<DryRunResult>> runs = threads.invokeAll(tasks, timeout.toMillis(), TimeUnit.MILLISECONDS);
            Map<String, DryRunResult> results = new HashMap<>();
            for (int index = 0; index < runs.size(); index++) {
                results.put(commands.get(index), result(runs.get(index)));
            }
            return results;
        } finally {
            threads.shutdownNow();
            threads.awaitTermination(CLEANUP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private static DryRunResult result(Future<DryRunResult> run) {
        return switch (run.state()) {
            case SUCCESS -> run.resultNow();
            case FAILED ->
                DryRunResult.unknown(
                        new FailureReporter().explain(run.exceptionNow()).failure());
            case CANCELLED, RUNNING -> DryRunResult.unknown(Failure.of(ExitCode.ERROR, "it took too long"));
        };
    }

    private DryRunResult run(String command, Session current) throws Exception {
        ParsedCommand parsed = binder.bind(Lexer.lex(command).lines().getFirst());
        if (parsed.command().effectOf().apply(parsed) == Effect.READS) {
            return DryRunResult.CHANGES; // it needs no dry run, and may have none
        }
        Session session = resolver.overlay(
                current,
                withoutOwnLogin(parsed.settings(), current)
                        .with(SettingName.DRY_RUN, "true")
                        .with(SettingName.YES, "true")
                        .with(SettingName.WRITE_OUT, "simple"));
        var streams = new Streams(
                InputStream.nullInputStream(),
                OutputStream.nullOutputStream(),
                _ -> {},
                Surface.PIPE,
                new NoQuestions());
        var invocation = new CommandInvocation(parsed, new ProtectionGuard(protection, session, true), streams);
        try {
            sessions.under(
                    session,
                    () -> sessions.script(() -> {
                        invocation.runIn(binder.catalog());
                        return true;
                    }));
            return combined(invocation.dryRunResults());
        } catch (OperatorException e) {
            DryRunResult planned = combined(invocation.dryRunResults());
            return planned.obstacles().isEmpty() ? ofFailure(e.failure()) : planned;
        }
    }

    /** An advised command repeats the user of the current line, which has the password already. */
    private static SettingValues withoutOwnLogin(SettingValues settings, Session current) {
        Optional<String> user = settings.find(SettingName.USER);
        return user.isPresent()
                        && current.layers()
                                .line()
                                .find(SettingName.USER)
                                .filter(own -> (own + ":").startsWith(user.get() + ":"))
                                .isPresent()
                ? settings.overlaidBy(current.layers()
                        .line()
                        .only(SettingName.Part.CONNECTION)
                        .without(SettingName.ENDPOINTS))
                : settings;
    }

    /** A command without a plan has not objected. */
    private static DryRunResult combined(List<DryRunResult> plans) {
        return new DryRunResult(
                plans.isEmpty() || plans.stream().anyMatch(DryRunResult::changes),
                plans.stream().flatMap(plan -> plan.obstacles().stream()).toList(),
                plans.stream().flatMap(plan -> plan.sideEffects().stream()).toList());
    }

    private static DryRunResult ofFailure(Failure failure) {
        if (failure.refusal() == Refusal.DRY_RUN) {
            return DryRunResult.CHANGES;
        }
        boolean unknown = COULD_NOT_INSPECT.contains(failure.exitCode()) || NO_ANSWER.contains(failure.refusal());
        return unknown ? DryRunResult.unknown(failure) : DryRunResult.refused(failure);
    }

    private static final class NoQuestions implements Questions {

        @Override
        public boolean person() {
            return false;
        }

        @Override
        public String readLine(String prompt) {
            throw needs("an answer");
        }

        @Override
        public char[] readSecret(String prompt) {
            throw needs("a password or passphrase");
        }

        private static OperatorException needs(String input) {
            return new OperatorException(
                    new Failure("it asks for " + input, Hint.NONE, ExitCode.INVALID_INPUT, Refusal.NOT_ASKED));
        }
    }
}
