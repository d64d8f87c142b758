package dev.quorate.feature.rescue.snapshot;

import dev.quorate.backup.destination.PointFlags;
import dev.quorate.backup.snapshot.SnapshotDirectory;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import java.util.List;

/** {@code snapshot hashkv|drill}: checks the data in a snapshot. */
record SnapshotCheckCommands(SnapshotDirectory directory, BackupCheck check) implements CommandGroup {

    private static final Flag<Long> REVISION =
            Flag.value("rev", ValueTypes.INT64, 0L, "maximum revision to hash (0: the newest)");

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                SnapshotCommands.command("snapshot hashkv", "Shows the hash of the key history in a snapshot")
                        .details("""
                                Works like etcdutl hashkv, but does not write to the file. The hash equals that of endpoint hashkv
                                at the same revision and compact revision. No cluster is required.

                                  snapshot hashkv backup.db --rev 1200
                                """)
                        .arguments(SnapshotCommands.FILE)
                        .flags(REVISION)
                        .runs(this::hash),
                SnapshotCommands.command("snapshot drill", "Tests a snapshot by restoring it into a temporary cluster")
                        .details("""
                                Starts a temporary member on this machine, compares its hash and number of keys with the file,
                                reports how long the restore took, and deletes the member. Only this console can connect to the
                                member. No cluster or password is required. For a continuous backup, the command checks every file
                                and restores the latest point; with --at or --rev it only restores that point.

                                  snapshot drill backup.db
                                """)
                        .arguments(SnapshotCommands.FILE_OR_DESTINATION)
                        .flags(PointFlags.AT, PointFlags.REVISION)
                        .runsUnlessDryRun(invocation ->
                                check.drill(invocation, invocation.get(SnapshotCommands.FILE_OR_DESTINATION))));
    }

    private void hash(Invocation invocation) {
        invocation.print(new HistoryHashView(directory.read(
                invocation.get(SnapshotCommands.FILE), file -> file.historyHash(invocation.get(REVISION)))));
    }
}
