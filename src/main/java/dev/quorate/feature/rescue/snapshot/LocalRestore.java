package dev.quorate.feature.rescue.snapshot;

import dev.quorate.backup.destination.PointFlags;
import dev.quorate.backup.history.ClusterPast;
import dev.quorate.backup.history.SnapshotPast;
import dev.quorate.backup.salvage.LossList;
import dev.quorate.backup.snapshot.RestoreRequest;
import dev.quorate.change.recovery.clients.ApplicationData;
import dev.quorate.change.recovery.clients.ClientWarnings;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.output.Quoting;
import java.util.function.Supplier;

/** Runs {@code snapshot restore}, from a file or from a point of a continuous backup. */
record LocalRestore(Supplier<SnapshotRestorer> restorer, Supplier<ClusterPast> past) {

    void run(Invocation invocation, String word) throws InterruptedException {
        RestoreRequest request = RestoreArguments.request(invocation, word);
        if (!past.get().backups().isDestination(word)) {
            PointFlags.requireNone(invocation, word);
        }
        restorer.get().requireFree(request);
        try (SnapshotPast snapshot = past.get()
                .inSnapshots()
                .of(word, invocation.get(PointFlags.AT), invocation.get(PointFlags.REVISION), invocation::note)) {
            SnapshotRestorer.Prepared restore = restorer.get()
                    .prepare(
                            request.withFile(snapshot.file().path()),
                            snapshot.file().shown());
            restore.contradiction().ifPresent(what -> invocation.note("warning: the snapshot " + what));
            LossList.of(snapshot.file()).ifPresent(loss -> loss.warning().forEach(invocation::note));
            ClientWarnings.forLocalRestore(ApplicationData.of(snapshot.file()))
                    .forEach(warning -> invocation.note("warning: " + warning));
            if (invocation.dryRun()) {
                invocation.note("would create " + restore.described());
                return;
            }
            restorer.get().run(restore);
            invocation.note("created " + restore.described());
            if (invocation.brief()) {
                invocation.note("no running cluster was changed; to restore a cluster, run: recover restore "
                        + Quoting.of(word));
            }
        }
    }
}
