package dev.quorate.console.recording;

import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.ValueTypes;
import java.nio.file.Path;
import java.util.List;

/** The commands {@code record start} and {@code record stop}. */
public record RecordingCommands(Recording recording) implements CommandGroup {

    private static final Argument<String> FILE = Argument.required("file", ValueTypes.FILE, "script file to create");

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                CommandSpec.named("record start", "Starts recording the commands that you type to a script")
                        .example("record start steps.quorate")
                        .details("""
                            To replay the commands, use run FILE. Secrets are replaced with environment variables, which are listed in the file. Member IDs are replaced with names, and the lease IDs and revisions of earlier commands with variables. A command that may not replay gets a warning. Failed commands are saved as comments. A replay on another cluster is refused, unless you name that cluster with --context.
                            """)
                        .arguments(FILE)
                        .inScripts(_ -> recording.requireConsole())
                        .runs(invocation -> recording.start(Path.of(invocation.get(FILE)))),
                CommandSpec.named("record stop", "Stops recording commands")
                        .example("record stop")
                        .runs(invocation -> invocation.note(recording.stop())));
    }
}
