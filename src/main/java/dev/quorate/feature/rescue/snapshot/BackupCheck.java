package dev.quorate.feature.rescue.snapshot;

import dev.quorate.backup.destination.BackupDestination;
import dev.quorate.backup.destination.ContinuousBackups;
import dev.quorate.backup.destination.DestinationSurvey;
import dev.quorate.backup.destination.PointFlags;
import dev.quorate.backup.destination.RestorePoint;
import dev.quorate.backup.snapshot.OpenedSnapshot;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.kernel.command.Invocation;
import java.time.Clock;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Checks a snapshot file or a continuous backup. */
record BackupCheck(ContinuousBackups backups, Supplier<RestoreDrill> drill, Clock clock) {

    void verify(Invocation line, String word) throws InterruptedException {
        if (!backups.isPlace(word)) {
            try (OpenedSnapshot snapshot = backups.locations().open(word)) {
                line.print(new VerifiedView(
                        word, snapshot.file().checkedDigest(), snapshot.file().inspect()));
            }
            return;
        }
        try (BackupDestination place = backups.open(word)) {
            verify(line, place);
        }
    }

    private static void verify(Invocation line, BackupDestination place) throws InterruptedException {
        DestinationSurvey survey = place.verify();
        line.print(new SpansView(survey));
        survey.checkReport().forEach(line::note);
        survey.requireWhole();
    }

    /** Without a chosen point, every file of a destination must be whole. */
    void drill(Invocation line, String word) throws InterruptedException {
        if (!backups.isPlace(word)) {
            PointFlags.requireNone(line, word);
            try (OpenedSnapshot snapshot = backups.locations().open(word)) {
                drill(line, snapshot.file());
            }
            return;
        }
        try (BackupDestination place = backups.open(word)) {
            if (!line.given(PointFlags.AT) && !line.given(PointFlags.REVISION)) {
                DestinationSurvey survey = place.verify();
                new SpansView(new DestinationSurvey(survey.spans(), List.of()))
                        .lines(place.location())
                        .forEach(line::note);
                survey.checkReport().forEach(line::note);
                survey.requireWhole();
            }
            RestorePoint point = PointFlags.point(line, place, clock);
            BackupDestination.Rebuilt rebuilt = place.snapshot(point);
            Stream.concat(point.warnings().stream(), rebuilt.warnings().stream())
                    .forEach(text -> line.note("warning: " + text));
            line.note("rebuilt a snapshot of " + point.text());
            drill(line, rebuilt.file());
        }
    }

    private void drill(Invocation line, SnapshotFile file) throws InterruptedException {
        RestoreDrillView result = drill.get().run(file, line::note);
        line.print(result);
        result.requirePassed();
    }
}
