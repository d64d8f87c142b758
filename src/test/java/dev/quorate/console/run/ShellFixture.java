package dev.quorate.console.run;

import dev.quorate.console.condition.ConditionCommands;
import dev.quorate.console.condition.Conditions;
import dev.quorate.console.condition.FakeFacts;
import dev.quorate.console.line.Binder;
import dev.quorate.console.line.Lexer;
import dev.quorate.console.line.SafeText;
import dev.quorate.console.script.CommandChecker;
import dev.quorate.console.script.ScriptCommands;
import dev.quorate.console.script.ScriptReader;
import dev.quorate.console.script.ScriptRunner;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.session.ContextStore;
import dev.quorate.session.Protection;
import dev.quorate.session.SessionResolver;
import dev.quorate.session.Sessions;
import dev.quorate.session.StateDirectory;
import dev.quorate.session.audit.AuditLog;
import dev.quorate.session.audit.Auditor;
import dev.quorate.session.audit.SecretRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The shell in memory, on {@link Commands} and whatever a test adds. */
public final class ShellFixture {

    public final Commands commands = new Commands();
    public final FakeFacts facts = new FakeFacts();
    public Optional<Long> clusterId = Optional.of(0xc1dL);
    public final Sessions sessions;
    final SessionResolver resolver;
    final Binder binder;
    final CommandExecutor executor;
    public final ScriptReader reader;
    final ScriptRunner runner;
    final ContextStore contexts;
    final Protection protection;
    final SafeText text;
    private final Path audit;

    public ShellFixture(Path home, CommandSpec... more) {
        this(home, Map.of(), more);
    }

    public ShellFixture(Path home, Map<String, String> environment, CommandSpec... more) {
        StateDirectory quorateHome = new StateDirectory(home);
        contexts = new ContextStore(quorateHome);
        resolver = new SessionResolver(environment, contexts);
        SecretReferences secrets = SecretReferences.in(Map.of("HOME", "/srv/ann"));
        FailureReporter reporter = new FailureReporter();
        Clock clock = Clock.fixed(Instant.parse("2026-01-02T03:04:05Z"), ZoneOffset.UTC);
        audit = quorateHome.audit();
        sessions = new Sessions(resolver.forOneLine());
        ScriptCommands scripts = new ScriptCommands(this::reader, this::runner, Map.of("HOME", "/srv/ann"));
        Conditions conditions = new Conditions(facts, clock, time -> {});
        binder = commands.with(scripts.commands())
                .with(new ConditionCommands(conditions).commands())
                .with(List.of(more))
                .binder();
        protection = new Protection(contexts, clock);
        text = new SafeText(binder.catalog());
        AuditTrail trail = new AuditTrail(new Auditor(new AuditLog(audit), clock, "ann"), text);
        executor = new CommandExecutor(
                binder,
                new CommandSessions(sessions, resolver, this::urls),
                reporter,
                new Safeguards(trail, protection),
                secrets);
        CommandChecker lines =
                new CommandChecker(binder, () -> sessions.current().options().assumeYes(), secrets);
        reader = new ScriptReader(lines);
        runner = new ScriptRunner(executor, lines, conditions, sessions, resolver, text, () -> clusterId);
    }

    private List<String> urls(List<String> names) {
        return names.stream().map(name -> "http://" + name + ":2379").toList();
    }

    private ScriptReader reader() {
        return reader;
    }

    private ScriptRunner runner() {
        return runner;
    }

    public Outcome run(String text, FakeStreams streams) {
        return executor.execute(Lexer.lex(text).lines().getFirst(), streams.streams());
    }

    /** {@code line} as it is stored. */
    String text(String line) {
        return new SafeText(binder.catalog()).of(line, SecretRule.DEFAULT);
    }

    List<String> auditLines() throws IOException {
        return Files.exists(audit) ? Files.readAllLines(audit) : List.of();
    }

    Path audit() {
        return audit;
    }
}
