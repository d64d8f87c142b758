package dev.quorate.console.run;

import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import java.util.List;

/** The command {@code clear}. */
public final class ScreenCommands implements CommandGroup {

    @Override
    public List<CommandSpec> commands() {
        return List.of(CommandSpec.named("clear", "Clears the screen")
                .details("""
    Ctrl-L does the same while you type.

      clear
    """)
                .foregroundOnly()
                .runs(invocation ->
                        CommandInvocation.streams(invocation).terminal().clear()));
    }
}
