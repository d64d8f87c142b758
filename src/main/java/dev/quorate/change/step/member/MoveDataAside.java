package dev.quorate.change.step.member;

import dev.quorate.adapter.remote.FileChange;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.cluster.data.OpenFiles;
import dev.quorate.cluster.node.DataOwner;
import dev.quorate.cluster.node.MemberStorage;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.start.StorageProblem;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Moves the data of a stopped member aside, within its file system, so that it can be moved back. */
public final class MoveDataAside implements DestructiveStep {

    public static final String TITLE = "move data directory aside";

    private final Node node;
    private final String mark;
    private List<MemberStorage> moved = List.of();

    /** @param mark a timestamp, appended to the new name */
    public MoveDataAside(Node node, String mark) {
        this.node = node;
        this.mark = mark;
    }

    @Override
    public Optional<Node> affected() {
        return Optional.of(node);
    }

    @Override
    public StepLabel label() {
        return new StepLabel(TITLE, node.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        try (var changes = node.host().ask(this::plannedChanges);
                var problems = node.host().ask(() -> StorageProblem.of(node))) {
            return judge(changes, problems);
        }
    }

    private StepState judge(Pending<List<Change>> planned, Pending<List<StorageProblem>> problems)
            throws InterruptedException {
        ServiceStatus status = node.status();
        Optional<StepState.Blocked> elsewhere = OpenFiles.of(node, status).refusal();
        if (elsewhere.isPresent()) {
            return elsewhere.get();
        }
        List<Change> changes = planned.get();
        if (changes.isEmpty()) {
            return StorageProblem.ofMissingDisk(problems.get())
                    .map(StepState.class::cast)
                    .orElse(StepState.done("no data"));
        }
        Optional<StepState.Blocked> refusal = StorageProblem.ofMoving(node, problems.get());
        if (refusal.isPresent()) {
            return refusal.get();
        }
        if (!status.inactive()) {
            return StopMember.awaited(changes);
        }
        return StepState.needed("the member has data", changes);
    }

    List<Change> plannedChanges() throws InterruptedException {
        return MemberStorage.filled(node, mark).stream()
                .flatMap(storage -> storage.parkingChanges().stream())
                .toList();
    }

    @Override
    public void apply() throws InterruptedException {
        moved = MemberStorage.filled(node, mark);
        DataOwner user = DataOwner.of(node);
        List<FileChange> changes = new ArrayList<>();
        for (MemberStorage storage : moved) {
            changes.addAll(storage.parking());
        }
        if (!user.allocated() && !user.owner().equals(node.owner())) {
            // Only the old directory showed as whom etcd runs.
            changes.add(new FileChange.MakeDirectory(node.dataDirectory(), user.directory()));
        }
        node.host().changeFiles(changes);
    }

    @Override
    public List<String> details() {
        return notes();
    }

    @Override
    public List<String> notes() {
        return moved.stream().map(MemberStorage::parkingNote).toList();
    }
}
