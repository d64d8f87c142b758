package dev.quorate.console.script;

import dev.quorate.console.line.ParsedCommand;
import dev.quorate.console.line.ScriptFlags;
import dev.quorate.console.line.ScriptVariables;
import dev.quorate.console.line.StartOptions;
import dev.quorate.console.run.ExitStatuses;
import dev.quorate.console.run.Streams;
import java.util.Map;
import org.springframework.shell.core.ShellRunner;

/**
 * Runs the script that the program gets with {@code -c} or on standard input.
 *
 * @param start the arguments of the program, bound to the {@link StartOptions}
 */
public record InputScriptRunner(
        ScriptReader reader, ScriptRunner runner, ParsedCommand start, Map<String, String> environment, Streams streams)
        implements ShellRunner {

    @Override
    public void run(String[] arguments) throws Exception {
        ScriptVariables variables = ScriptFlags.variables(start, environment);
        Script script = start.get(StartOptions.LINES)
                .map(lines -> reader.read("-c", lines, variables, streams.error()))
                .orElseGet(() -> reader.readStandardInput(streams.in(), variables, streams.error()));
        ExitStatuses.endWith(runner.run(script, ScriptRunner.Options.of(start), streams));
    }
}
