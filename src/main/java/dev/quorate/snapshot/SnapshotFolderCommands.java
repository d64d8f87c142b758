package dev.quorate.snapshot;

import dev.quorate.command.Argument;
import dev.quorate.command.CommandGroup;
import dev.quorate.command.CommandSpec;
import dev.quorate.command.CompletionKind;
import dev.quorate.command.Effect;
import dev.quorate.command.Flag;
import dev.quorate.command.Invocation;
import dev.quorate.command.OnProtected;
import dev.quorate.command.ValueTypes;
import dev.quorate.guard.Confirmation;
import dev.quorate.guard.Risk;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** {@code snapshot list|prune}: lists saved snapshots, and deletes old ones. */
public final class SnapshotFolderCommands implements CommandGroup {

    private static final Argument<Optional<String>> DIRECTORY = Argument.optional(
            "directory",
            ValueTypes.TEXT.named("directory").completing(CompletionKind.DIRECTORY),
            "folder of snapshots (default: that of the cluster in use)");
    private static final Flag<Long> KEEP =
            Flag.value("keep", ValueTypes.DECIMAL, 10L, "how many of the newest snapshots of each cluster stay");
    private static final Flag<Duration> WITHIN =
            Flag.value("within", ValueTypes.DURATION, Duration.ZERO, "snapshots younger than this stay too: 7d");

    private final SnapshotFolder folder;
    private final Clock clock;

    public SnapshotFolderCommands(SnapshotFolder folder, Clock clock) {
        this.folder = folder;
        this.clock = clock;
    }

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                CommandSpec.named("snapshot list", "Lists saved snapshots, the newest first")
                        .example("snapshot list")
                        .group(SnapshotCommands.GROUP)
                        .details("""
                                With what was known when each was saved. Their names alone are enough for the other commands on
                                snapshots.
                                """)
                        .arguments(DIRECTORY)
                        .runs(line -> line.print(new KeptSnapshotsView(folder.list(line.get(DIRECTORY))))),
                CommandSpec.named("snapshot prune", "Deletes old snapshots, keeping the newest")
                        .group(SnapshotCommands.GROUP)
                        .details("""
                                Shows which, and asks. Only files that snapshot save wrote with their manifest are deleted.

                                  snapshot prune --keep 10 --within 7d
                                """)
                        .effect(Effect.DESTROYS)
                        .onProtected(OnProtected.RUNS)
                        .arguments(DIRECTORY)
                        .flags(KEEP, WITHIN)
                        .runs(this::prune));
    }

    private void prune(Invocation line) {
        Retention retention =
                new Retention(Math.toIntExact(Math.clamp(line.get(KEEP), 1, 1_000_000)), line.get(WITHIN));
        List<KeptSnapshot> expired = retention.expired(folder.list(line.get(DIRECTORY)), clock.instant());
        String names = expired.stream().map(KeptSnapshot::name).collect(Collectors.joining(", "));
        if (expired.isEmpty() || line.dryRun()) {
            line.note(expired.isEmpty() ? "nothing to delete" : "would delete " + names);
            return;
        }
        new Confirmation(line).of(new Risk.Disruption("will delete " + names));
        SnapshotFolder.delete(expired);
        line.print(new KeptSnapshotsView(expired));
    }
}
