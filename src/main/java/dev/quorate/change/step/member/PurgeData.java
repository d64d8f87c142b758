package dev.quorate.change.step.member;

import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.cluster.data.OpenFiles;
import dev.quorate.cluster.node.MemberStorage;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.start.StorageProblem;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Deletes the data of a stopped member for good. */
public record PurgeData(Node node) implements DestructiveStep {

    @Override
    public Optional<Node> affected() {
        return Optional.of(node);
    }

    @Override
    public StepLabel label() {
        return new StepLabel("purge data", node.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        ServiceStatus status = node.status();
        Optional<StepState.Blocked> elsewhere = OpenFiles.of(node, status).refusal();
        if (elsewhere.isPresent()) {
            return elsewhere.get();
        }
        List<String> changes = new ArrayList<>();
        for (MemberStorage storage : MemberStorage.of(node, "")) {
            storage.purged().forEach(path -> changes.add("delete " + path));
        }
        if (changes.isEmpty()) {
            return StorageProblem.ofMissingDisk(StorageProblem.of(node))
                    .map(StepState.class::cast)
                    .orElse(StepState.done("no data"));
        }
        Optional<StepState.Blocked> refusal = StorageProblem.ofMoving(node);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        if (!status.inactive()) {
            return StopMember.awaited(Change.all(changes));
        }
        return StepState.needed("the member has data", changes);
    }

    @Override
    public void apply() throws InterruptedException {
        for (MemberStorage storage : MemberStorage.of(node, "")) {
            storage.purge();
        }
    }
}
