package dev.quorate.change.recovery;

import dev.quorate.backup.snapshot.HostRestoreTools;
import dev.quorate.backup.snapshot.RestoreInput;
import dev.quorate.backup.snapshot.RestoreRequest;
import dev.quorate.base.job.ByteProgress;
import dev.quorate.cluster.membership.JoiningMember;
import dev.quorate.cluster.node.DataOwner;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.Setting;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Restores a snapshot on a member's host, next to the member's data, which stays as it is. The member may run meanwhile.
 *
 * @param bump amount to add to the highest known revision, if the restore tool can do that
 */
record RestoreData(
        StagedData data,
        RecoveryRecord record,
        RecoveryData snapshot,
        long bump,
        HostRestoreTools tools,
        UploadProgress upload)
        implements Step {

    static final String TITLE = "restore snapshot";

    RestoreData(StagedData data, RecoveryRecord record, RecoveryData snapshot, long bump, HostRestoreTools tools) {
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
        Optional<StepState.Blocked> shared =
                data.node().runtime().installation().refusalOfSharedData(data.node());
        if (shared.isPresent()) {
            return shared.get();
        }
        List<String> changes = List.of("restore %s into %s %s"
                .formatted(snapshot.name(), data.data(), revision().text()));
        return snapshot.input().isPresent()
                ? StepState.needed(
                        "writes made after " + snapshot.name()
                                + " will be lost; the member's current data is not changed yet",
                        changes)
                : StepState.unknownUntil(SalvageData.TITLE, snapshot.name() + " is not available", changes);
    }

    @Override
    public void apply() throws InterruptedException {
        Node node = data.node();
        data.begin();
        RestoreInput input = snapshot.input().orElseThrow();
        Path copy = data.snapshot();
        AtomicReference<Path> file = new AtomicReference<>(copy);
        try (var tool = node.host().ask(() -> tools.on(node, data.directory()));
                var owner = node.host().ask(() -> DataOwner.of(node))) {
            ByteProgress.observed(upload.listener(), () -> file.set(input.provide(node.host(), copy)));
            tool.get().restore(node.host(), request(input, Objects.requireNonNull(file.get())));
            data.complete(owner.get());
        }
    }

    private RevisionBump revision() {
        return new RevisionBump(bump, record.highest(), data.node().version());
    }

    private RestoreRequest request(RestoreInput input, Path copy) throws InterruptedException {
        Node node = data.node();
        List<String> founders = node.settings().list(Setting.INITIAL_CLUSTER).stream()
                .filter(entry -> !record.joins(entry.split("=", 2)[0]))
                .toList();
        long newest = input.newestRevision();
        return new RestoreRequest(
                copy,
                new RestoreRequest.Directories(data.data(), data.log()),
                new RestoreRequest.Member(
                        node.name(),
                        String.join(",", new JoiningMember(node).peerUrls()),
                        String.join(",", founders),
                        record.token()),
                input.isDatabaseCopy(),
                new RestoreRequest.Tuning(revision().raised(newest) - newest, 0));
    }
}
