package dev.quorate.change.rolling;

import dev.quorate.change.step.member.DestructiveStep;
import dev.quorate.change.step.member.RestartMember;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rolling change of one member: keeps its previous files, writes the new ones, restarts it, and goes back if it does not serve. This
 * is one step, because the member may not start, or not be found, with only a part of its new files.
 *
 * @param action the title of the step
 * @param files the steps that write what the member is started with
 * @param wayBack empty if the change cannot be undone by putting files back
 */
public record SwitchMember(
        String action, String member, List<? extends Step> files, RestartMember restart, Optional<WayBack> wayBack)
        implements DestructiveStep {

    /** For a change of version. */
    static final String TITLE = "restart with other version";

    /** For a change of the name, addresses, ports or the data directory. */
    static final String MOVE = "move member";

    public SwitchMember {
        files = List.copyOf(files);
    }

    public SwitchMember(String action, String member, List<? extends Step> files, WayBack wayBack) {
        this(action, member, files, wayBack.restart(), Optional.of(wayBack));
    }

    /** A change without a way back. */
    public SwitchMember(String action, String member, List<? extends Step> files, RestartMember restart) {
        this(action, member, files, restart, Optional.empty());
    }

    /** Whether the member gets another name, address, port or data directory. */
    public boolean moves() {
        return action.equals(MOVE);
    }

    @Override
    public Optional<Node> affected() {
        return files.stream()
                .flatMap(file -> DestructiveStep.affectedBy(file).stream())
                .findFirst();
    }

    @Override
    public StepLabel label() {
        return new StepLabel(action, member);
    }

    /** Inspects the files first: they determine why the member must be restarted. */
    @Override
    public int turn() throws InterruptedException {
        for (Step file : files) {
            file.inspect();
        }
        return restart.turn();
    }

    @Override
    public StepState inspect() throws InterruptedException {
        List<Change> changes = new ArrayList<>();
        Optional<StepState> unknown = Optional.empty();
        boolean open = false;
        for (Step file : files) {
            switch (file.inspect()) {
                case StepState.Done _ -> {}
                case StepState.Needed(String why, List<Change> more) -> {
                    open = true;
                    changes.addAll(more);
                }
                case StepState.UnknownUntil later -> {
                    unknown = unknown.or(() -> Optional.of(later));
                    changes.addAll(later.changes());
                }
                case StepState.Blocked blocked -> {
                    return blocked;
                }
            }
        }
        if (unknown.isPresent() && !open) {
            return unknown.get();
        }
        StepState state = restart.inspect();
        if (wayBack.isEmpty() && !changes.isEmpty()) {
            changes.add(new Change.IrreversibleChange("Quorate cannot undo this if the member does not start"));
        }
        if (open && state instanceof StepState.Done) {
            return StepState.needed("the member does not have its new files yet", changes);
        }
        return switch (state) {
            case StepState.Needed(String why, List<Change> more) -> StepState.needed(why, both(changes, more));
            case StepState.UnknownUntil(String step, String obstacle, String why, List<Change> more) ->
                new StepState.UnknownUntil(step, obstacle, why, both(changes, more));
            case StepState.Done _, StepState.Blocked _ -> state;
        };
    }

    private static List<Change> both(List<Change> first, List<Change> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    @Override
    public void apply() throws InterruptedException {
        if (wayBack.isPresent()) {
            wayBack.get().around(this::writeAndRestart);
        } else {
            writeAndRestart();
        }
    }

    private void writeAndRestart() throws InterruptedException {
        for (Step file : files) {
            if (isOpen(file)) {
                file.apply();
                if (file.inspect() instanceof StepState.Blocked blocked) {
                    throw blocked.failure();
                }
            }
        }
        if (isOpen(restart)) {
            restart.apply();
        }
    }

    private static boolean isOpen(Step part) throws InterruptedException {
        StepState state = part.inspect();
        if (state instanceof StepState.Blocked blocked) {
            throw blocked.failure();
        }
        return !(state instanceof StepState.Done);
    }

    @Override
    public boolean isPausePoint() {
        return true;
    }

    @Override
    public List<String> details() {
        return files.stream().flatMap(part -> part.details().stream()).toList();
    }

    @Override
    public List<String> notes() {
        return Stream.concat(files.stream(), Stream.of(restart))
                .flatMap(part -> part.notes().stream())
                .toList();
    }
}
