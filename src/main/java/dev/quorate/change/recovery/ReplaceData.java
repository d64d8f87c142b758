package dev.quorate.change.recovery;

import dev.quorate.change.step.member.DestructiveStep;
import dev.quorate.change.step.member.MoveDataAside;
import dev.quorate.change.step.member.StopMember;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Moves the old data of a stopped member aside, and its restored data into the place of the old. */
final class ReplaceData implements DestructiveStep {

    static final String TITLE = "replace data";

    private final StagedData data;
    private boolean applied;
    private List<Path> parked = List.of();

    ReplaceData(StagedData data) {
        this.data = data;
    }

    @Override
    public Optional<Node> affected() {
        return Optional.of(data.node());
    }

    @Override
    public StepLabel label() {
        return new StepLabel(
                data.joins() ? MoveDataAside.TITLE : TITLE, data.node().name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        if (applied) {
            parked = data.parked();
        } else {
            data.survey();
        }
        return switch (data.progress()) {
            case REPLACED -> StepState.done("has its new data");
            case NOTHING ->
                new StepState.UnknownUntil(
                        RestoreData.TITLE, "the restored data is missing on the host", "", data.changes());
            case RESTORED -> whenReady();
        };
    }

    private StepState whenReady() throws InterruptedException {
        Optional<StepState.Blocked> shared =
                data.joins() ? data.node().runtime().installation().refusalOfSharedData(data.node()) : Optional.empty();
        if (shared.isPresent()) {
            return shared.get();
        }
        String why = data.joins() ? "the member will copy the new data from another member" : "the new data is ready";
        return data.node().status().inactive()
                ? StepState.needed(why, data.changes())
                : StopMember.awaited(data.changes());
    }

    @Override
    public void apply() throws InterruptedException {
        data.replace();
        applied = true;
    }

    @Override
    public List<String> details() {
        return notes();
    }

    @Override
    public List<String> notes() {
        return parked.stream().map(path -> "the old data was moved to " + path).toList();
    }
}
