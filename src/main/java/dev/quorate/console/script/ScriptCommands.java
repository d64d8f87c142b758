package dev.quorate.console.script;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.console.line.ScriptFlags;
import dev.quorate.console.run.CommandInvocation;
import dev.quorate.console.run.LeaveException;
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
            Argument.required("file", FILE, "script file with one command per line, written as in the console");
    private static final Argument<Optional<Integer>> STATUS =
            Argument.optional("status", ValueTypes.INT32, "exit status of the script or program (default 0)");

    private static final String LANGUAGE = """
        The whole file is checked before anything runs, and all errors are listed with their line and
        column. If a command fails, the script stops and exits with the status of that command.
        In addition to commands, a script can contain these statements:

          let NAME = 'text'           also a number, leader, revision or members
          let NAME = COMMAND          stores the output of the command
          if CONDITION                also else if; for conditions see help assert
          else
          end
          for NAME in members         also a list of words, or the lines of $name
          end
          wait healthy 60s            waits for any condition
          assert CONDITION            stops the script if the condition is false
          on-error continue           also stop, or a command to run before the script stops
          include FILE                relative to this file; shares its variables

        $name and ${name} are replaced with the value of a variable, and ${env:NAME} with the value of
        an environment variable. A value is always one word. It is never treated as a flag or a command.
        --set NAME=VALUE overrides let. $status is the exit status of the last command. If a script
        continues after a failure, it still fails at the end, unless it ends with exit 0.

        Quote words as in a shell: '...', "...", or $'\\xfd' for any byte. Use > FILE to write output
        to a file, and | COMMAND to pipe it to a shell command. Other shell operators (< & $( `) are
        errors unless they are quoted. Put the input for txn or put between <<END and a line END.
        With <<'END', variables in the text are not replaced.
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
                CommandSpec.named("run", "Runs the commands in a script file")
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
                                ScriptFlags.FROM)
                        .inScripts(line -> running.refuseAgain(line.get(SCRIPT)))
                        .explainedBy(invocation -> reader.get()
                                .outline(read(invocation))
                                .commands()
                                .forEach(invocation::note))
                        .runs(this::run),
                CommandSpec.named("exit", "Exits the console or the script")
                        .example("exit")
                        .notRepeatable()
                        .arguments(STATUS)
                        .runs(ScriptCommands::exit));
    }

    private void run(Invocation invocation) throws Exception {
        running.with(invocation.get(SCRIPT), () -> runScript(invocation));
    }

    private void runScript(Invocation invocation) throws Exception {
        Streams streams = CommandInvocation.streams(invocation);
        Script script = read(invocation);
        int status = runner.get().run(script, ScriptRunner.Options.of(invocation), streams);
        if (status != 0) {
            throw OperatorException.passingOn(status, script.name() + " exited with status " + status);
        }
    }

    private Script read(Invocation invocation) {
        Script whole = reader.get()
                .readFile(invocation.get(SCRIPT), ScriptFlags.variables(invocation, environment), invocation::note);
        return invocation
                .get(ScriptFlags.FROM)
                .map(number -> reader.get().startingFrom(number, whole, invocation::note))
                .orElse(whole);
    }

    private static void exit(Invocation invocation) {
        throw new LeaveException(invocation.get(STATUS).orElse(0));
    }
}
