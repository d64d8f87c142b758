package dev.quorate.feature.rescue.snapshot;

import dev.quorate.adapter.remote.Host;
import dev.quorate.backup.destination.PointFlags;
import dev.quorate.backup.destination.SnapshotLocations;
import dev.quorate.backup.salvage.BaseSnapshots;
import dev.quorate.backup.salvage.CombinedData;
import dev.quorate.backup.salvage.CopyReader;
import dev.quorate.backup.salvage.DataCopy;
import dev.quorate.backup.salvage.LocalSalvageTools;
import dev.quorate.backup.salvage.LogReplay;
import dev.quorate.backup.salvage.LossList;
import dev.quorate.backup.salvage.RankedCopies;
import dev.quorate.backup.salvage.SalvageReport;
import dev.quorate.backup.salvage.SalvageSource;
import dev.quorate.backup.snapshot.LocalStorage;
import dev.quorate.backup.snapshot.StoredSnapshot;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.backup.snapshot.WorkDirectory;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.feature.SharedServices;
import dev.quorate.format.datadir.UsablePart;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.kernel.command.Invocation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Writes the best possible snapshot from copies of data directories. It needs neither a cluster nor a context. */
record DirectoryExport(SharedServices shared) {

    /** @param sources data directories and archives of them, and snapshots that their logs may continue */
    void run(Invocation invocation, List<String> sources, SnapshotLocations.Target target) throws InterruptedException {
        PointFlags.requireNone(invocation, sources.getFirst());
        try (WorkDirectory work = WorkDirectory.in(shared.stateDirectory())) {
            DataSources found = new DataSources.Finder(invocation, shared.backups()).find(sources, work.path());
            List<DataCopy> all = found.all();
            requireUsable(found.copies(), all, target);
            Map<Path, Instant> before = DataCopy.modified(all);
            Host here = shared.thisMachine();
            var data = new CombinedData(
                    new CopyReader(here, invocation::note).read(found.copies(), found.logs()),
                    BaseSnapshots.of(shared.stateDirectory(), found.snapshots()));
            Runnable check = () -> requireUnchanged(before, DataCopy.modified(all));
            var result = new Destination(invocation, target);
            switch (new DamagedCopies(invocation, data, here, work.path()).examine()) {
                case DamagedCopies.Whole(List<SalvageSource> members) ->
                    export(RankedCopies.of(members, data.snapshots()), work, check, result);
                case DamagedCopies.Salvaged salvaged -> export(salvaged, work, check, result);
            }
        }
    }

    private record Destination(Invocation invocation, SnapshotLocations.Target target) {
        String name(VerifiedSnapshot made) {
            return target.name().orElse("salvaged-" + new SnapshotFile(made.file()).currentRevision() + ".db");
        }
    }

    private void export(RankedCopies ranked, WorkDirectory work, Runnable check, Destination result)
            throws InterruptedException {
        Invocation invocation = result.invocation();
        ranked.ranking().forEach(invocation::note);
        if (invocation.dryRun()) {
            invocation.note(ranked.loss());
            invocation.note("would make a snapshot from " + ranked.best().name());
            return;
        }
        VerifiedSnapshot made = make(invocation, ranked, work, check);
        long revision = new SnapshotFile(made.file()).currentRevision();
        SnapshotLocations.Found copy = store(
                ranked.best(), new RaisedRevision(invocation, shared).of(made, work.path()), Optional.empty(), result);
        LogReplay.regained(ranked.best().data(), revision).ifPresent(invocation::note);
        invocation.note(SalvageReport.limitOf(ranked.best().data()));
        invocation.note(ranked.loss());
        ranked.laterSnapshots(revision).forEach(invocation::note);
        invocation.print(new StoredSnapshotsView(List.of(copy)));
    }

    private void export(DamagedCopies.Salvaged salvaged, WorkDirectory work, Runnable check, Destination result)
            throws InterruptedException {
        Invocation invocation = result.invocation();
        if (salvaged.snapshot().isEmpty()) {
            invocation.note("would make a snapshot from " + salvaged.member().name());
            return;
        }
        check.run();
        VerifiedSnapshot made =
                new RaisedRevision(invocation, shared).of(salvaged.snapshot().get(), work.path());
        SnapshotLocations.Found copy = store(salvaged.member(), made, Optional.of(salvaged.report()), result);

        invocation.note("the full list is in " + copy.location() + LossList.SUFFIX);
        if (!salvaged.report().loss().uncertain().isEmpty()) {
            invocation.note(
                    "to compare the uncertain keys with an older snapshot, use snapshot diff --uncertain; to omit them, use snapshot copy --omit-uncertain");
        }
        invocation.note("warning: " + salvaged.report().headline());
        invocation.print(new StoredSnapshotsView(List.of(copy)));
    }

    private static void requireUsable(List<DataCopy> copies, List<DataCopy> all, SnapshotLocations.Target target)
            throws InterruptedException {
        if (copies.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "several sources and --wal-dir are only for data directories, and no source is one",
                    "copy one snapshot at a time");
        }
        if (!(target.storage() instanceof LocalStorage(Path directory))) {
            return;
        }
        if ((target.name().isEmpty() && DataCopy.isAt(directory))
                || all.stream().anyMatch(copy -> copy.contains(directory))) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the snapshot would be written into the data directory " + directory,
                    "specify a file in another directory as the last argument");
        }
        if (target.name().filter(name -> Files.exists(directory.resolve(name))).isPresent()) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    directory.resolve(target.name().orElseThrow()).normalize() + " already exists",
                    "specify a new file as the last argument; a snapshot is never overwritten");
        }
    }

    /** Files that change while they are read also cause other failures, which would mislead. */
    private VerifiedSnapshot make(Invocation invocation, RankedCopies ranked, WorkDirectory work, Runnable check)
            throws InterruptedException {
        var tools = new LocalSalvageTools(shared.thisMachine(), shared.binaries(), ranked.version(), invocation::note);
        invocation.note("making a snapshot from %s (etcd %s)"
                .formatted(ranked.best().name(), tools.version().minorVersion()));
        try {
            var replay = new LogReplay(ranked.best(), work.path().resolve("replay"), tools);
            Path made = work.path().resolve("made.db");
            if (ranked.best().data().part().flatMap(UsablePart::rebuilt).isEmpty()) {
                return replay.saveTo(made, ranked.others());
            }
            replay.saveOnHost(made, made, ranked.others()); // never a link to the original, so it needs no copy
            return VerifiedSnapshot.completing(made);
        } finally {
            check.run();
        }
    }

    private static void requireUnchanged(Map<Path, Instant> before, Map<Path, Instant> after) {
        after.keySet().stream()
                .filter(file -> !Objects.equals(before.get(file), after.get(file)))
                .min(Comparator.naturalOrder())
                .ifPresent(file -> {
                    throw OperatorException.of(
                            ExitCode.ERROR,
                            file + " changed while it was being read",
                            "if etcd is running on this directory, stop it first, or use snapshot save");
                });
    }

    private SnapshotLocations.Found store(
            SalvageSource best, VerifiedSnapshot made, Optional<SalvageReport> loss, Destination result)
            throws InterruptedException {
        long revision = new SnapshotFile(made.file()).currentRevision();

        Instant written = Collections.max(
                DataCopy.modified(List.of(new DataCopy(best.name(), best.directory(), best.logDirectory())))
                        .values());
        StoredSnapshot snapshot = made.withManifest(written, "", best.data().clusterId(), revision);
        return new SnapshotCopier(shared.stateDirectory())
                .handOver(
                        made,
                        snapshot,
                        loss,
                        new SnapshotLocations.Target(result.target().storage(), Optional.of(result.name(made))));
    }
}
