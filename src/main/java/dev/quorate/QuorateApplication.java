package dev.quorate;

import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.base.environment.ProgramVersion;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.console.background.PersistTime;
import dev.quorate.console.completion.script.CompletionCommands;
import dev.quorate.console.line.BindException;
import dev.quorate.console.line.ParsedCommand;
import dev.quorate.console.line.ScriptFlags;
import dev.quorate.console.line.ScriptVariables;
import dev.quorate.console.line.SourceText;
import dev.quorate.console.line.StartOptions;
import dev.quorate.console.run.DebugLog;
import dev.quorate.console.run.EtcdctlRun;
import dev.quorate.console.run.FailureReporter;
import dev.quorate.console.run.SecretReferences;
import dev.quorate.console.run.StandardStreams;
import dev.quorate.console.run.Streams;
import dev.quorate.console.script.Script;
import dev.quorate.console.script.ScriptReader;
import dev.quorate.console.script.ScriptRunner;
import dev.quorate.console.terminal.Memory;
import dev.quorate.console.terminal.ProcessScreen;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.EtcdctlMode;
import dev.quorate.session.Session;
import dev.quorate.session.Sessions;
import java.lang.Thread.UncaughtExceptionHandler;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The program: runs the console, one line or a script, and exits with its status. */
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
            return debug() ? chooseLogging() : choose();
        } catch (Exception e) {
            FailureException failure = console.reporter().explain(e);
            console.reporter().report(failure, launch.streams().error(), debug());
            return failure.exitStatus();
        }
    }

    private int chooseLogging() throws Exception {
        Path file = shared.stateDirectory().libraryLog();
        try (LibraryLog _ = LibraryLog.to(file)) {
            launch.streams().error().line("library debug messages are written to " + file);
            return choose();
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

    private int choose() throws Exception {
        adviseOnEnvironment();
        if (launch.arguments().isEmpty()) {
            return withoutCommand(StartOptions.none());
        }
        SourceText line = SourceText.ofArguments(launch.arguments());
        Optional<ParsedCommand> start = bindStart(line);
        if (start.isPresent()) {
            return withoutCommand(start.get());
        }
        return execute(line);
    }

    private int execute(SourceText line) {
        Optional<ParsedCommand> ofEtcdctl = asEtcdctl() ? console.executor().parsed(line) : Optional.empty();
        return ofEtcdctl
                .map(this::executeAsEtcdctl)
                .orElseGet(() -> console.executor().execute(line, streams()).status());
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

    private int withoutCommand(ParsedCommand given) throws Exception {
        ParsedCommand start = SecretReferences.in(launch.environment())
                .asking(console.questions())
                .resolved(given);
        if (start.get(StartOptions.VERSION)) {
            launch.streams().out().write((ProgramVersion.description() + "\n").getBytes(StandardCharsets.UTF_8));
            launch.streams().out().flush();
            return ExitCode.OK.status();
        }
        if (asEtcdctl() && start.get(StartOptions.LINES).isEmpty()) {
            return execute(SourceText.ofArguments(List.of("help")));
        }
        Sessions sessions = shared.sessions();
        if (start.get(StartOptions.LINES).isPresent() || !launch.inputIsTerminal()) {
            sessions.change(shared.resolver().overlay(sessions.standing(), start.settings()));
            return console.scriptRunner().run(script(start), ScriptRunner.Options.of(start), streams());
        }
        StartOptions.requireNoneOfScripts(start);
        sessions.change(shared.resolver().forConsole(start.settings()));
        return console.interactive().run();
    }

    private Script script(ParsedCommand start) {
        ScriptReader reader = console.scriptReader();
        ScriptVariables variables = ScriptFlags.variables(start, launch.environment());
        Streams.Talk error = launch.streams().error();
        return start.get(StartOptions.LINES)
                .map(lines -> reader.read("-c", lines, variables, error))
                .orElseGet(() -> reader.readStandardInput(launch.streams().in(), variables, error));
    }

    private Streams streams() {
        Streams streams = launch.streams().asking(console.questions());
        boolean atTerminal = launch.inputIsTerminal() && streams.surface().terminal();
        return atTerminal ? streams.showing(new ProcessScreen(launch.environment())) : streams;
    }
}
