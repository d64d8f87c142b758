package dev.quorate.console.script;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.BlockOutputStream;
import dev.quorate.console.condition.Conditions;
import dev.quorate.console.line.BindException;
import dev.quorate.console.line.OpenVariable;
import dev.quorate.console.line.ParsedCommand;
import dev.quorate.console.line.SourceText;
import dev.quorate.console.line.Word;
import dev.quorate.console.run.LeaveException;
import dev.quorate.console.run.ScriptEnvironment;
import dev.quorate.console.run.Streams;
import dev.quorate.console.script.Statement.Reaction;
import dev.quorate.console.script.Statement.Value;
import dev.quorate.kernel.output.RawText;
import dev.quorate.kernel.output.Surface;
import dev.quorate.session.Session;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** One run of a script: its variables, what it does after a failure, and how many lines have failed. */
final class ScriptRun {

    /** Part of a line that may fail. */
    @FunctionalInterface
    private interface Work<T> {
        T run() throws InterruptedException, BindException;
    }

    private final ScriptRunner runner;
    private final Streams streams;
    private final boolean echo;
    private final Steps steps;

    /** One for the script, and one for each included file that is running. */
    private final Deque<ReplayGuard> guards = new ArrayDeque<>();

    private final CommandCounter tally = new CommandCounter();
    private final Map<String, String> variables = new HashMap<>();

    /** The variables whose {@code let} failed or was skipped. Conditions see them as empty. */
    private final Set<String> missing = new HashSet<>();

    /** The variables whose value would come from a shell command, which a dry run does not start. */
    private final Set<String> withheld = new HashSet<>();

    /** The length of the values that the script has set. */
    private long held;

    private Reaction reaction;

    ScriptRun(ScriptRunner runner, ScriptRunner.Options options, Streams streams) {
        this.runner = runner;
        this.streams = streams;
        this.echo = options.echo();
        this.steps = new Steps(options.step(), streams.questions());
        variables.putAll(options.given());
        this.reaction = options.keepGoing() ? new Reaction.Continue() : new Reaction.Stop();
        setStatus(0);
    }

    void run(Script script) throws Exception {
        guards.push(new ReplayGuard(script, runner));
        ScriptEnvironment.during(variables, () -> {
            run(script, script.statements());
            return true;
        });
        tally.failIfAnyFailed(script.name());
    }

    /** The variables that have a value by now, without {@code $status}. */
    Map<String, String> values() {
        Map<String, String> values = new HashMap<>(variables);
        values.keySet().removeAll(missing);
        values.remove(StatementParser.STATUS);
        return values;
    }

    private void run(Script script, List<Statement> block) {
        for (Statement statement : block) {
            guards.element().reach(statement);
            switch (statement) {
                case Statement.Command command ->
                    attempt(script, command.source(), () -> command(command.source(), streams));
                case Statement.Let let -> let(script, let);
                case Statement.If choice -> choice(script, choice);
                case Statement.For loop -> loop(script, loop);
                case Statement.OnError handler -> reaction = handler.reaction();
                case Statement.Include include -> include(script, include);
            }
        }
    }

    /** Runs part of {@code line}. Returns empty if it was skipped, or if it failed and the script continues. */
    private <T> Optional<T> attempt(Script script, SourceText line, Work<T> work) {
        String shown = echo || steps.on()
                ? runner.text()
                        .of(line.text(), runner.sessions().current().options().secrets())
                : "";
        if (!steps.pass(script.place(line) + ": " + shown)) {
            return Optional.empty();
        }
        if (echo) {
            streams.error().line("+ " + shown);
        }
        try {
            tally.begin();
            return Optional.of(work.run());
        } catch (BindException e) {
            fail(e.asFailure().at(script.place(line)));
        } catch (InterruptedException e) {
            throw new Interruption(e).at(script.place(line));
        } catch (Interruption e) {
            throw e.at(script.place(line));
        } catch (OperatorException e) {
            fail(e.at(script.place(line)));
        }
        return Optional.empty();
    }

    private void setStatus(int status) {
        variables.put(StatementParser.STATUS, String.valueOf(status));
    }

    private void fail(OperatorException failure) {
        setStatus(failure.exitStatus());
        switch (reaction) {
            case Reaction.Stop stop -> throw failure;
            case Reaction.Continue goOn -> {
                runner.executor().report(failure, streams);
                tally.add(failure);
            }
            case Reaction.Run run -> {
                reaction = new Reaction.Stop();
                runAfter(failure, run.line());
                throw failure;
            }
        }
    }

    /** Runs the line of {@code on-error}. If it fails or exits, the first failure is still reported. */
    private void runAfter(OperatorException failure, SourceText line) {
        try {
            command(line, streams);
        } catch (BindException e) {
            runner.executor().report(e.asFailure().at("on-error"), streams);
        } catch (Interruption e) {
            throw failure;
        } catch (OperatorException e) {
            runner.executor().report(e.at("on-error"), streams);
        } catch (LeaveException e) {
            runner.executor().report(failure, streams);
            throw e;
        }
    }

    private boolean command(SourceText line, Streams to) throws BindException {
        requireValues(line.open());
        if (line.open().stream().anyMatch(variable -> withheld.contains(variable.name()))) {
            to.error().line("dry run: not run: line " + line.number() + ", which needs the output of a shell command");
            return true;
        }
        ParsedCommand bound = runner.lines().check(line.filled(variables));
        guards.forEach(guard -> guard.before(bound));
        Session before = runner.sessions().current();
        runner.executor().run(bound, to);
        guards.forEach(guard -> guard.after(bound, before));
        setStatus(0);
        return true;
    }

    private void let(Script script, Statement.Let let) {
        Optional<String> value = Optional.empty();
        try {
            value = attempt(script, let.source(), () -> fitting(let.name(), value(let.value())));
        } finally {
            set(let.name(), value.orElse(""));
            if (value.isEmpty()) {
                missing.add(let.name());
            } else if (value.get().isEmpty()
                    && runner.sessions().current().options().dryRun()
                    && !let.source().forShell().isEmpty()) {
                withheld.add(let.name());
            }
        }
    }

    private String fitting(String name, String value) {
        ScriptLimits.requireFitIntoMemory(held + growth(name, value));
        return value;
    }

    private long growth(String name, String value) {
        return (long) value.length() - variables.getOrDefault(name, "").length();
    }

    private void set(String name, String value) {
        held += growth(name, value);
        variables.put(name, value);
        missing.remove(name);
        withheld.remove(name);
    }

    /** Refuses to run a line without a value: {@code del $name --prefix} would delete all keys. */
    private void requireValues(List<OpenVariable> used) {
        ScriptLimits.requireFitIntoLine(used, variables);
        for (OpenVariable variable : used) {
            if (missing.contains(variable.name()) || !variables.containsKey(variable.name())) {
                throw OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        "$" + variable.name() + " has no value, because the command that sets it failed or was skipped",
                        "set it again before this command, or check it with if $" + variable.name() + " != ''");
            }
        }
    }

    private String value(Value value) throws InterruptedException, BindException {
        return switch (value) {
            case Value.Text text -> {
                requireValues(text.word().open());
                yield text.word().filled(variables).text();
            }
            case Value.OfCluster ofCluster -> conditions().clusterValue(ofCluster.word());
            case Value.Answer answer -> {
                CapturedOutput text = new CapturedOutput();
                command(answer.line(), text.replacing(streams));
                yield text.toString();
            }
        };
    }

    /** For a statement that may ask the cluster. */
    private Conditions conditions() {
        guards.forEach(guard -> guard.check(true));
        return runner.conditions();
    }

    private void choice(Script script, Statement.If choice) {
        attempt(script, choice.source(), () -> conditions().holds(filled(choice.condition())))
                .ifPresent(holds -> run(script, holds ? choice.then() : choice.otherwise()));
    }

    private void loop(Script script, Statement.For loop) {
        List<String> values = attempt(script, loop.source(), () -> values(loop)).orElse(List.of());
        for (String value : values) {
            set(loop.name(), value);
            run(script, loop.body());
        }
    }

    /** What {@code loop} goes through: members, or its words. The value of a variable is taken line by line. */
    private List<String> values(Statement.For loop) throws InterruptedException {
        loop.words().forEach(word -> requireValues(word.open()));
        if (loop.overMembers()) {
            return conditions().facts().members();
        }
        return Statement.For.values(filled(loop.words()));
    }

    private List<Word> filled(List<Word> words) {
        ScriptLimits.requireFitIntoLine(
                words.stream().flatMap(word -> word.open().stream()).toList(), variables);
        return words.stream().map(word -> word.filled(variables)).toList();
    }

    private void include(Script script, Statement.Include include) {
        guards.push(new ReplayGuard(include.script(), runner));
        try {
            run(include.script(), include.script().statements());
        } catch (FailureException e) {
            throw e.at(script.place(include.source()));
        } finally {
            guards.pop();
        }
    }

    /** Collects what a line prints, as the value of a variable. */
    private static final class CapturedOutput extends BlockOutputStream {

        private static final int MAX_COUNT = 16 << 20;

        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        /** {@code streams}, but the output goes here, as it would go to a pipe. */
        Streams replacing(Streams streams) {
            return streams.writing(this, Surface.PIPE);
        }

        @Override
        public void write(byte[] more, int offset, int length) {
            if (bytes.size() + length > MAX_COUNT) {
                throw OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        "the result is larger than " + (MAX_COUNT >> 20) + " MiB, the maximum for let",
                        "request less data, for example with --limit");
            }
            bytes.write(more, offset, length);
        }

        /** The text, without the line ends after it. */
        @Override
        public String toString() {
            return RawText.of(bytes.toByteArray()).replaceFirst("[\\r\\n]+\\z", "");
        }
    }
}
