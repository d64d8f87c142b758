package dev.quorate.feature.data.kv;

import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import java.util.List;

/** The command {@code edit}. */
record EditCommands(KeyEdit edit) implements CommandGroup {

    @Override
    public List<CommandSpec> commands() {
        return List.of(KeyEdit.declaration().group("Keys").answeredByMembers().runsUnlessDryRun(edit::run));
    }
}
