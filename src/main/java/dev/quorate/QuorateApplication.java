package dev.quorate;

import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.base.environment.ProgramVersion;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.console.background.PersistTime;
import dev.quorate.console.completion.script.CompletionCommands;
import dev.quorate.console.line.BindException;
import dev.quorate.console.line.ParsedCommand;
import dev.quorate.console.line.SourceText;
import dev.quorate.console.line.StartOptions;
import dev.quorate.console.run.DebugLog;
import dev.quorate.console.run.EtcdctlRun;
import dev.quorate.console.run.ExitStatuses;
import dev.quorate.console.run.FailureReporter;
import dev.quorate.console.run.SecretReferences;
import dev.quorate.console.run.SingleCommandRunner;
import dev.quorate.console.run.StandardStreams;
import dev.quorate.console.run.Streams;
import dev.quorate.console.script.InputScriptRunner;
import dev.quorate.console.terminal.Memory;
import dev.quorate.console.terminal.ProcessScreen;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.EtcdctlMode;
import dev.quorate.session.Session;
import dev.quorate.session.Sessions;
import java.io.IOException;
import java.lang.Thread.UncaughtExceptionHandler;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.shell.core.ShellRunner;

/** The program: picks the {@link ShellRunner} for the prompt, a single command or a script, and exits with its status. */
public final class QuorateApplication {

    /** The launcher sets this when it is called etcdctl. Programs that a line starts would inherit a variable. */
    private static final String CALLED_ETCDCTL = "quorate.called-etcdctl";

    private final ProgramStart launch;
    private final GracefulShutdown shutdown;
    private final SharedServices shared;
    private final ConsoleWiring console;

    private QuorateApplication(ProgramStart launch, QuorateWiring program, GracefulShutdown shutdown) {
        this.launch = launch;
        this.shutdown = shutdown;
        this.shared = program.shared();
        this.console = program.console();
    }

    public static void main(String[] arguments) {
        System.exit(runProcess(arguments));
    }

    /** Runs the program with the streams and the environment of this process, and returns its exit status. */
    static int runProcess(String[] arguments) {
        List<String> words = List.of(arguments);
        boolean connects = FrequentCommand.in(words).orElse(FrequentCommand.VERSION) != FrequentCommand.VERSION;
        if (connects && !words.contains("--debug")) {
            LibraryLog.discard();
            GrpcClients.preload();
        }
        Memory.limitGrowth();
        return GracefulShutdown.guarding(shutdown -> run(arguments, shutdown));
    }

    private static int run(String[] arguments, GracefulShutdown shutdown) {
        ProcessWords words = ProcessWords.ofThisProcess();
        Map<String, String> environment = new HashMap<>(words.environment(System.getenv()));
        if (Boolean.getBoolean(CALLED_ETCDCTL)) {
            environment.put(EtcdctlMode.VARIABLE, "1");
        }
        Streams streams = StandardStreams.open(environment);
        List<String> given;
        try {
            given = words.arguments(List.of(arguments));
        } catch (OperatorException e) {
            new FailureReporter().report(e, streams.error(), false);
            return e.exitStatus();
        }
        return run(new ProgramStart(given, environment, streams, StandardStreams.inputIsTerminal()), shutdown);
    }

    /** Runs the program to its end and returns its exit status. */
    public static int run(ProgramStart launch) {
        return run(launch, new GracefulShutdown());
    }

    /** Like {@link #run(ProgramStart)}, for one of several programs in this process. */
    static int run(ProgramStart launch, QuorateWiring program) {
        return new QuorateApplication(launch, program, new GracefulShutdown()).start();
    }

    private static int run(ProgramStart launch, GracefulShutdown shutdown) {
        LibraryLog.discard();
        UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
        try (QuorateWiring program = QuorateWiring.of(launch)) {
            QuorateApplication application = new QuorateApplication(launch, program, shutdown);
            Thread.setDefaultUncaughtExceptionHandler((thread, thrown) -> application.note(thread, thrown));
            return application.start();
        } finally {
            Thread.setDefaultUncaughtExceptionHandler(before);
        }
    }

    /** Logs the bug in quorate that ended a background thread. The current line and the screen are not affected. */
    private void note(Thread thread, Throwable thrown) {
        new DebugLog(shared.stateDirectory().debugLog(), shared.clock()).note(thrown);
        if (debug()) {
            launch.streams().error().line("thread " + thread.getName() + " failed: " + thrown);
        }
    }

    private int start() {
        try {
            if (debug()) {
                runWithLibraryLog();
            } else {
                runShell();
            }
            return ExitCode.OK.status();
        } catch (Exception e) {
            if (!ExitStatuses.endsQuietly(e)) {
                console.reporter()
                        .report(console.reporter().explain(e), launch.streams().error(), debug());
            }
            return ExitStatuses.MAPPER.apply(e).code();
        }
    }

    private void runWithLibraryLog() throws Exception {
        Path file = shared.stateDirectory().libraryLog();
        try (LibraryLog _ = LibraryLog.to(file)) {
            launch.streams().error().line("library debug messages are written to " + file);
            runShell();
        }
    }

    private boolean debug() {
        return launch.arguments().contains("--debug") && !completes();
    }

    /** Whether a shell started the program to complete a line. The shell would show any other output. */
    private boolean completes() {
        return !launch.arguments().isEmpty() && launch.arguments().getFirst().equals(CompletionCommands.PROPOSES);
    }

    private void adviseOnEnvironment() {
        if (completes()) {
            return;
        }
        var _ = PersistTime.of(launch.environment());
        shared.resolver()
                .environmentAdvice()
                .forEach(sentence -> launch.streams().error().line("Warning: " + sentence));
    }

    private void runShell() throws Exception {
        adviseOnEnvironment();
        Optional<ParsedCommand> start = launch.arguments().isEmpty()
                ? Optional.of(StartOptions.none())
                : bindStart(SourceText.ofArguments(launch.arguments()));
        ShellRunner runner = start.isPresent() ? withoutCommand(start.get()) : singleCommand();
        runner.run(launch.arguments().toArray(new String[0]));
    }

    private ShellRunner singleCommand() {
        return new SingleCommandRunner(
                console.executor(), streams(), asEtcdctl() ? Optional.of(this::executeAsEtcdctl) : Optional.empty());
    }

    private boolean asEtcdctl() {
        return EtcdctlMode.isOn(launch.environment());
    }

    private int executeAsEtcdctl(ParsedCommand parsed) {
        if (EtcdctlRun.handlesSignals(parsed)) {
            shutdown.leaveToProgram();
        }
        Supplier<Session> session =
                () -> shared.resolver().overlay(shared.sessions().standing(), parsed.settings());
        return new EtcdctlRun(console.executor(), console.reporter(), debug()).run(parsed, session, streams());
    }

    private Optional<ParsedCommand> bindStart(SourceText line) {
        try {
            return console.binder().bindStart(line);
        } catch (BindException e) {
            throw e.asFailure();
        }
    }

    private ShellRunner withoutCommand(ParsedCommand given) {
        ParsedCommand start = SecretReferences.in(launch.environment())
                .asking(console.questions())
                .resolved(given);
        if (start.get(StartOptions.VERSION)) {
            return _ -> printVersion();
        }
        if (asEtcdctl() && start.get(StartOptions.LINES).isEmpty()) {
            return _ -> singleCommand().run(new String[] {"help"});
        }
        Sessions sessions = shared.sessions();
        if (start.get(StartOptions.LINES).isPresent() || !launch.inputIsTerminal()) {
            sessions.change(shared.resolver().overlay(sessions.standing(), start.settings()));
            return new InputScriptRunner(
                    console.scriptReader(), console.scriptRunner(), start, launch.environment(), streams());
        }
        StartOptions.requireNoneOfScripts(start);
        sessions.change(shared.resolver().forConsole(start.settings()));
        return console.interactive();
    }

    private void printVersion() throws IOException {
        launch.streams().out().write((ProgramVersion.description() + "\n").getBytes(StandardCharsets.UTF_8));
        launch.streams().out().flush();
    }

    private Streams streams() {
        Streams streams = launch.streams().asking(console.questions());
        boolean atTerminal = launch.inputIsTerminal() && streams.surface().terminal();
        return atTerminal ? streams.showing(new ProcessScreen(launch.environment())) : streams;
    }
}
