package dev.quorate.adapter.remote.ssh;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ShellScript;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The command for a change to files, which can be sent alone or with others.
 *
 * @param check throws if its result is a failure
 */
record FileCommand(ShellCommand command, Consumer<CommandResult> check) {

    private static final ShellScript IN_ORDER = ShellScript.file("change-files", "change files");

    /** A command line has a limited length, and a directory can have thousands of WAL files. */
    private static final int MAX_TOGETHER = 16;

    String run(Host host) throws InterruptedException {
        CommandResult result = host.run(command);
        check.accept(result);
        return result.text().strip();
    }

    /** Returns the output of the last. */
    static String runAll(Host host, List<FileCommand> commands) throws InterruptedException {
        List<FileCommand> group = new ArrayList<>();
        for (FileCommand next : commands) {
            if (group.size() == MAX_TOGETHER
                    || (next.hasInput() && group.stream().anyMatch(FileCommand::hasInput))) {
                joined(group).run(host);
                group = new ArrayList<>();
            }
            group.add(next);
        }
        return group.isEmpty() ? "" : joined(group).run(host);
    }

    /** Two commands cannot share an input, because the first may read ahead. */
    private boolean hasInput() {
        return command.input().length > 0;
    }

    private static FileCommand joined(List<FileCommand> parts) {
        List<ShellCommand> commands = parts.stream().map(FileCommand::command).toList();
        ShellCommand all = IN_ORDER.changes(parts.stream()
                        .map(part -> part.command.line() + (part.hasInput() ? "" : " </dev/null"))
                        .toArray())
                .called(commands.stream().map(ShellCommand::toString).collect(Collectors.joining(", ")))
                .within(commands.stream().map(ShellCommand::limit).reduce(Duration.ZERO, Duration::plus))
                .withInput(parts.stream()
                        .filter(FileCommand::hasInput)
                        .map(part -> part.command.input())
                        .findFirst()
                        .orElse(new byte[0]));
        return new FileCommand(all, result -> {
            String index = result.text().strip();
            if (!result.succeeded() && index.matches("\\d{1,2}") && Integer.parseInt(index) < parts.size()) {
                FileCommand failed = parts.get(Integer.parseInt(index));
                failed.check.accept(new CommandResult(
                        result.host(), failed.command, result.status(), new byte[0], result.errors()));
            }
            result.orThrow();
        });
    }
}
