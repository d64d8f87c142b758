package dev.quorate.change.recovery;

import dev.quorate.change.step.member.DeletedDatabases;
import dev.quorate.change.step.member.DestructiveStep;
import dev.quorate.change.step.member.StopMember;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Undoes {@link ReplaceData}, however far that had got. */
record PutBackData(StagedData data, DeletedDatabases deleted) implements DestructiveStep {
    @Override
    public Optional<Node> affected() {
        return Optional.of(data.node());
    }

    @Override
    public StepLabel label() {
        return new StepLabel("put old data back", data.node().name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        if (!data.isTouched()) {
            return StepState.done("has its old data");
        }
        if (StopMember.forOutage(data.node(), deleted).inspect() instanceof StepState.Blocked refusal) {
            return refusal;
        }
        List<String> changes = new ArrayList<>(List.of("stop the member, and move its new data aside"));
        data.parked().forEach(path -> changes.add("move the contents of " + path + " back"));
        return StepState.needed("its data was replaced", changes);
    }

    @Override
    public void apply() throws InterruptedException {
        StopMember.forOutage(data.node(), deleted).apply();
        data.putBack();
    }
}
