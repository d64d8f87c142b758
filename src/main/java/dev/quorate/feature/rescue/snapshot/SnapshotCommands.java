package dev.quorate.feature.rescue.snapshot;

import dev.quorate.change.snapshot.SnapshotFolder;
import dev.quorate.feature.rescue.snapshot.SnapshotRestorer.Prepared;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.OnProtected;
import dev.quorate.kernel.command.ValueTypes;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The commands {@code snapshot save|status|verify|restore}. */
public final class SnapshotCommands implements CommandGroup {

    static final String GROUP = "Snapshots";
    private static final Argument<Optional<String>> TARGET = Argument.optional(
            "file",
            ValueTypes.FILE.completing(CompletionKind.SNAPSHOT),
            "file to save to (default: a new one in the cluster's directory); an existing file is replaced");
    static final Argument<String> FILE = Argument.required(
            "file", ValueTypes.FILE.completing(CompletionKind.SNAPSHOT), "a file that snapshot save wrote");

    static final Argument<String> FILE_OR_PLACE = Argument.required(
            "file",
            ValueTypes.FILE.completing(CompletionKind.SNAPSHOT),
            "a file that snapshot save wrote, or the place of a continuous backup");

    private final BackupCheck check;
    private final SnapshotSaver saving;
    private final ManifestWriter manifests;
    private final SnapshotFolder folder;
    private final Supplier<SnapshotRestorer> restoring;

    SnapshotCommands(
            SnapshotSaver saving,
            ManifestWriter manifests,
            SnapshotFolder folder,
            Supplier<SnapshotRestorer> restoring,
            BackupCheck check) {
        this.check = check;
        this.saving = saving;
        this.manifests = manifests;
        this.folder = folder;
        this.restoring = restoring;
    }

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                command("snapshot save", "Saves a snapshot of a member's data to a file")
                        .sends("Maintenance.Snapshot")
                        .answeredByMembers()
                        .details("""
                            With several endpoints, the members' hashes are compared first, and the most advanced healthy
                            follower is used; @etcd2 before the command chooses a member. The file appears only when it is
                            complete and verified; until then the data is in FILE.part, which is removed if anything fails.
                            FILE.json describes the cluster it was taken from.

                              snapshot save backup.db
                            """)
                        .arguments(TARGET)
                        .runs(this::save),
                command("snapshot status", "Shows hash, revision, keys and size of a snapshot")
                        .details("""
                                As etcdutl does it. Needs no cluster.

                                  snapshot status backup.db -w table
                                """)
                        .arguments(FILE)
                        .runs(line -> line.print(new SnapshotStatusView(
                                folder.existing(line.get(FILE)).inspect().status()))),
                command("snapshot verify", "Checks that a snapshot is complete and undamaged")
                        .details("""
                                Needs no cluster. Of a continuous backup, it reads every file and shows what can be restored.

                                  snapshot verify backup.db
                                """)
                        .arguments(FILE_OR_PLACE)
                        .runs(line -> check.verify(line, line.get(FILE_OR_PLACE))),
                RestoreLine.declaration()
                        .group(GROUP)
                        .longRunning()
                        .effect(Effect.WRITES)
                        .onProtected(OnProtected.RUNS)
                        .arguments(FILE)
                        .runs(this::restore));
    }

    static CommandSpec.Builder command(String words, String summary) {
        return CommandSpec.named(words, summary).group(GROUP).longRunning();
    }

    private void save(Invocation line) throws InterruptedException {
        Path file = folder.target(line.get(TARGET));
        if (line.dryRun()) {
            line.note("would save a snapshot into " + file);
            return;
        }
        Saved saved = saving.save(file, line::note);
        line.print(new SavedView(file.toString(), saved));
        manifests.write(file, saved, line::note);
    }

    private void restore(Invocation line) throws InterruptedException {
        Prepared restore = restoring.get().prepare(RestoreLine.request(line, folder.resolved(line.get(FILE))));
        if (line.dryRun()) {
            line.note("would restore " + restore.described());
            return;
        }
        restoring.get().run(restore);
        line.note("restored " + restore.described());
    }
}
