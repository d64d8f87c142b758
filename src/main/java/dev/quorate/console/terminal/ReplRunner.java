package dev.quorate.console.terminal;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.DurationText;
import dev.quorate.console.history.History;
import dev.quorate.console.jobs.JobCommands;
import dev.quorate.console.jobs.Jobs;
import dev.quorate.console.line.Lexed;
import dev.quorate.console.line.Lexer;
import dev.quorate.console.line.ParsedCommand;
import dev.quorate.console.line.SourceText;
import dev.quorate.console.recording.Recording;
import dev.quorate.console.run.CommandExecutor;
import dev.quorate.console.run.ExitStatuses;
import dev.quorate.console.run.Outcome;
import dev.quorate.console.run.Streams;
import dev.quorate.console.script.PromptStatements;
import dev.quorate.diagnosis.prompt.ClusterHealth;
import dev.quorate.diagnosis.prompt.SeenHealth;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.ConsoleFlags;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.output.Folding;
import dev.quorate.session.OwnCertificate;
import dev.quorate.session.Protection;
import dev.quorate.session.Session;
import dev.quorate.session.StateDirectory;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jline.reader.EndOfFileException;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Terminal;
import org.jline.utils.AttributedString;
import org.springframework.shell.core.ShellRunner;

/** The interactive console: reads lines at the terminal and runs them, until the operator leaves. */
public record ReplRunner(
        CommandExecutor executor, LineAssistance assistance, History history, ConsoleServices surroundings)
        implements ShellRunner {

    private static final int MAX_FAILURES = 3;

    /** @param arguments the options of the program, which are in the session already */
    @Override
    public void run(String[] arguments) {
        Map<String, String> environment = surroundings.environment();
        try (Terminal terminal = Terminals.open(environment)) {
            ExitStatuses.endWith(new Console(terminal, TerminalStyle.of(terminal, environment)).run());
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "the terminal failed: " + e.getMessage(), e);
        }
    }

    /** The console while the terminal is open. */
    private final class Console {
        private final Terminal terminal;
        private final TerminalStyle style;
        private final PasswordGuard passwords = new PasswordGuard(executor, this::loginNeeded);
        private final ReaderHistory lines = new ReaderHistory(history, passwords::suspects);
        private final ConsoleReader reader;
        private final TerminalQuestions questions;
        private final PromptPainter painter;
        private final ClosableAction repaint = new ClosableAction(this::repaint);
        private final HealthWatch watch;
        private final Countdown countdown;
        private final PasteGuard pastes;
        private final Fence fence = assistance.fence();
        private final Jobs jobs = surroundings.jobs();
        private final PromptStatements statements = surroundings.statements();
        private final StateDirectory stateDirectory = StateDirectory.of(surroundings.environment());
        private final UnfinishedWork unfinished = new UnfinishedWork(stateDirectory.running(), fence);
        private final OwnCertificate certificate = new OwnCertificate();
        private volatile Optional<CommandStreams> running = Optional.empty();
        private int failures;

        /** False while the start-up file runs. */
        private boolean prompting;

        Console(Terminal terminal, TerminalStyle style) throws IOException {
            this.terminal = terminal;
            this.style = style;
            this.reader = new ConsoleReader(
                    terminal, assistance, lines, style, new Editor(terminal, surroundings.environment()));
            EditingMode.configure(reader, surroundings.environment());
            this.questions = new TerminalQuestions(terminal, () -> running);
            this.painter = new PromptPainter(style);
            this.watch = new HealthWatch(
                    surroundings.sessions(),
                    this::probe,
                    this::checked,
                    () -> running.filter(CommandStreams::hasScreen).isPresent());
            this.countdown = new Countdown(this::protection, repaint);
            this.pastes = new PasteGuard(terminal, questions, this::protection);
        }

        int run() {
            surroundings.questions().become(questions);
            surroundings.recording().attach(statements);
            new StartupFile(stateDirectory.startupFile(), line -> TerminalText.line(terminal, line))
                    .run(typed -> run(typed, _ -> true));
            prompting = true;
            if (history.entries().isEmpty()) {
                Greeting.of(surroundings.sessions().standing()).forEach(line -> TerminalText.line(terminal, line));
            }
            unfinished.takeReport().forEach(line -> TerminalText.line(terminal, line));
            jobs.onNotice(watch::refresh);
            watch.start();
            countdown.start();
            try (repaint;
                    watch;
                    countdown) {
                while (true) {
                    long disruptions = executor.disruptions();
                    Outcome outcome = read().map(this::runTyped).orElse(new Outcome(ExitCode.OK.status(), true));
                    if (outcome.leave() && new LeaveGuard(terminal, questions, jobs).allows()) {
                        stopJobs().forEach(line -> TerminalText.line(terminal, line));
                        return outcome.status();
                    }
                    if (outcome.succeeded()) {
                        watch.commandSucceeded();
                    }
                    if (executor.disruptions() != disruptions) {
                        watch.forget();
                    }
                    watch.refresh();
                    Memory.giveBack();
                }
            } finally {
                stopJobs();
            }
        }

        private List<String> stopJobs() {
            unfinished.leave();
            return jobs.stopAll();
        }

        /** Shows the health first, because reading a certificate takes a while the first time. */
        private boolean loginNeeded() {
            return watch.health().filter(SeenHealth.LogIn.class::isInstance).isPresent();
        }

        private Optional<SeenHealth> probe() throws Exception {
            Optional<SeenHealth> seen = surroundings.health().probe();
            if (seen.orElse(null) instanceof ClusterHealth health && health.healthy() == health.total()) {
                surroundings.certificateUser().refresh(surroundings.sessions().standing(), watch.epoch());
            }
            return seen;
        }

        private void checked() {
            repaint.run();
            fence.guard(() -> certificate.refresh(surroundings.sessions().standing()));
            repaint.run();
        }

        private List<String> notices() {
            int columns = terminal.getColumns() > 0 ? terminal.getColumns() : Integer.MAX_VALUE;
            return jobs.takeNotices().stream()
                    .flatMap(notice -> Folding.fold(notice, columns).stream())
                    .toList();
        }

        private PromptFacts facts() {
            Session session = surroundings.sessions().standing();
            Optional<Long> days = certificate
                    .of(session)
                    .map(own -> own.validity().daysLeft(surroundings.clock().instant()));
            return new PromptFacts(
                    session,
                    watch.health(),
                    protection(),
                    days,
                    jobs.running(),
                    surroundings.recording().isRunning(),
                    surroundings.certificateUser().of(session));
        }

        private AttributedString prompt() {
            return fence.guard(() -> painter.paint(facts(), terminal.getColumns()), new AttributedString("quorate > "));
        }

        private Protection.State protection() {
            return surroundings.protection().of(surroundings.sessions().standing());
        }

        private void repaint() {
            fence.guard(() -> reader.writeAbove(this::notices));
            fence.guard(() -> reader.replacePrompt(prompt()));
        }

        /**
         * The line that was typed, or empty if the operator leaves with Ctrl-D. Ctrl-C returns an empty line. So does a bug
         * in quorate, unless it occurs several times in a row.
         */
        private Optional<String> read() {
            notices().forEach(notice -> TerminalText.line(terminal, notice));
            fence.guard(lines::follow);
            try {
                String typed = reader.read(prompt());
                failures = 0;
                return Optional.of(typed);
            } catch (UserInterruptException e) {
                Thread.interrupted();
                return Optional.of("");
            } catch (EndOfFileException e) {
                return Optional.empty();
            } catch (RuntimeException e) {
                if (failures++ >= MAX_FAILURES) {
                    throw e;
                }
                fence.note(e);
                return Optional.of("");
            }
        }

        private Outcome runTyped(String typed) {
            Outcome outcome = runIfAllowed(typed);
            if (!outcome.succeeded()) {
                fence.guard(() -> history.failed(typed.strip(), outcome.status()));
            }
            return outcome;
        }

        private Outcome runIfAllowed(String typed) {
            if (passwords.suspects(typed)) {
                TerminalText.line(
                        terminal,
                        "not a valid command; it was not saved in the history, because it may be a password; to log"
                                + " in, run set user NAME");
                return new Outcome(ExitCode.BAD_ARGUMENTS.status(), false);
            }
            if (lines.lacksSecret(typed)) {
                TerminalText.line(
                        terminal,
                        "not run: *** replaces a value that the history did not save; type the real value instead");
                return new Outcome(ExitCode.BAD_ARGUMENTS.status(), false);
            }
            return run(typed, commands -> pastes.allows(typed, commands));
        }

        /** @param allowed is asked before the commands of {@code typed} run */
        private Outcome run(String typed, Predicate<List<SourceText>> allowed) {
            Lexed plain = Lexer.lexTyped(typed);
            if (plain.faults().isEmpty() && PromptStatements.areAmong(plain.lines())) {
                return allowed.test(plain.lines()) ? runStatements(typed, plain) : Outcome.DONE;
            }
            Optional<Lexed> filled = plain.faults().isEmpty() ? statements.filled(typed) : Optional.empty();
            Lexed lexed = filled.orElse(plain);
            Optional<Outcome> refused = executor.refuse(lexed, text -> TerminalText.line(terminal, text));
            if (refused.isPresent()) {
                sayThatNoneWasRun(lexed.lines().size());
                return refused.get();
            }
            List<SourceText> lines = lexed.lines();
            return allowed.test(lines) ? runAll(lines, filled.isPresent()) : Outcome.DONE;
        }

        /** Runs lines that were typed or pasted together, until one fails. */
        private Outcome runAll(List<SourceText> typed, boolean variables) {
            Outcome outcome = Outcome.DONE;
            for (int index = 0; index < typed.size(); index++) {
                SourceText line = typed.get(index);
                if (typed.size() > 1) {
                    TerminalText.line(terminal, style.choose("› ", "> ") + line.text());
                }
                outcome = runOne(line, variables);
                int left = typed.size() - index - 1;
                if (outcome.leave() || !outcome.succeeded() && left > 0) {
                    sayWhatWasNotRun(left);
                    return outcome;
                }
            }
            return outcome;
        }

        private void sayThatNoneWasRun(int count) {
            if (count > 1) {
                TerminalText.line(terminal, "none of the " + count + " commands was run");
            }
        }

        private void sayWhatWasNotRun(int left) {
            if (left > 0) {
                TerminalText.line(
                        terminal,
                        left == 1 ? "1 remaining command was not run" : left + " remaining commands were not run");
            }
        }

        private Outcome runStatements(String typed, Lexed lexed) {
            SourceText whole = lexed.lines().getFirst().spanning(typed.strip());
            return inForeground(
                    whole,
                    (streams, own) -> surroundings
                            .recording()
                            .of(
                                    new Recording.Typed(whole, true),
                                    streams.error(),
                                    () -> statements.run(typed, streams),
                                    own::endedByOperator));
        }

        /** @param variables whether the values of variables were put into it */
        private Outcome runOne(SourceText line, boolean variables) {
            Runnable ended = isLongChange(line) ? remember(line) : () -> {};
            Outcome outcome = inForeground(line, (streams, own) -> execute(line, variables, streams, own));
            // Only a signal that ends the console interrupts this thread.
            if (!Thread.currentThread().isInterrupted()) {
                ended.run();
            }
            return outcome;
        }

        private Outcome inForeground(SourceText line, BiFunction<Streams, CommandStreams, Outcome> run) {
            CommandStreams lineStreams = new CommandStreams(terminal, style, surroundings.environment());
            Streams streams = lineStreams.streams(questions, surroundings.questions());
            running = Optional.of(lineStreams);
            boolean timed = prompting && isTiming();
            long begin = System.nanoTime();
            Outcome outcome = new Foreground(terminal, history.safe(line.text()), lineStreams)
                    .run(() -> run.apply(streams, lineStreams));
            lineStreams.status().show("");
            running = Optional.empty();
            passwords.ended(outcome);
            if (timed && isTiming() && !outcome.leave()) {
                showTime(Duration.ofNanos(System.nanoTime() - begin));
            }
            return outcome;
        }

        private boolean isTiming() {
            return surroundings.sessions().standing().options().timing();
        }

        private void showTime(Duration took) {
            String millis = String.format(Locale.ROOT, "%.1f ms", took.toNanos() / 1e6);
            reader.beginLine();
            TerminalText.line(terminal, "Time: " + (took.toSeconds() == 0 ? millis : DurationText.seconds(took)));
        }

        private boolean isLongChange(SourceText line) {
            return !line.background()
                    && executor.parsed(line)
                            .map(ParsedCommand::command)
                            .filter(command -> command.longRunning() && command.effect() != Effect.READS)
                            .isPresent();
        }

        private Runnable remember(SourceText line) {
            return unfinished.begin(surroundings.sessions().standing().shownName(), history.safe(line.text()));
        }

        /** An invalid line is reported at once, even if it was meant as a job. */
        private Outcome execute(SourceText typed, boolean variables, Streams streams, CommandStreams own) {
            Optional<ParsedCommand> parsed = executor.parsed(typed);
            SourceText line =
                    parsed.filter(bound -> bound.get(ConsoleFlags.BACKGROUND)).isPresent()
                            ? typed.inBackground()
                            : typed;
            Optional<CommandSpec> command = parsed.map(ParsedCommand::command);
            Supplier<Outcome> run = line.background() && command.isPresent()
                    ? () -> startJob(line, streams)
                    : () -> statements.withVariables(() -> executor.execute(line, streams));
            return command.filter(JobCommands::actsOnJob).isPresent()
                    ? run.get()
                    : surroundings
                            .recording()
                            .of(new Recording.Typed(line, variables), streams.error(), run, own::endedByOperator);
        }

        private Outcome startJob(SourceText line, Streams streams) {
            Runnable ended = remember(line);
            int number = jobs.start(history.safe(line.text()), streams.surface(), own -> {
                Outcome outcome = statements.withVariables(() -> executor.execute(line, own));
                ended.run();
                return outcome;
            });
            streams.error()
                    .line("[%d] started in the background; use fg %d to see its output, or stop %d to stop it"
                            .formatted(number, number, number));
            return Outcome.DONE;
        }
    }
}
