package dev.quorate.diagnosis.vet;

import dev.quorate.change.recovery.UnfinishedRecovery;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.Option;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.diagnosis.evidence.ClusterSides;
import dev.quorate.diagnosis.repair.Repairs;
import java.util.ArrayList;
import java.util.List;

/** Keeps the members that a recovery has excluded from forming the old cluster again, whichever problem the advice is for. */
record ExclusionCheck(Repairs repairs) {
    /** Clients can write to the old cluster meanwhile, so no other repair comes before fencing. A running recovery fences by itself. */
    RepairOptions fencingFirst(RepairOptions options) {
        List<String> unfenced = new ClusterSides(repairs.evidence()).unfenced();
        boolean running = repairs.evidence()
                .site()
                .recovery()
                .flatMap(UnfinishedRecovery::holder)
                .isPresent();
        return unfenced.isEmpty() || running
                ? options
                : options.precededBy(List.of(repairs.step(Action.FENCE, unfenced)));
    }

    /** Must be the last check, because the others add steps that bring hosts back. */
    RepairOptions withoutStarts(RepairOptions options) {
        List<String> excluded = new ClusterSides(repairs.evidence()).excluded();
        return options.map(option -> new Option(option.steps().stream()
                .flatMap(step -> withoutStart(step, excluded).stream())
                .toList()));
    }

    private List<Advice> withoutStart(Advice step, List<String> excluded) {
        List<String> others = new ArrayList<>(step.members());
        if (!step.action().leadsToManualStart() || !others.removeAll(excluded)) {
            return List.of(step);
        }
        Advice keep = repairs.step(
                Action.KEEP_EXCLUDED,
                step.members().stream().filter(excluded::contains).toList());
        return others.isEmpty() ? List.of(keep.onlyIfAlso(step)) : List.of(step.about(others), keep);
    }
}
