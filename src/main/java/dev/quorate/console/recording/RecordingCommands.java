package dev.quorate.console.recording;

import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.ValueTypes;
import java.nio.file.Path;
import java.util.List;

/** The commands {@code record start} and {@code record stop}. */
public final class RecordingCommands implements CommandGroup {

    private static final Argument<String> FILE = Argument.required("file", ValueTypes.FILE, "new file for the lines");

    private final Recording recording;

    public RecordingCommands(Recording recording) {
        this.recording = recording;
    }

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                CommandSpec.named("record start", "Writes the lines you type from now on to a script")
                        .example("record start steps.quorate")
                        .details("""
                            run FILE runs them again. Secrets are replaced by environment variables, which the file lists,
                            and member IDs by member names. Lines that failed are kept as comments.
                            """)
                        .arguments(FILE)
                        .runs(line -> recording.start(Path.of(line.get(FILE)))),
                CommandSpec.named("record stop", "Ends the recording")
                        .example("record stop")
                        .runs(line -> line.note("recorded in " + recording.stop())));
    }
}
