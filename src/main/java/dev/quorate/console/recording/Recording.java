package dev.quorate.console.recording;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.AtomicFile;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.console.line.Binder;
import dev.quorate.console.line.Lexed;
import dev.quorate.console.line.Lexer;
import dev.quorate.console.line.OpenVariable;
import dev.quorate.console.line.SafeText;
import dev.quorate.console.line.ScriptVariables;
import dev.quorate.console.line.SourceText;
import dev.quorate.console.run.Outcome;
import dev.quorate.console.run.Streams;
import dev.quorate.console.script.PromptStatements;
import dev.quorate.console.script.RecordedCluster;
import dev.quorate.kernel.command.ReplayNotes;
import dev.quorate.kernel.command.Secrecy;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.Position;
import dev.quorate.session.Sessions;
import dev.quorate.session.audit.SecretRule;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes the lines of the console to a script, from {@code record start} to {@code record stop}. */
public final class Recording {

    private final Sessions sessions;
    private final Clock clock;
    private final Supplier<Binder> binder;
    private final ClusterValues cluster;

    private volatile @Nullable Path file;
    private volatile @Nullable PromptStatements console;
    private RecordedScript script = new RecordedScript();
    private final Set<String> variables = new HashSet<>();

    /** The clusters that the recorded commands have created. */
    private final Set<String> created = new HashSet<>();

    private int secrets;
    private int commands;
    private int doubtful;

    /** @param variables whether a dollar sign in {@code line} began a variable, as it does in a script */
    public record Typed(SourceText line, boolean variables) {}

    public Recording(Sessions sessions, Clock clock, Supplier<Binder> binder, ClusterValues cluster) {
        this.sessions = sessions;
        this.clock = clock;
        this.binder = binder;
        this.cluster = cluster;
    }

    /** Called when the console opens. {@code statements} checks that a script accepts each recorded command. */
    public void attach(PromptStatements statements) {
        console = statements;
    }

    /** @throws OperatorException if there is no prompt whose commands could be recorded */
    PromptStatements requireConsole() {
        return Optional.ofNullable(console)
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.BAD_ARGUMENTS,
                        "only commands that are typed at the prompt can be recorded",
                        "run quorate without arguments, then record start FILE"));
    }

    /** @throws OperatorException if a recording is running, or {@code to} exists or cannot be written */
    void start(Path to) {
        requireConsole();
        if (file != null) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "commands are already being recorded to " + file,
                    "to stop the current recording, run record stop");
        }
        String begin = identified().comment(clock.instant());
        try {
            PrivateFiles.write(to, begin.getBytes(StandardCharsets.UTF_8));
        } catch (FileAlreadyExistsException e) {
            throw OperatorException.of(ExitCode.IO, to + " already exists", "specify a new file name", e);
        } catch (NoSuchFileException e) {
            throw OperatorException.of(ExitCode.IO, "directory " + to.getParent() + " does not exist", e);
        } catch (AccessDeniedException e) {
            throw OperatorException.of(ExitCode.IO, "cannot write " + to + ": permission denied", e);
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "cannot write " + to + ": " + e.getMessage(), e);
        }
        file = to;
        script = new RecordedScript();
        script.add(begin);
        variables.clear();
        created.clear();
        secrets = 0;
        commands = 0;
        doubtful = 0;
    }

    public boolean isRunning() {
        return file != null;
    }

    /** Ends the recording and says what it contains. */
    String stop() {
        Path recorded = Optional.ofNullable(file)
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.INVALID_INPUT, "no recording is in progress", "to start one, run record start FILE"));
        file = null;
        if (commands == 0) {
            return "recording stopped; " + recorded + " has no commands, because none was completed at the prompt";
        }
        return "recording saved to " + recorded
                + (doubtful == 0 ? "" : "; before you replay it, read the warnings in the file (" + doubtful + ")");
    }

    /**
     * Runs a line and adds it to the recording, if there is one. A job, a line that failed, and one that went on
     * until the operator ended it are added as comments: the script would not get past them.
     *
     * @param error receives warnings, and the reason if the recording cannot go on
     * @param endedByOperator asked after the line has run
     */
    public Outcome of(Typed typed, Streams.Talk error, Supplier<Outcome> run, BooleanSupplier endedByOperator) {
        SourceText line = typed.line();
        if (file == null) {
            return run.get();
        }
        var command = new RecordedCommand(line, ClusterReference.parse(line, binder.get()), new ReplayNotes());
        List<ClusterReference> references = ClusterReference.in(line.text(), binder.get());
        List<Member> members = references.isEmpty() ? List.of() : cluster.members();
        Optional<Long> before = command.mayWrite() || !references.isEmpty() ? cluster.revision() : Optional.empty();
        before.ifPresent(revision -> script.reached(revision, false));
        String name = sessions.current().shownName();
        Outcome outcome = command.notes().during(run);
        if (file == null || outcome.leave()) {
            return outcome;
        }
        if (command.choosesCluster() || !name.equals(sessions.current().shownName())) {
            script.forgetRevisions();
        }
        Optional<String> leftOut = leftOut(command, outcome, endedByOperator);
        Optional<Long> after = command.mayWrite() && before.isPresent() ? cluster.revision() : before;
        List<String> warnings =
                leftOut.isEmpty() ? command.warnings() : command.warningsAsComment(outcome, !after.equals(before));
        int earlier = secrets;
        add(command, typed.variables(), members, leftOut, warnings);
        if (leftOut.isEmpty()) {
            secretsAfter(earlier)
                    .forEach(secret -> error.line("a secret was not recorded; before a replay, export " + secret));
        }
        if (command.switchesCluster()
                ? outcome.succeeded()
                : !name.equals(sessions.current().shownName())) {
            addSwitch(command.switchesCluster());
        }
        after.ifPresent(revision -> script.reached(revision, true));
        warnings.forEach(warning -> error.line("warning: this command may not replay: " + warning));
        save(error);
        return outcome;
    }

    /** Says on which cluster the next commands are recorded. One that was not {@code chosen} was created by the last command. */
    private void addSwitch(boolean chosen) {
        Optional<String> context = sessions.current().cluster();
        if (!chosen) {
            context.ifPresent(created::add);
        }
        script.add(context.filter(created::contains)
                .map(RecordedCluster::created)
                .orElseGet(this::identified)
                .comment(clock.instant()));
    }

    private RecordedCluster identified() {
        return RecordedCluster.of(sessions.current(), cluster.clusterId());
    }

    /** Writes the whole file, because earlier entries may have changed. Ctrl-C must not cancel that. */
    private void save(Streams.Talk error) {
        Path to = Objects.requireNonNull(file);
        boolean interrupted = Thread.interrupted();
        try {
            AtomicFile.write(to, script.text().getBytes(StandardCharsets.UTF_8), _ -> {});
        } catch (IOException e) {
            file = null;
            error.line("recording stopped, because " + to + " cannot be written: " + e.getMessage());
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Whether the here-document of {@code line} may hold a secret, because it or the line has a name like one. */
    private boolean hasSecretInput(SourceText line) {
        return line.input()
                .filter(input -> sessions.current().options().secrets().hides(line.text() + "\n" + input))
                .isPresent();
    }

    /** Why {@code command} must not run again, if so. */
    private static Optional<String> leftOut(RecordedCommand command, Outcome outcome, BooleanSupplier endedByOperator) {
        boolean stopped = outcome.status() == ExitCode.INTERRUPTED.status() && endedByOperator.getAsBoolean();
        if (!outcome.succeeded() && !stopped) {
            return Optional.of("Failed with status " + outcome.status());
        }
        if (command.isOnlyForPrompt()) {
            return Optional.of("Not needed in a script");
        }
        if (command.line().background()) {
            return Optional.of("Started in the background");
        }
        return endedByOperator.getAsBoolean()
                ? Optional.of("Ran until it was stopped from the keyboard")
                : Optional.empty();
    }

    private void add(
            RecordedCommand command,
            boolean hasVariables,
            List<Member> members,
            Optional<String> leftOut,
            List<String> warnings) {
        int earlier = secrets;
        secrets += command.secretVariables();
        SourceText line = command.completed(secretsAfter(earlier));
        String typed = hasVariables ? line.text() : RecordedText.escaped(line.text());
        String shown = new SafeText(binder.get().catalog()).of(typed, secretRule(command));
        boolean hidden = !shown.equals(typed);
        if (leftOut.isEmpty()) {
            commands++;
            if (!requireConsole().suitsScript(RecordedText.withDocument(typed, line.input()), variables)) {
                warnings.add(
                        "it uses a variable that was set before the recording, or a form that scripts refuse; check the file with run FILE --dry-run");
            }
            shown = script.portable(shown, ClusterReference.in(shown, binder.get()), members, warnings);
        }
        RecordedText recorded = RecordedText.of(line, shown, hidden, hasSecretInput(line), secrets + 1);
        secrets += recorded.secrets().size();
        doubtful += warnings.size();
        warnings.forEach(warning -> script.add("# Warning: " + warning + "\n"));
        secretsAfter(earlier).forEach(name -> script.add("# Needs a secret in the environment: export " + name + "\n"));
        if (leftOut.isPresent()) {
            script.add("# " + leftOut.get() + ":\n");
            recorded.text().lines().forEach(each -> script.add("#   " + each + "\n"));
            return;
        }

        script.add(recorded.text() + "\n");
        if (command.is("lease grant") && line.parts().isEmpty()) {
            command.notes().lease().ifPresent(id -> script.granted(id, recorded.text()));
        }
    }

    /** An edited value may hold a secret under any key, as a here-document may. */
    private SecretRule secretRule(RecordedCommand command) {
        SecretRule rule = sessions.current().options().secrets();
        boolean edited = command.notes().command().isPresent();
        return edited && command.notes().words().stream().anyMatch(rule::hides)
                ? new SecretRule(rule.words(), true)
                : rule;
    }

    private List<String> secretsAfter(int earlier) {
        return IntStream.rangeClosed(earlier + 1, secrets)
                .mapToObj(number -> "SECRET_" + number)
                .toList();
    }

    /**
     * A typed line as a script has it. Each secret becomes a variable of the environment.
     *
     * @param text may have several lines
     * @param secrets the names of the variables that hold its secrets
     */
    private record RecordedText(String text, List<String> secrets) {

        private static final ScriptVariables NONE = new ScriptVariables(Map.of(), Map.of());

        /**
         * @param shown the text of {@code line} with {@code ***} in place of its secrets
         * @param hasSecrets if not, {@code ***} is ordinary text
         * @param secretInput whether the here-document of {@code line} may hold a secret
         * @param firstSecret the number of its first secret, from 1
         */
        static RecordedText of(
                SourceText line, String shown, boolean hasSecrets, boolean secretInput, int firstSecret) {
            List<String> secrets = new ArrayList<>();
            List<SourceText> lines = Lexer.lex(shown).lines();
            Matcher hidden = Pattern.compile(Pattern.quote(Secrecy.HIDDEN)).matcher(shown);
            String text = hidden.replaceAll(match -> {
                if (!hasSecrets) {
                    return match.group();
                }
                secrets.add("SECRET_" + (firstSecret + secrets.size()));
                boolean shell = lines.stream()
                        .flatMap(one -> one.forShell().stream())
                        .anyMatch(word -> word.start() <= match.start() && match.start() < word.end());
                return Matcher.quoteReplacement((shell ? "${" : "${env:") + secrets.getLast() + "}");
            });
            if (secretInput) {
                secrets.add("SECRET_" + (firstSecret + secrets.size()));
                text = RecordedCommand.DOCUMENT.matcher(text).replaceFirst("<<END") + "\n${env:" + secrets.getLast()
                        + "}\nEND";
                return new RecordedText(text, List.copyOf(secrets));
            }
            return new RecordedText(withDocument(text, line.input()), List.copyOf(secrets));
        }

        /** {@code text} with a backslash before each dollar sign that would begin a variable in a script. */
        static String escaped(String text) {
            Lexed script = Lexer.lex(text, NONE);
            Stream<Position> variables = script.lines().stream()
                    .flatMap(line -> line.open().stream())
                    .map(OpenVariable::position);
            Stream<Position> unknown = script.faults().stream().map(Finding::position);
            StringBuilder escaped = new StringBuilder(text);
            Stream.concat(variables, unknown)
                    .map(position -> offset(text, position))
                    .filter(offset -> offset < text.length() && text.charAt(offset) == '$')
                    .distinct()
                    .sorted((one, other) -> Integer.compare(other, one))
                    .forEach(offset -> escaped.insert(offset.intValue(), "\\"));
            return escaped.toString();
        }

        private static int offset(String text, Position position) {
            int start = 0;
            for (int line = 1; line < position.line(); line++) {
                start = text.indexOf('\n', start) + 1;
            }
            return start + position.column() - 1;
        }

        /** {@code text} with the here-document of its line, which is taken literally. */
        private static String withDocument(String text, Optional<String> document) {
            if (document.isEmpty()) {
                return text;
            }
            String end = "END";
            while (document.get().lines().anyMatch(end::equals)) {
                end += "_";
            }
            return RecordedCommand.DOCUMENT.matcher(text).replaceFirst("<<'" + end + "'") + "\n" + document.get() + end;
        }
    }
}
