package dev.quorate.change.step.member;

import dev.quorate.change.node.Node;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;
import java.util.List;

/** Deletes the data of a stopped member for good. */
public record PurgeData(Node node) implements Step {

    @Override
    public String title() {
        return "purge data";
    }

    @Override
    public String target() {
        return node.name();
    }

    @Override
    public StepState inspect() throws InterruptedException {
        List<String> changes = node.host().files().stats(node.stateDirectories()).keySet().stream()
                .map(directory -> "delete " + directory)
                .toList();
        if (changes.isEmpty()) {
            return StepState.done("no data");
        }
        if (!node.status().inactive()) {
            return StepState.unknownUntil(StopMember.TITLE, changes);
        }
        return StepState.needed("has data", changes);
    }

    @Override
    public void apply() throws InterruptedException {
        for (Path directory : node.stateDirectories()) {
            node.host().files().delete(directory);
        }
    }
}
