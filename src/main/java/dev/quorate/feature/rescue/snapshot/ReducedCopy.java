package dev.quorate.feature.rescue.snapshot;

import dev.quorate.backup.destination.PointFlags;
import dev.quorate.backup.destination.SnapshotLocations;
import dev.quorate.backup.salvage.LossList;
import dev.quorate.backup.salvage.OmittedKeys;
import dev.quorate.backup.salvage.SalvageReport;
import dev.quorate.backup.snapshot.OpenedSnapshot;
import dev.quorate.backup.snapshot.StoredSnapshot;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.backup.snapshot.WorkDirectory;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.output.Quoting;
import java.util.List;
import java.util.Optional;

/** Copies a salvaged snapshot without some of its uncertain keys. */
record ReducedCopy(SnapshotLocations locations, SnapshotCopier copier) {

    void run(Invocation invocation, String word, SnapshotLocations.Target target) throws InterruptedException {
        PointFlags.requireNone(invocation, word);
        SnapshotLocations.Found source = locations.snapshot(word, invocation::note);
        OmittedKeys omitted = OmittedKeys.of(invocation);
        try (OpenedSnapshot opened = locations.fetch(source);
                WorkDirectory work = WorkDirectory.in(copier.stateDirectory())) {
            VerifiedSnapshot.of(opened.file());
            SalvageReport report = LossList.of(opened.file())
                    .orElseThrow(() -> notSalvaged(word))
                    .omitting(omitted::includes);
            report.warning().forEach(invocation::note);
            omitted.unused(report).forEach(invocation::note);
            if (invocation.dryRun()) {
                invocation.note("would copy " + source.location() + " without the omitted keys");
                return;
            }
            VerifiedSnapshot made =
                    OmittedKeys.remove(opened.file(), report, work.path().resolve("reduced.db"));
            long revision = opened.file().currentRevision();
            StoredSnapshot stored = made.withManifest(
                    source.snapshot().saved(), source.snapshot().cluster(), 0, revision);
            var named = new SnapshotLocations.Target(
                    target.storage(),
                    target.name().or(() -> Optional.of(source.snapshot().name())));
            invocation.print(
                    new StoredSnapshotsView(List.of(copier.handOver(made, stored, Optional.of(report), named))));
        }
    }

    static OperatorException notSalvaged(String word) {
        return OperatorException.of(
                ExitCode.INVALID_INPUT,
                Quoting.of(word) + " has no uncertain keys, because it is not the inexact result of a salvage",
                "specify a snapshot that was made with snapshot copy --salvage, or omit the flag");
    }
}
