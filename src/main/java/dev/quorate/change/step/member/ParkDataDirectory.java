package dev.quorate.change.step.member;

import dev.quorate.change.node.Node;
import dev.quorate.change.step.host.Parking;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Moves the data of a stopped member aside, within its file system, so that it can be moved back.
 *
 * @param mark a timestamp, appended to the new name
 */
public record ParkDataDirectory(Node node, String mark) implements Step {

    @Override
    public String title() {
        return "move data directory aside";
    }

    @Override
    public String target() {
        return node.name();
    }

    @Override
    public StepState inspect() throws InterruptedException {
        List<Path> filled = filled();
        if (filled.isEmpty()) {
            return StepState.done("no data");
        }
        List<String> changes = filled.stream()
                .flatMap(directory -> new Parking(node, mark).changes(directory).stream())
                .toList();
        if (!node.status().inactive()) {
            return StepState.unknownUntil(StopMember.TITLE, changes);
        }
        return StepState.needed("has data", changes);
    }

    private List<Path> filled() throws InterruptedException {
        List<Path> filled = new ArrayList<>();
        for (Path directory : node.stateDirectories()) {
            if (!node.host().files().list(directory).isEmpty()) {
                filled.add(directory);
            }
        }
        return filled;
    }

    @Override
    public void apply() throws InterruptedException {
        for (Path directory : filled()) {
            new Parking(node, mark).move(directory);
        }
    }

    @Override
    public List<String> notes() {
        return node.stateDirectories().stream()
                .map(new Parking(node, mark)::note)
                .toList();
    }
}
