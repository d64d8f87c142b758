package dev.quorate.feature.rescue.snapshot;

import dev.quorate.backup.destination.BackupDestination;
import dev.quorate.backup.destination.ContinuousBackups;
import dev.quorate.backup.destination.DestinationSurvey;
import dev.quorate.backup.destination.PointFlags;
import dev.quorate.backup.destination.RestorePoint;
import dev.quorate.backup.salvage.LossList;
import dev.quorate.backup.snapshot.OpenedSnapshot;
import dev.quorate.format.snapshot.SnapshotFaults;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.kernel.command.Invocation;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Checks a snapshot file or a continuous backup. */
record BackupCheck(ContinuousBackups backups, Supplier<RestoreDrill> drill, Clock clock) {

    void verify(Invocation invocation, String word) throws InterruptedException {
        if (!backups.isDestination(word)) {
            try (OpenedSnapshot snapshot = backups.locations().open(word)) {
                SnapshotFile file = snapshot.file();
                var verified = new VerifiedView(word, file.checkedDigest(), file.inspect(), LossList.of(file));
                Optional<String> contradiction = verified.inspection().contradiction();
                if (contradiction.isPresent() && verified.loss().isEmpty()) {
                    throw SnapshotFaults.contradictory(word, contradiction.get());
                }
                invocation.print(verified);
                verified.loss().ifPresent(loss -> loss.warning().forEach(invocation::note));
            }
            return;
        }
        try (BackupDestination destination = backups.open(word)) {
            verify(invocation, destination);
        }
    }

    private static void verify(Invocation invocation, BackupDestination destination) throws InterruptedException {
        DestinationSurvey survey = destination.verify();
        invocation.print(new SpansView(survey));
        survey.checkReport().forEach(invocation::note);
        survey.requireWhole();
    }

    /** Without a chosen point, every file of a destination must be whole. */
    void drill(Invocation invocation, String word) throws InterruptedException {
        if (!backups.isDestination(word)) {
            PointFlags.requireNone(invocation, word);
            try (OpenedSnapshot snapshot = backups.locations().open(word)) {
                drill(invocation, snapshot.file());
            }
            return;
        }
        try (BackupDestination destination = backups.open(word)) {
            if (!invocation.given(PointFlags.AT) && !invocation.given(PointFlags.REVISION)) {
                DestinationSurvey survey = destination.verify();
                new SpansView(new DestinationSurvey(survey.spans(), List.of()))
                        .lines(destination.location())
                        .forEach(invocation::note);
                survey.checkReport().forEach(invocation::note);
                survey.requireWhole();
            }
            RestorePoint point = PointFlags.point(invocation, destination, clock);
            BackupDestination.Rebuilt rebuilt = destination.snapshot(point);
            Stream.concat(point.warnings().stream(), rebuilt.warnings().stream())
                    .forEach(text -> invocation.note("warning: " + text));
            invocation.note("rebuilt a snapshot of " + point.text());
            drill(invocation, rebuilt.file());
        }
    }

    private void drill(Invocation invocation, SnapshotFile file) throws InterruptedException {
        RestoreDrillView result = drill.get().run(file, invocation::note);
        invocation.print(result);
        result.requirePassed();
    }
}
