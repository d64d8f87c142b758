package dev.quorate.feature.rescue.snapshot;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.Host;
import dev.quorate.backup.destination.SnapshotLocations;
import dev.quorate.backup.salvage.LocalSalvageTools;
import dev.quorate.backup.snapshot.OpenedSnapshot;
import dev.quorate.backup.snapshot.RestoreRequest;
import dev.quorate.backup.snapshot.RestoreTool;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.backup.snapshot.WorkDirectory;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.feature.SharedServices;
import dev.quorate.format.datadir.DataDirectories;
import dev.quorate.format.snapshot.SnapshotFaults;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.model.spec.EtcdSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Raises the revision of a snapshot and marks it as compacted, for a system whose own restore does neither. */
record RaisedRevision(Invocation invocation, SharedServices shared) {

    static final Flag<Long> BUMP = Flag.value(
            "bump-revision",
            ValueTypes.DECIMAL,
            0L,
            "add this to the revision of the copy, and mark it as compacted, so that watchers reload");

    /** Refuses the flag for a copy that is not whole. */
    static void refuse(Invocation invocation) {
        if (invocation.given(BUMP)) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "--bump-revision is only for a whole snapshot or a data directory",
                    "make the snapshot first, then copy it with --bump-revision");
        }
    }

    /** {@code snapshot} itself, unless the command has the flag. */
    VerifiedSnapshot of(VerifiedSnapshot snapshot, Path work) throws InterruptedException {
        if (invocation.get(BUMP) <= 0) {
            return snapshot;
        }
        Host here = shared.thisMachine();
        EtcdVersion version = snapshot.version().orElse(EtcdSpec.DEFAULT.version());
        RestoreTool tool = new LocalSalvageTools(here, shared.binaries(), version, invocation::note).restoreTool(work);
        if (!tool.bumps()) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    tool.name() + " cannot raise the revision",
                    "put a newer release of that minor version first on PATH");
        }
        Path data = work.resolve("raised");
        String url = "http://localhost:2380";
        tool.restore(
                here,
                new RestoreRequest(
                        snapshot.file(),
                        new RestoreRequest.Directories(data, Optional.empty()),
                        new RestoreRequest.Member("default", url, "default=" + url, "etcd-cluster"),
                        false,
                        new RestoreRequest.Tuning(invocation.get(BUMP), 0)));
        Path raised = work.resolve("raised.db");
        SnapshotFaults.reading(data, () -> Files.move(DataDirectories.databaseIn(data.resolve("member")), raised));
        return VerifiedSnapshot.completing(raised);
    }

    /** Copies a saved snapshot. */
    void copy(SnapshotLocations.Found source, SnapshotLocations.Target target) throws InterruptedException {
        try (OpenedSnapshot opened = shared.backups().locations().fetch(source);
                WorkDirectory work = WorkDirectory.in(shared.stateDirectory())) {
            VerifiedSnapshot made = of(VerifiedSnapshot.of(opened.file()), work.path());
            long revision = new SnapshotFile(made.file()).currentRevision();
            var named = new SnapshotLocations.Target(
                    target.storage(), target.name().or(() -> Optional.of("raised-" + revision + ".db")));
            invocation.print(new StoredSnapshotsView(List.of(new SnapshotCopier(shared.stateDirectory())
                    .handOver(
                            made,
                            made.withManifest(source.snapshot().saved(), "", 0, revision),
                            Optional.empty(),
                            named))));
        }
    }
}
