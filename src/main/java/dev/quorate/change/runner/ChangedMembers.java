package dev.quorate.change.runner;

import dev.quorate.change.step.member.TrialStart;
import dev.quorate.kernel.plan.PlanDetail;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepDescription;
import dev.quorate.kernel.plan.StepOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Follows the steps of a run, to say what it has done to the other members when the restart of one fails. */
final class ChangedMembers implements PlanListener {

    private final List<String> members;
    private final List<Step> begun = new ArrayList<>();
    private Optional<Step> failed = Optional.empty();

    ChangedMembers(List<String> members) {
        this.members = List.copyOf(members);
    }

    @Override
    public void stepApplying(Step step) {
        begun.add(step);
    }

    @Override
    public void stepFinished(StepOutcome outcome) {
        Step step = outcome.step();
        if (outcome.failure().isPresent()
                && begun.contains(step)
                && (step.isPausePoint() || step instanceof TrialStart)) {
            failed = Optional.of(step);
        }
    }

    /** One sentence for each group of members; none unless a restart or a trial start has failed. */
    List<String> lines() {
        if (failed.isEmpty()) {
            return List.of();
        }
        List<String> others = members.stream()
                .filter(member -> !member.equals(failed.get().target()))
                .toList();
        List<Step> changes = begun.stream()
                .filter(step -> step.changes() && others.contains(step.target()))
                .toList();
        List<String> unchanged = others.stream()
                .filter(member -> changes.stream().map(Step::target).noneMatch(member::equals))
                .toList();
        List<String> lines = new ArrayList<>();
        if (!changes.isEmpty()) {
            lines.add("These steps ran before the failure, and were not undone: %s."
                    .formatted(PlanDetail.FULL.describe(changes)));
        }
        if (!unchanged.isEmpty()) {
            lines.add("This run did not change %s.".formatted(StepDescription.inSentence(unchanged)));
        }
        return lines;
    }
}
