package dev.quorate.feature.data.kv;

import dev.quorate.feature.Feature;
import dev.quorate.feature.SharedServices;
import dev.quorate.feature.data.kv.file.KeyFileCommands;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.EditorProgram;
import dev.quorate.kernel.command.EtcdctlMode;
import dev.quorate.session.undo.UndoJournal;
import java.util.List;

/** Commands that read, write and compact keys, and show their history. */
public record KvFeature(SharedServices shared) implements Feature {

    @Override
    public List<CommandGroup> commands() {
        UndoJournal journal = new UndoJournal(shared.stateDirectory(), shared.sessions(), shared.clock());
        return List.of(
                new KvCommands(
                        shared.connections(),
                        shared.sessions(),
                        shared.sizes(),
                        journal,
                        EtcdctlMode.isOn(shared.environment())),
                new EditCommands(new KeyEdit(shared.connections(), journal, EditorProgram.in(shared.environment()))),
                new KeyHistoryCommands(shared.connections(), shared.sessions(), journal, shared::past),
                new KeyFileCommands(shared.connections(), journal, shared.stateDirectory()));
    }
}
