package dev.quorate.testing;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.console.line.BindException;
import dev.quorate.console.line.Binder;
import dev.quorate.console.line.CommandCatalog;
import dev.quorate.console.line.SourceText;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Values;
import java.util.List;

/** Binds words to declared commands as the console does. */
public final class Lines {

    private Lines() {}

    /** @throws OperatorException if the words make none of {@code commands} */
    public static Values bind(List<CommandSpec> commands, List<String> words) {
        var binder = new Binder(new CommandCatalog(commands));
        try {
            return binder.bind(SourceText.ofArguments(words));
        } catch (BindException e) {
            throw e.asFailure();
        }
    }

    public static Values bind(CommandGroup group, String... words) {
        return bind(group.commands(), List.of(words));
    }
}
