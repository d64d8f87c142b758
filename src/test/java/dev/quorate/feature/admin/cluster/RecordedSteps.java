package dev.quorate.feature.admin.cluster;

import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.StepOutcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Hears what was changed where, in order. */
final class RecordedSteps implements PlanListener {

    private final Map<String, List<String>> changed = new LinkedHashMap<>();
    private final List<String> reasons = new ArrayList<>();

    List<String> changed(String step) {
        return changed.getOrDefault(step, List.of());
    }

    int changes() {
        return changed.values().stream().mapToInt(List::size).sum();
    }

    @Override
    public void stepFinished(StepOutcome outcome) {
        if (outcome.changed()) {
            reasons.add(outcome.step().target() + ", " + outcome.step().title() + ": " + outcome.before());
            changed.computeIfAbsent(outcome.step().title(), _ -> new ArrayList<>())
                    .add(outcome.step().target());
        }
    }

    @Override
    public String toString() {
        return String.join("\n", reasons);
    }
}
