package dev.quorate.feature.rescue.snapshot;

import dev.quorate.backup.destination.BackupDestination;
import dev.quorate.backup.destination.ContinuousBackups;
import dev.quorate.backup.destination.DestinationSurvey;
import dev.quorate.backup.destination.Span;
import dev.quorate.backup.snapshot.SnapshotStorage;
import dev.quorate.backup.snapshot.StoredSnapshot;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.output.OutputFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Lists the snapshots of a directory, with the spans of its continuous backup. */
record SnapshotListing(ContinuousBackups backups) {

    /** Without {@code directory}, also the spans of the known places of the cluster in use. */
    void print(Invocation line, Optional<String> directory) throws InterruptedException {
        SnapshotStorage storage = backups.locations().directory(directory);
        List<StoredSnapshot> snapshots = storage.newestFirst();
        List<String> caption = new ArrayList<>();
        List<Span> spans = List.of();
        try (BackupDestination place = new BackupDestination(storage, backups.home())) {
            if (!place.isEmpty()) {
                DestinationSurvey survey = place.survey();
                spans = survey.spans();
                caption.addAll(new SpansView(survey).lines(place.location()));
            }
        }
        for (String known : directory.isEmpty() ? backups.known().all() : List.<String>of()) {
            if (!known.equals(storage.location(""))) {
                caption.addAll(spansOf(known));
            }
        }
        line.print(new StoredSnapshotsView(storage, snapshots, spans, caption, line.format() == OutputFormat.AUTO));
    }

    private List<String> spansOf(String known) throws InterruptedException {
        try (BackupDestination place = backups.open(known)) {
            return new SpansView(place.survey()).lines(known);
        } catch (OperatorException e) {
            return List.of("warning: cannot read the continuous backup in " + known + ": "
                    + e.failure().what());
        }
    }
}
