package dev.quorate.console.history;

import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import java.util.List;
import java.util.Optional;

/** The command {@code history}. */
public record HistoryCommands(History history) implements CommandGroup {

    private static final Argument<Optional<Integer>> COUNT =
            Argument.optional("count", ValueTypes.INT32, "number of recent commands to show (default: all)");

    @Override
    public List<CommandSpec> commands() {
        return List.of(CommandSpec.named("history", "Lists the commands that you have typed for this cluster")
                .example("history 20")
                .details("""
                    Each cluster has its own history. A command that starts with a space is not saved. A failed command is shown with its exit status.

                    Passwords are replaced with ***. So are the values of keys whose names contain secret, token, password or a similar word. To change these words, use set secret-words. To save no values at all, use set history-values off.

                    Press Ctrl-R to search the history. If you type a few words first, Ctrl-R finds the commands that contain all of them, in any order.
                    """)
                .arguments(COUNT)
                .runs(this::list));
    }

    private void list(Invocation invocation) {
        invocation.print(HistoryView.of(history.entries(), invocation.get(COUNT)));
    }
}
