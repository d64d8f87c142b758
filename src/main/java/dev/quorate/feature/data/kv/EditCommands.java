package dev.quorate.feature.data.kv;

import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import java.util.List;

/** The command {@code edit}. */
final class EditCommands implements CommandGroup {

    private final KeyEdit edit;

    EditCommands(KeyEdit edit) {
        this.edit = edit;
    }

    @Override
    public List<CommandSpec> commands() {
        return List.of(KeyEdit.declaration().group("Keys").answeredByMembers().runsUnlessDryRun(edit::run));
    }
}
