package dev.quorate.feature.rescue.snapshot;

import dev.quorate.backup.destination.ContinuousBackups;
import dev.quorate.backup.destination.PointFlags;
import dev.quorate.backup.destination.Pruning;
import dev.quorate.backup.destination.SnapshotLocations;
import dev.quorate.backup.salvage.OmittedKeys;
import dev.quorate.backup.snapshot.Retention;
import dev.quorate.backup.snapshot.SnapshotStorage;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.OnProtected;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.guard.Confirmation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.session.passphrase.SudoFlags;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** {@code snapshot list|prune|copy}: manages saved snapshots, here and elsewhere. */
public record SnapshotDirectoryCommands(
        ContinuousBackups backups, SnapshotCopier copier, DirectoryExport directories, Clock clock)
        implements CommandGroup {

    private static final Argument<Optional<String>> DIRECTORY = Argument.optional(
            "directory",
            ValueTypes.TEXT.named("directory").completing(CompletionKind.DIRECTORY),
            "DIRECTORY, HOST:DIRECTORY or rclone:REMOTE:PATH (default: the cluster's snapshot"
                    + " directory on this machine)");
    private static final Argument<Optional<String>> LISTED = Argument.optional(
            "directory",
            ValueTypes.TEXT.named("directory").completing(CompletionKind.DIRECTORY),
            "DIRECTORY, HOST:DIRECTORY or rclone:REMOTE:PATH (default: all known snapshots of the cluster)");
    private static final Argument<Optional<String>> DESTINATION = Argument.optional(
            "destination",
            ValueTypes.TEXT.named("destination").completing(CompletionKind.FILE),
            "a directory, or a file name with an extension; also after HOST: or rclone:REMOTE: (default: the cluster's snapshot directory on this machine)");
    private static final Argument<String> SOURCE = Argument.required(
            "snapshot",
            ValueTypes.FILE.completing(CompletionKind.SNAPSHOT),
            "FILE, HOST:FILE, rclone:REMOTE:FILE, a continuous backup, or a data directory here or on a host; a directory that ends with /"
                    + " or : means its newest snapshot");
    private static final Argument<List<String>> MORE = Argument.rest(
            "more", ValueTypes.FILE, "with several data directories, the destination is the last argument");
    private static final Flag<Long> KEEP =
            Flag.value("keep", ValueTypes.DECIMAL, 10L, "number of snapshots to keep for each cluster");
    static final Flag<Duration> WITHIN =
            Flag.value("within", ValueTypes.DURATION, Duration.ZERO, "also keep snapshots newer than this, such as 7d");

    private static final String COPY = """
            The manifest is copied too, and no snapshot is overwritten. S3 and other storage require rclone on
            this machine, with a remote created by 'rclone config'. From a continuous backup, the command writes
            an ordinary snapshot of the latest or the selected point. "Newest" skips the snapshots of a cluster
            that had lost its data.

            From copies of data directories, files in them or archives of them, it makes the best possible snapshot
            and says what is lost. If a database is damaged, add any older snapshot; an inexact result needs
            --salvage. --omit-uncertain also works on a snapshot that was salvaged earlier.

              snapshot copy etcd1:
              snapshot copy backup.db ops@vault:/srv/etcd/
              snapshot copy rclone:s3:backups/prod/ .
              snapshot copy rclone:s3:backups/prod before.db --at 10:42
              snapshot copy etcd1.tar.gz /mnt/disk/var/lib/etcd rescued.db
            """;

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                list(),
                copy(),
                command("snapshot prune", "Deletes old snapshots, keeping the newest")
                        .details("""
                                Lists the snapshots to delete, asks for confirmation, and verifies the newest snapshot first. Files
                                without a manifest are kept. So is the last snapshot from before a loss of data: to find it, each one is
                                compared with the next. The changes of a continuous backup are kept as long as a snapshot needs them.

                                  snapshot prune --keep 10 --within 7d
                                  snapshot prune rclone:s3:backups/prod --within 30d
                                """)
                        .effect(Effect.DESTROYS)
                        .onProtected(OnProtected.RUNS)
                        .arguments(DIRECTORY)
                        .flags(KEEP, WITHIN)
                        .runs(this::prune));
    }

    private CommandSpec copy() {
        return command("snapshot copy", "Copies a snapshot to or from a host or S3, and verifies it")
                .details(COPY)
                .effect(Effect.WRITES)
                .onProtected(OnProtected.RUNS)
                .arguments(SOURCE, DESTINATION, MORE)
                .flags(PointFlags.AT, PointFlags.REVISION, DataSources.WAL, DamagedCopies.SALVAGE, RaisedRevision.BUMP)
                .flags(OmittedKeys.ALL, OmittedKeys.PREFIX)
                .longRunning()
                .runs(this::copyFileOrPoint);
    }

    private CommandSpec list() {
        return command("snapshot list", "Lists saved snapshots, newest first")
                .details("""
                                Without a directory, lists the cluster's snapshots on this machine, on its hosts and where the hosts
                                upload them, with names that recover restore accepts. MEMBER: means the directory of that member's
                                scheduled snapshots. For a continuous backup, the periods that can be restored and the gaps between
                                them are listed too.

                                  snapshot list etcd1:
                                  snapshot list rclone:s3:backups/prod
                                """)
                .arguments(LISTED)
                .runs(invocation -> new SnapshotListing(backups).print(invocation, invocation.get(LISTED)));
    }

    private static CommandSpec.Builder command(String words, String summary) {
        return CommandSpec.named(words, summary)
                .group(SnapshotCommands.GROUP)
                .flags(SudoFlags.FILE, SudoFlags.ENVIRONMENT);
    }

    private void copyFileOrPoint(Invocation invocation) throws InterruptedException {
        List<String> sources = words(invocation);
        SnapshotLocations.Target target =
                backups.locations().target(sources.size() > 1 ? Optional.of(sources.removeLast()) : Optional.empty());

        if (new DataSources.Finder(invocation, backups).isRequested(sources)) {
            directories.run(invocation, sources, target);
        } else {
            copyFile(invocation, target);
        }
    }

    private void copyFile(Invocation invocation, SnapshotLocations.Target target) throws InterruptedException {
        if (!OmittedKeys.of(invocation).isEmpty()) {
            RaisedRevision.refuse(invocation);
            new ReducedCopy(backups.locations(), copier).run(invocation, invocation.get(SOURCE), target);
        } else if (points().isRequested(invocation, invocation.get(SOURCE))) {
            RaisedRevision.refuse(invocation);
            points().run(invocation, invocation.get(SOURCE), target);
        } else {
            copy(invocation, backups.locations().snapshot(invocation.get(SOURCE), invocation::note), target);
        }
    }

    private static List<String> words(Invocation invocation) {
        List<String> words = new ArrayList<>(List.of(invocation.get(SOURCE)));
        invocation.get(DESTINATION).ifPresent(words::add);
        words.addAll(invocation.get(MORE));
        return words;
    }

    private PointExport points() {
        return new PointExport(backups, copier, clock);
    }

    private void copy(Invocation invocation, SnapshotLocations.Found source, SnapshotLocations.Target target)
            throws InterruptedException {
        String route = source.location() + " to "
                + target.storage()
                        .location(target.name().orElse(source.snapshot().name()));
        if (invocation.dryRun()) {
            invocation.note("would copy " + route);
            return;
        }
        invocation.note("copying " + route);
        if (invocation.get(RaisedRevision.BUMP) > 0) {
            new RaisedRevision(invocation, directories.shared()).copy(source, target);
        } else {
            invocation.print(new StoredSnapshotsView(List.of(copier.copy(source, target, invocation::note))));
        }
    }

    private void prune(Invocation invocation) throws InterruptedException {
        SnapshotStorage storage = backups.locations().directory(invocation.get(DIRECTORY));
        Retention retention = new Retention(Math.clamp(invocation.get(KEEP), 1, 1_000_000), invocation.get(WITHIN));
        var pruning = Pruning.of(storage, storage.newestFirst(), retention, clock.instant(), backups.stateDirectory());
        pruning.keptNotes().forEach(invocation::note);
        String scope = " in %s (keeping %s)".formatted(storage.location(""), retention.text());
        if (pruning.isEmpty() || invocation.dryRun()) {
            invocation.note((pruning.isEmpty() ? "nothing to delete" : "would delete " + pruning.text()) + scope);
            return;
        }
        new Confirmation(invocation).of(new Risk.Disruption("will delete " + pruning.text() + scope));
        copier.verifyNewest(storage, pruning.snapshots());
        pruning.apply();
        invocation.print(new StoredSnapshotsView(SnapshotLocations.Found.all(storage, pruning.snapshots())));
    }
}
