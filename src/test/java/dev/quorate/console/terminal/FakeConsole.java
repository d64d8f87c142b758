package dev.quorate.console.terminal;

import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.time.Sleeper;
import dev.quorate.base.time.WorkingClock;
import dev.quorate.console.completion.CompletionSource;
import dev.quorate.console.completion.LineCompletion;
import dev.quorate.console.completion.LineHints;
import dev.quorate.console.completion.Proposal;
import dev.quorate.console.completion.Proposals;
import dev.quorate.console.condition.Conditions;
import dev.quorate.console.condition.FakeFacts;
import dev.quorate.console.history.History;
import dev.quorate.console.jobs.JobCommands;
import dev.quorate.console.jobs.Jobs;
import dev.quorate.console.line.Binder;
import dev.quorate.console.line.CommandCatalog;
import dev.quorate.console.line.SafeText;
import dev.quorate.console.recording.FakeValues;
import dev.quorate.console.recording.Recording;
import dev.quorate.console.recording.RecordingCommands;
import dev.quorate.console.repeat.EveryCommands;
import dev.quorate.console.run.ActiveQuestions;
import dev.quorate.console.run.AuditTrail;
import dev.quorate.console.run.CommandExecutor;
import dev.quorate.console.run.CommandSessions;
import dev.quorate.console.run.DebugLog;
import dev.quorate.console.run.FailureReporter;
import dev.quorate.console.run.LeaveException;
import dev.quorate.console.run.Safeguards;
import dev.quorate.console.run.ScreenCommands;
import dev.quorate.console.run.SecretReferences;
import dev.quorate.console.run.ShellEscape;
import dev.quorate.console.run.StandardStreams;
import dev.quorate.console.script.CommandChecker;
import dev.quorate.console.script.PromptStatements;
import dev.quorate.console.script.ScriptReader;
import dev.quorate.console.script.ScriptRunner;
import dev.quorate.diagnosis.prompt.CertificateUser;
import dev.quorate.diagnosis.prompt.ClusterHealth;
import dev.quorate.diagnosis.prompt.SeenHealth;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import dev.quorate.session.Connections;
import dev.quorate.session.ContextStore;
import dev.quorate.session.Protection;
import dev.quorate.session.SessionResolver;
import dev.quorate.session.Sessions;
import dev.quorate.session.StateDirectory;
import dev.quorate.session.audit.AuditLog;
import dev.quorate.session.audit.Auditor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The console with commands that need no cluster, to be run on a terminal of its own. */
final class FakeConsole {

    static final String INTERRUPTED = "interrupted";

    private static final Argument<List<String>> WORDS = Argument.rest("word", ValueTypes.TEXT, "anything");
    private static final Argument<String> KEY = Argument.required("key", ValueTypes.KEY, "the key");
    private static final Argument<String> VALUE = Argument.required("value", ValueTypes.DATA, "the value");
    private static final Flag<Boolean> PREFIX = Flag.bool("prefix", "get keys by their prefix");
    private static final Flag<Long> LIMIT = Flag.value("limit", ValueTypes.INT64, 0L, "the most results");
    private static final Flag<OutputFormat> FORM =
            Flag.value("form", ValueTypes.choice(OutputFormat.class), OutputFormat.AUTO, "how it looks");

    private static final TableView NUMBERS = new TableView() {
        @Override
        public Tree tree() {
            return Tree.of(100);
        }

        @Override
        public Table table() {
            return new Table(
                    List.of("number", "last digit"),
                    IntStream.rangeClosed(1, 100)
                            .mapToObj(number -> List.of("no" + number, String.valueOf(number % 10)))
                            .toList());
        }
    };

    private static final AtomicInteger RUNS = new AtomicInteger();

    private FakeConsole() {}

    public static void main(String[] arguments) {
        Map<String, String> environment = System.getenv();
        StateDirectory stateDirectory = StateDirectory.of(environment);
        ContextStore contexts = new ContextStore(stateDirectory);
        SessionResolver resolver = new SessionResolver(environment, contexts);
        Sessions sessions = new Sessions(resolver.forOneLine());
        Clock clock = Clock.systemUTC();
        AtomicReference<Binder> lines = new AtomicReference<>();
        AtomicReference<CommandExecutor> executors = new AtomicReference<>();
        EveryCommands every = new EveryCommands(lines::get, executors::get, clock);
        WorkingClock working = new WorkingClock(clock);
        ActiveQuestions questions =
                new ActiveQuestions(StandardStreams.open(environment).questions(), working);
        Jobs jobs = new Jobs(() -> sessions, questions, working);
        Recording recording = new Recording(sessions, clock, lines::get, new FakeValues(List.of()));
        Binder binder = new Binder(new CommandCatalog(Stream.of(
                        commands(),
                        every.commands(),
                        new JobCommands(jobs, Map.of()).commands(),
                        new ScreenCommands().commands(),
                        new RecordingCommands(recording).commands())
                .flatMap(List::stream)
                .toList()));
        lines.set(binder);
        Protection protection = new Protection(contexts, clock);
        SafeText text = new SafeText(binder.catalog());
        AuditTrail audit = new AuditTrail(new Auditor(new AuditLog(stateDirectory.audit()), clock, "tester"), text);
        CommandExecutor executor = new CommandExecutor(
                binder,
                new CommandSessions(sessions, resolver, names -> names),
                new FailureReporter(),
                new Safeguards(audit, protection),
                SecretReferences.in(environment));
        executors.set(executor);
        LineAssistance assistance = new LineAssistance(
                new LineCompletion(binder, sources()),
                new LineHints(binder),
                new Fence(new DebugLog(stateDirectory.debugLog(), clock)));
        ReplRunner prompt = new ReplRunner(
                executor,
                assistance,
                new History(stateDirectory, sessions, clock, () -> text),
                new ConsoleServices(
                        sessions,
                        FakeConsole::health,
                        new CertificateUser(new Connections(sessions, new GrpcClients()), clock),
                        protection,
                        questions,
                        recording,
                        jobs,
                        statements(
                                executor,
                                new CommandChecker(binder, () -> false, SecretReferences.in(environment)),
                                sessions,
                                text),
                        clock,
                        environment));
        try {
            prompt.run(arguments);
        } catch (LeaveException e) {
            System.exit(e.status());
        }
        System.exit(0);
    }

    private static PromptStatements statements(
            CommandExecutor executor, CommandChecker lines, Sessions sessions, SafeText text) {
        Conditions conditions = new Conditions(new FakeFacts(), Clock.systemUTC(), Sleeper.real());
        return new PromptStatements(
                () -> new ScriptReader(lines),
                () -> new ScriptRunner(
                        executor,
                        lines,
                        conditions,
                        sessions,
                        new SessionResolver(Map.of(), new ContextStore(StateDirectory.of(System.getenv()))),
                        text,
                        Optional::empty),
                Map.of());
    }

    private static List<CompletionSource> sources() {
        List<CompletionSource> sources = new ArrayList<>();
        sources.add(new FakeKeys());
        for (CompletionKind kind : HostileNames.KINDS) {
            sources.add(new HostileNames(kind));
        }
        return sources;
    }

    private static Optional<SeenHealth> health() {
        String alarm = System.getenv("FAKE_ALARM");
        String leader = System.getenv().containsKey("FAKE_HOSTILE") ? HostileNames.NAMES.getFirst() : "etcd1";
        return Optional.of(new ClusterHealth(
                Optional.empty(),
                2,
                2,
                3,
                true,
                Optional.of(leader),
                alarm == null ? List.of() : List.of(alarm),
                Diagnosis.of(ClusterCondition.DEGRADED)));
    }

    /** A command for each kind of names, all of which somebody chose who means no good. */
    private static CommandSpec naming(CompletionKind kind) {
        Argument<Optional<String>> name =
                Argument.optional("name", ValueTypes.KEY.named("name").completing(kind), "a name");
        return CommandSpec.named("name " + kind.name().toLowerCase(Locale.ROOT), "Takes a name")
                .arguments(VALUE, name)
                .runs(invocation -> write(
                        invocation, "took " + Quoting.of(invocation.get(name).orElseThrow()) + "\n"));
    }

    private static List<CommandSpec> commands() {
        return Stream.of(
                        HostileNames.KINDS.stream().map(FakeConsole::naming),
                        ordinary().stream(),
                        new ShellEscape().commands().stream())
                .flatMap(commands -> commands)
                .toList();
    }

    private static List<CommandSpec> ordinary() {
        return List.of(
                CommandSpec.named("flood", "Writes without end").runs(FakeConsole::flood),
                CommandSpec.named("raw", "Writes a hostile name as it is, and asks and fails with it")
                        .arguments(WORDS)
                        .runs(FakeConsole::raw),
                CommandSpec.named("echo", "Writes its words in brackets")
                        .arguments(WORDS)
                        .runs(invocation -> write(invocation, "[" + String.join("][", invocation.get(WORDS)) + "]\n")),
                CommandSpec.named("numbers", "Lists a hundred numbers").runs(invocation -> invocation.print(NUMBERS)),
                CommandSpec.named("count", "Counts how often it was run")
                        .runs(invocation -> write(invocation, "runs so far: " + RUNS.incrementAndGet() + "\n")),
                CommandSpec.named("length", "Counts characters")
                        .arguments(VALUE)
                        .runs(invocation ->
                                invocation.note(invocation.get(VALUE).length() + " characters")),
                CommandSpec.named("progress", "Shows progress, asks, and waits").runs(FakeConsole::progress),
                CommandSpec.named("unended", "Writes no line end").runs(invocation -> write(invocation, "no line end")),
                CommandSpec.named("get", "Gets a key")
                        .arguments(KEY)
                        .flags(PREFIX, LIMIT, FORM)
                        .runs(invocation -> write(invocation, "value of " + invocation.get(KEY) + "\n")),
                CommandSpec.named("put", "Puts a key").arguments(KEY, VALUE).runs(invocation -> invocation.note("OK")),
                CommandSpec.named("store", "Reads standard input").runs(FakeConsole::store),
                CommandSpec.named("member list", "Lists members").runs(invocation -> invocation.note("members")),
                CommandSpec.named("member add", "Adds a member")
                        .arguments(KEY)
                        .runs(invocation -> invocation.note("added")),
                CommandSpec.named("wait", "Waits until it is interrupted").runs(FakeConsole::await),
                CommandSpec.named("hang", "Waits without output").runs(invocation -> new CountDownLatch(1).await()),
                CommandSpec.named("stubborn", "Waits and does not mind interruptions")
                        .runs(FakeConsole::awaitStubbornly),
                CommandSpec.named("ask", "Asks for a name")
                        .runs(invocation -> invocation.note("hello " + invocation.readLine("name? (100%) "))),
                CommandSpec.named("secret", "Asks for a secret")
                        .runs(invocation -> invocation.note("secret of " + invocation.readSecret("secret: ").length)),
                CommandSpec.named("verify", "Asks for a secret, then waits").runs(invocation -> {
                    invocation.readSecret("secret: ");
                    await(invocation);
                }),
                CommandSpec.named("confirm", "Shows a table and asks").runs(invocation -> {
                    invocation.preview(NUMBERS);
                    invocation.readLine("sure? ");
                }),
                CommandSpec.named("login", "Is refused for a wrong password").runs(invocation -> {
                    throw new OperatorException(
                            new Failure("wrong password", Hint.NONE, ExitCode.ERROR, Refusal.WRONG_PASSWORD));
                }),
                CommandSpec.named("fail", "Fails").runs(invocation -> {
                    throw new IllegalStateException("as told");
                }));
    }

    /** Creates a file once Ctrl-C has reached the line, which a terminal that is held cannot show. */
    private static void reportInterruption(Thread line) {
        while (line.isAlive() && !line.isInterrupted()) {
            LockSupport.parkNanos(1_000_000);
        }
        try {
            Files.writeString(Path.of(System.getenv("QUORATE_HOME"), INTERRUPTED), "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void flood(Invocation invocation) throws IOException {
        Thread line = Thread.currentThread();
        Thread.ofPlatform().daemon().start(() -> reportInterruption(line));
        byte[] much = "a line of a flood that does not end\n".repeat(5_000).getBytes(StandardCharsets.UTF_8);
        while (true) {
            invocation.output().write(much);
        }
    }

    private static void raw(Invocation invocation) {
        for (String name : HostileNames.NAMES) {
            write(invocation, "data " + name + "\n");
            invocation.note("note " + name);
            invocation.readLine("question " + name + "? ");
        }
        throw OperatorException.of(
                ExitCode.ERROR, "user " + HostileNames.NAMES.getFirst() + " not found", HostileNames.NAMES.getLast());
    }

    private static void await(Invocation invocation) throws InterruptedException {
        invocation.note("waiting");
        new CountDownLatch(1).await();
    }

    private static void progress(Invocation invocation) throws InterruptedException {
        Consumer<String> row = invocation.statusRow().orElseThrow();
        row.accept("[1/3] first " + "long ".repeat(30));
        invocation.note("a note");
        row.accept("[2/3] second step");
        invocation.readLine("on? ");
        row.accept("[3/3] third step");
        row.accept("[3/3] last");
        new CountDownLatch(1).await();
    }

    private static void awaitStubbornly(Invocation invocation) {
        invocation.note("waiting");
        while (true) {
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                invocation.note("did you say something?");
            }
        }
    }

    private static void store(Invocation invocation) throws IOException {
        write(invocation, "stored " + invocation.input().readAllBytes().length + " bytes\n");
    }

    private static void write(Invocation invocation, String text) {
        try {
            invocation.output().write(text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Three keys, as a cluster would tell them. */
    private static final class FakeKeys implements CompletionSource {
        @Override
        public CompletionKind kind() {
            return CompletionKind.KEY;
        }

        @Override
        public Proposals propose(String typed) {
            return Proposals.all(Stream.of("/registry/pods/a b", "/registry/pods/c", "/registry/services/d")
                    .filter(key -> key.startsWith(typed))
                    .map(key -> segment(key, typed.length()))
                    .distinct()
                    .toList());
        }

        private static Proposal segment(String key, int from) {
            int end = key.indexOf('/', from);
            return end < 0 ? Proposal.of(key) : Proposal.part(key.substring(0, end + 1));
        }
    }
}
