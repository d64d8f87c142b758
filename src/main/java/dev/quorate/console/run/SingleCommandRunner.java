package dev.quorate.console.run;

import dev.quorate.console.line.ParsedCommand;
import dev.quorate.console.line.SourceText;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import org.springframework.shell.core.ShellRunner;

/**
 * Runs the command that the arguments of the program make. They are taken literally, and never joined and split again.
 *
 * @param asEtcdctl runs a valid command and returns its exit status, if the program is used in place of etcdctl
 */
public record SingleCommandRunner(
        CommandExecutor executor, Streams streams, Optional<ToIntFunction<ParsedCommand>> asEtcdctl)
        implements ShellRunner {

    @Override
    public void run(String[] arguments) {
        SourceText line = SourceText.ofArguments(List.of(arguments));
        ExitStatuses.endWith(asEtcdctl
                .flatMap(etcdctl -> executor.parsed(line).map(etcdctl::applyAsInt))
                .orElseGet(() -> executor.execute(line, streams).status()));
    }
}
