package dev.quorate.console.script;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.console.line.ScriptFlags;
import dev.quorate.console.run.LeaveException;
import dev.quorate.console.run.LineInvocation;
import dev.quorate.console.run.Streams;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.kernel.command.ValueTypes;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The commands {@code run} and {@code exit}. */
public final class ScriptCommands implements CommandGroup {

    private static final ValueType<Path> FILE =
            new ValueType<>("file", List.of(), ValueTypes.FILE.completes(), Path::of);
    private static final Argument<Path> SCRIPT =
            Argument.required("file", FILE, "file with one command per line, as typed at the prompt");
    private static final Argument<Optional<Integer>> STATUS =
            Argument.optional("status", ValueTypes.INT32, "exit status of the script or program, 0 by default");

    private static final String LANGUAGE = """
        The whole file is checked before its first line runs; all errors are listed with line and
        column. The first line that fails ends the script with its status. Besides commands, a
        script can contain:

          let NAME = 'text'           also a number, leader, revision or members
          let NAME = LINE             what the line prints
          if CONDITION                also else if; for conditions see help assert
          else
          end
          for NAME in members         also a list of words, or the lines of $name
          end
          wait healthy 60s            any condition
          assert CONDITION            ends the script if it does not hold
          on-error continue           also stop, or a line to run before the script ends
          include FILE                relative to this file; shares its variables

        $name and ${name} are replaced by the value of a variable, ${env:NAME} by one of the
        environment. A value is always one word, and never a flag or a command. --set NAME=VALUE
        replaces what let sets. $status is the exit status of the last command. A script that continued
        after a failure still fails at its end, unless it ends with exit 0.

        Words are quoted as in a shell: '...', "...", $'\\xfd' for any byte. Output goes to a file
        with > FILE and to a shell command with | COMMAND; other shell operators (< & $( `)
        outside quotes are errors. Text for txn or put goes between <<END and a line END;
        <<'END' does not replace variables in it.

        --syntax 1 reads a script from before these operators and statements: they are ordinary
        characters, and only ${name} is replaced. It also applies to the scripts that this one runs.

        Limits, with the included files: 32 MiB, 1,000,000 lines, 1,000 includes, and blocks and
        includes nested 200 deep. Variables hold 64 MiB together, and add 16 MiB to one line.
        Scripts run each other 50 deep. A command has 100,000 words, a condition 1,000.
        """;

    private final Supplier<ScriptReader> reader;
    private final Supplier<ScriptRunner> runner;
    private final Map<String, String> environment;

    private final RunningScripts running = new RunningScripts();

    /** The suppliers are called when a script runs: both objects need the list of commands, which includes these. */
    public ScriptCommands(
            Supplier<ScriptReader> reader, Supplier<ScriptRunner> runner, Map<String, String> environment) {
        this.reader = reader;
        this.runner = runner;
        this.environment = environment;
    }

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                CommandSpec.named("run", "Runs the lines of a file")
                        .example("run steps.quorate --set prefix=/test")
                        .longRunning()
                        .notRepeatable()
                        .details(LANGUAGE)
                        .arguments(SCRIPT)
                        .flags(
                                ScriptFlags.SET,
                                ScriptFlags.KEEP_GOING,
                                ScriptFlags.ECHO,
                                ScriptFlags.STEP,
                                ScriptFlags.FROM,
                                ScriptFlags.SYNTAX)
                        .inScripts(line -> running.refuseAgain(line.get(SCRIPT)))
                        .explainedBy(line ->
                                reader.get().outline(read(line)).commands().forEach(line::note))
                        .runs(this::run),
                CommandSpec.named("exit", "Leaves the console, or ends the script")
                        .example("exit")
                        .notRepeatable()
                        .arguments(STATUS)
                        .runs(ScriptCommands::exit));
    }

    private void run(Invocation line) throws Exception {
        running.with(line.get(SCRIPT), () -> runScript(line));
    }

    private void runScript(Invocation line) throws Exception {
        Streams streams = LineInvocation.streams(line);
        Script script = read(line);
        int status =
                ScriptFlags.syntax(line).during(() -> runner.get().run(script, ScriptRunner.Options.of(line), streams));
        if (status != 0) {
            throw OperatorException.passingOn(status, script.name() + " ended with exit " + status);
        }
    }

    private Script read(Invocation line) {
        Script whole = reader.get()
                .in(ScriptFlags.syntax(line))
                .readFile(line.get(SCRIPT), ScriptFlags.variables(line, environment), line::note);
        return line.get(ScriptFlags.FROM)
                .map(number -> reader.get().startingFrom(number, whole, line::note))
                .orElse(whole);
    }

    private static void exit(Invocation line) {
        throw new LeaveException(line.get(STATUS).orElse(0));
    }
}
