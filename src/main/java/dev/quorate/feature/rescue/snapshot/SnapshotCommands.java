package dev.quorate.feature.rescue.snapshot;

import dev.quorate.backup.snapshot.SnapshotDirectory;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.OnProtected;
import dev.quorate.kernel.command.ValueTypes;
import java.util.List;
import java.util.Optional;

/** The commands {@code snapshot save|status|verify|restore}. */
public record SnapshotCommands(
        SnapshotWriter writer, SnapshotDirectory directory, LocalRestore restore, BackupCheck check)
        implements CommandGroup {

    static final String GROUP = "Snapshots";
    private static final Argument<Optional<String>> TARGET = Argument.optional(
            "file",
            ValueTypes.FILE.completing(CompletionKind.SNAPSHOT),
            "file to save to (default: a new one in the cluster's directory)");
    static final Argument<String> FILE =
            Argument.required("file", ValueTypes.FILE.completing(CompletionKind.SNAPSHOT), "a snapshot file");

    static final Argument<String> FILE_OR_DESTINATION = Argument.required(
            "file",
            ValueTypes.FILE.completing(CompletionKind.SNAPSHOT),
            "a snapshot file, or the destination of a continuous backup");

    static final Flag<Boolean> COMPRESS = Flag.bool("compress", "compress with gzip, and add .gz to the file name");

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                command("snapshot save", "Saves a snapshot of a member's data to a file")
                        .sends("Maintenance.Snapshot")
                        .answeredByMembers()
                        .details("""
                            With several endpoints, the members' hashes are compared first, and the snapshot is taken from the
                            most up-to-date healthy follower. To choose a member, put @etcd2 before the command. The data is
                            written to FILE.part, which is renamed after verification and removed if anything fails.
                            FILE.json describes the cluster that the snapshot was taken from. An existing FILE is replaced only if
                            it is an earlier snapshot of the same data. Otherwise, it is renamed to FILE.kept-TIME.

                              snapshot save backup.db
                            """)
                        .arguments(TARGET)
                        .flags(COMPRESS)
                        .runs(invocation -> writer.save(
                                invocation, directory.target(invocation.get(TARGET)), invocation.get(COMPRESS))),
                command("snapshot status", "Shows the hash, revision, key count and size of a snapshot")
                        .details("""
                                Works like etcdutl snapshot status. No cluster is required.

                                  snapshot status backup.db -w table
                                """)
                        .arguments(FILE)
                        .runs(invocation -> invocation.print(new SnapshotStatusView(directory
                                .read(invocation.get(FILE), SnapshotFile::inspect)
                                .status()))),
                command("snapshot verify", "Checks that a snapshot is complete and undamaged")
                        .details("""
                                No cluster is required. For a continuous backup, the command reads every file and shows what can be
                                restored.

                                  snapshot verify backup.db
                                """)
                        .arguments(FILE_OR_DESTINATION)
                        .runs(invocation -> check.verify(invocation, invocation.get(FILE_OR_DESTINATION))),
                restoreCommand());
    }

    private CommandSpec restoreCommand() {
        return RestoreArguments.declaration()
                .group(GROUP)
                .longRunning()
                .effect(Effect.WRITES)
                .onProtected(OnProtected.RUNS)
                .arguments(FILE_OR_DESTINATION)
                .runs(invocation -> restore.run(invocation, invocation.get(FILE_OR_DESTINATION)));
    }

    static CommandSpec.Builder command(String words, String summary) {
        return CommandSpec.named(words, summary).group(GROUP).longRunning();
    }
}
