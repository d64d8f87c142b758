package dev.quorate;

import dev.quorate.base.concurrent.Lazy;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Sleeper;
import dev.quorate.console.completion.script.CompletionCommands;
import dev.quorate.console.condition.ConditionCommands;
import dev.quorate.console.condition.Conditions;
import dev.quorate.console.condition.SessionFacts;
import dev.quorate.console.explain.ExplainCommands;
import dev.quorate.console.help.HelpCommands;
import dev.quorate.console.help.VersionCommands;
import dev.quorate.console.history.History;
import dev.quorate.console.history.HistoryCommands;
import dev.quorate.console.jobs.JobCommands;
import dev.quorate.console.jobs.Jobs;
import dev.quorate.console.line.BindException;
import dev.quorate.console.line.Binder;
import dev.quorate.console.line.BindingParser;
import dev.quorate.console.line.CommandCatalog;
import dev.quorate.console.line.SafeText;
import dev.quorate.console.line.Scan;
import dev.quorate.console.line.SourceText;
import dev.quorate.console.line.Word;
import dev.quorate.console.recording.Recording;
import dev.quorate.console.recording.RecordingCommands;
import dev.quorate.console.recording.SessionValues;
import dev.quorate.console.repeat.EveryCommands;
import dev.quorate.console.run.ActiveQuestions;
import dev.quorate.console.run.AuditTrail;
import dev.quorate.console.run.CommandExecutor;
import dev.quorate.console.run.CommandSessions;
import dev.quorate.console.run.FailureReporter;
import dev.quorate.console.run.Safeguards;
import dev.quorate.console.run.ScreenCommands;
import dev.quorate.console.run.SecretReferences;
import dev.quorate.console.run.ShellEscape;
import dev.quorate.console.run.SilentDryRuns;
import dev.quorate.console.script.CommandChecker;
import dev.quorate.console.script.PromptStatements;
import dev.quorate.console.script.RecordedCluster;
import dev.quorate.console.script.ScriptCommands;
import dev.quorate.console.script.ScriptReader;
import dev.quorate.console.script.ScriptRunner;
import dev.quorate.console.terminal.ConsoleServices;
import dev.quorate.console.terminal.ReplRunner;
import dev.quorate.diagnosis.prompt.CertificateUser;
import dev.quorate.diagnosis.prompt.HealthProbe;
import dev.quorate.feature.Feature;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandParser;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.DryRuns;
import dev.quorate.kernel.command.InnerCommands;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.output.View;
import dev.quorate.session.NamedMembers;
import dev.quorate.session.passphrase.SudoSecrets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import org.springframework.shell.core.ShellRunner;

/** Builds the parts that read and run lines, with the commands of all features. */
final class ConsoleWiring {

    /** Creates the features, of which some parse, try or run other commands. */
    @FunctionalInterface
    interface Features {
        List<Feature> with(CommandParser parser, DryRuns dryRuns, Function<Invocation, InnerCommands> inner);
    }

    private final SharedServices shared;
    private final ActiveQuestions questions;
    private final List<Feature> features;
    private final Callable<View> versions;
    private final Jobs jobs;
    private final FailureReporter reporter = new FailureReporter();

    private final Lazy<CommandCatalog> catalog = new Lazy<>(() -> new CommandCatalog(commands()));
    private final Lazy<Binder> binder = new Lazy<>(() -> new Binder(catalog()));
    private final Lazy<SafeText> safeText = new Lazy<>(() -> new SafeText(catalog()));
    private final Lazy<CommandExecutor> executor = new Lazy<>(this::makeExecutor);
    private final Lazy<Conditions> conditions = new Lazy<>(this::makeConditions);
    private final Lazy<Recording> recording = new Lazy<>(this::makeRecording);
    private final Lazy<History> history = new Lazy<>(this::makeHistory);
    private final CompletionWiring completion;
    private final EveryCommands every;

    /**
     * @param questions asks the operator
     * @param versions asks the members of the session's cluster for their versions
     */
    ConsoleWiring(
            SharedServices shared, ActiveQuestions questions, Features features, Callable<View> versions, Jobs jobs) {
        this.jobs = jobs;
        this.shared = shared;
        this.questions = questions;
        this.features = features.with(
                new BindingParser(this::binder),
                (commands, timeout) -> new SilentDryRuns(
                                binder(), shared.resolver(), shared.sessions(), shared.protection())
                        .of(commands, timeout),
                outer -> executor().innerCommands(outer));
        this.versions = versions;
        this.every = new EveryCommands(binder, executor, shared.clock());
        this.completion = new CompletionWiring(shared, binder, this.features);
    }

    /**
     * A console for a program that runs only {@code line}. If that is a {@link FrequentCommand}, written out and valid, it has
     * the commands of only one feature: declaring all takes a tenth of the line's time. Otherwise it is this one.
     */
    ConsoleWiring forLine(List<String> line) {
        return FrequentCommand.in(line)
                .flatMap(command -> forLine(line, command))
                .orElse(this);
    }

    private Optional<ConsoleWiring> forLine(List<String> line, FrequentCommand command) {
        List<Feature> needed = features.stream().filter(command::isDeclaredBy).toList();
        ConsoleWiring small = new ConsoleWiring(shared, questions, (_, _, _) -> needed, versions, jobs);
        List<Word> before = SourceText.ofArguments(line).words().subList(0, command.positionIn(line));
        try {
            boolean runs = Scan.areGlobalOptions(before)
                    && small.binder()
                            .bind(SourceText.ofArguments(line))
                            .command()
                            .words()
                            .equals(command.words());
            return runs ? Optional.of(small) : Optional.empty();
        } catch (BindException | OperatorException _) {
            // The console with all commands reports it, and may know better what was meant.
            return Optional.empty();
        }
    }

    private List<CommandSpec> commands() {
        SudoSecrets sudo =
                new SudoSecrets(shared.environment(), () -> shared.sshHosts().sudoPasswords());
        return Stream.concat(features.stream().flatMap(feature -> feature.commands().stream()), ownCommands().stream())
                .flatMap(group -> group.commands().stream())
                .map(sudo::given)
                .map(every::live)
                .toList();
    }

    private List<CommandGroup> ownCommands() {
        return List.of(
                new HistoryCommands(history.get()),
                new HelpCommands(binder),
                new VersionCommands(versions),
                new ShellEscape(),
                new ScreenCommands(),
                new JobCommands(jobs, shared.environment()),
                new CompletionCommands(shared.sessions(), shared.resolver(), binder, completion::inShells),
                new ConditionCommands(conditions.get()),
                new RecordingCommands(recording.get()),
                every,
                new ExplainCommands(binder, executor, shared),
                new ScriptCommands(this::scriptReader, this::scriptRunner, shared.environment()));
    }

    private CommandExecutor makeExecutor() {
        AuditTrail audit = new AuditTrail(shared.auditor(), safeText.get());
        CommandSessions sessions = new CommandSessions(
                shared.sessions(),
                shared.resolver(),
                names -> new NamedMembers(shared.sessions(), shared.connections()).of(names));
        return new CommandExecutor(binder(), sessions, reporter, new Safeguards(audit, shared.protection()), secrets());
    }

    private History makeHistory() {
        return new History(shared.stateDirectory(), shared.sessions(), shared.clock(), safeText);
    }

    /** Every command, in the order help lists them. */
    CommandCatalog catalog() {
        return catalog.get();
    }

    Binder binder() {
        return binder.get();
    }

    FailureReporter reporter() {
        return reporter;
    }

    /** Asks the operator, through the terminal or standard input, whichever is in use. */
    ActiveQuestions questions() {
        return questions;
    }

    CommandExecutor executor() {
        return executor.get();
    }

    private Recording makeRecording() {
        return new Recording(
                shared.sessions(),
                shared.clock(),
                binder,
                new SessionValues(new SessionFacts(shared.sessions(), shared.connections(), shared.diagnosis())));
    }

    private Conditions makeConditions() {
        return new Conditions(
                new SessionFacts(shared.sessions(), shared.connections(), shared.diagnosis()),
                shared.clock(),
                Sleeper.real());
    }

    private CommandChecker scriptLines() {
        return new CommandChecker(
                binder(), () -> shared.sessions().current().options().assumeYes(), secrets());
    }

    private SecretReferences secrets() {
        return SecretReferences.in(shared.environment()).asking(questions);
    }

    ScriptReader scriptReader() {
        return new ScriptReader(scriptLines());
    }

    ScriptRunner scriptRunner() {
        return new ScriptRunner(
                executor(),
                scriptLines(),
                conditions.get(),
                shared.sessions(),
                shared.resolver(),
                safeText.get(),
                () -> RecordedCluster.askId(shared.connections()::client));
    }

    ShellRunner interactive() {
        HealthProbe probe =
                new HealthProbe(shared.sessions(), shared.connections(), shared.sizes(), shared.diagnosis()::of);
        ConsoleServices services = new ConsoleServices(
                shared.sessions(),
                probe::probeOnce,
                new CertificateUser(shared.connections(), shared.clock()),
                shared.protection(),
                questions,
                recording.get(),
                jobs,
                new PromptStatements(this::scriptReader, this::scriptRunner, shared.environment()),
                shared.clock(),
                shared.environment());
        return new ReplRunner(executor(), completion.assistance(), history.get(), services);
    }
}
