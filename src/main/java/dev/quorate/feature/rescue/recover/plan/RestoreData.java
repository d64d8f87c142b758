package dev.quorate.feature.rescue.recover.plan;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.backup.snapshot.HostRestoreTools;
import dev.quorate.backup.snapshot.RestoreRequest;
import dev.quorate.backup.snapshot.RestoreTool;
import dev.quorate.base.job.ByteProgress;
import dev.quorate.cluster.node.JoiningMember;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.OtherUsers;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.Setting;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Restores a snapshot on a member's host, next to the member's data, which stays as it is. The member may run meanwhile.
 *
 * @param snapshot the file on the operator's machine
 * @param bump amount to add to the highest known revision, if the restore tool can do that
 */
record RestoreData(
        StagedData data, RecoveryRecord record, Path snapshot, long bump, HostRestoreTools tools, UploadProgress upload)
        implements Step {

    static final String TITLE = "restore snapshot";

    RestoreData(StagedData data, RecoveryRecord record, Path snapshot, long bump, HostRestoreTools tools) {
        this(data, record, snapshot, bump, tools, new UploadProgress());
    }

    @Override
    public Optional<String> progress() {
        return upload.text();
    }

    @Override
    public StepLabel label() {
        return new StepLabel(TITLE, data.node().name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        if (data.progress() != StagedData.Progress.NOTHING) {
            return StepState.done("restored");
        }
        Optional<StepState.Blocked> shared = OtherUsers.ofData(data.node());
        if (shared.isPresent()) {
            return shared.get();
        }
        List<String> changes = List.of("restore %s into %s %s"
                .formatted(snapshot.getFileName(), data.data(), revision().text()));
        return Files.exists(snapshot)
                ? StepState.needed(
                        "writes made after " + snapshot.getFileName()
                                + " will be lost; the member's current data is not changed yet",
                        changes)
                : StepState.unknownUntil(SalvageData.TITLE, changes);
    }

    @Override
    public void apply() throws InterruptedException {
        Node node = data.node();
        data.begin();
        Path copy = data.snapshot();
        if (new SnapshotFile(snapshot).isDatabaseCopy()) {
            node.host().files().upload(snapshot, copy, FileAccess.PRIVATE);
        } else {
            // The restore tool checks the SHA-256.
            ByteProgress.observed(upload.listener(), () -> node.host().files().uploadTemporary(snapshot, copy));
        }
        RestoreTool tool = tools.on(node, data.directory());
        long newest = new SnapshotFile(snapshot).newestRevision();
        tool.restore(node.host(), request(copy, revision().raised(newest) - newest));
        node.host().files().delete(copy);
        data.complete();
    }

    private RevisionBump revision() {
        return new RevisionBump(bump, record.highest(), data.node().program().version());
    }

    private RestoreRequest request(Path copy, long raised) throws InterruptedException {
        Node node = data.node();
        return new RestoreRequest(
                copy,
                new RestoreRequest.Directories(data.data(), data.log()),
                new RestoreRequest.Member(
                        node.name(),
                        String.join(",", new JoiningMember(node).peerUrls()),
                        String.join(",", node.settings().list(Setting.INITIAL_CLUSTER)),
                        record.token()),
                new SnapshotFile(snapshot).isDatabaseCopy(),
                new RestoreRequest.Tuning(raised, 0));
    }
}
