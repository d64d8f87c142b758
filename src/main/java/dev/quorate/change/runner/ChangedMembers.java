package dev.quorate.change.runner;

import dev.quorate.change.journal.StepJournal;
import dev.quorate.change.journal.StepJournal.Progress;
import dev.quorate.change.step.member.TrialStart;
import dev.quorate.kernel.plan.Plan;
import dev.quorate.kernel.plan.PlanDetail;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepDescription;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps the journal of a rolling change, to say what this run and earlier ones have done to the other members when one of them fails. */
final class ChangedMembers implements PlanListener {

    private final List<String> members;
    private final StepJournal journal;
    private final List<Step> begun = new ArrayList<>();
    private Map<StepLabel, Progress> earlier = Map.of();
    private boolean rolling;
    private Optional<Step> failed = Optional.empty();

    ChangedMembers(List<String> members, StepJournal journal) {
        this.members = List.copyOf(members);
        this.journal = journal;
    }

    @Override
    public void planStarted(Plan plan) {
        rolling =
                plan.stages().stream().flatMap(stage -> stage.steps().stream()).anyMatch(Step::isPausePoint);
        earlier = journal.read();
    }

    @Override
    public void stepApplying(Step step) {
        begun.add(step);
        record(Progress.BEGUN, step);
    }

    @Override
    public void stepFinished(StepOutcome outcome) {
        Step step = outcome.step();
        if (outcome.changed()) {
            record(Progress.COMPLETED, step);
        }
        if (outcome.failure().isPresent()
                && begun.contains(step)
                && (step.isPausePoint() || step instanceof TrialStart)) {
            failed = Optional.of(step);
        }
    }

    private void record(Progress progress, Step step) {
        if (rolling && step.changes() && members.contains(step.target())) {
            journal.add(progress, step.label());
        }
    }

    /** One sentence for each group of members; none unless the change of a member or a trial start has failed. */
    List<String> lines() {
        if (failed.isEmpty()) {
            return List.of();
        }
        List<String> others = new ArrayList<>(members);
        others.remove(failed.get().target());
        List<StepLabel> now =
                begun.stream().filter(Step::changes).map(Step::label).toList();
        List<String> lines = new ArrayList<>();
        describe(now, others)
                .map("These steps ran before the failure, and were not undone: %s."::formatted)
                .ifPresent(lines::add);
        describe(earlier(Progress.COMPLETED, now), others)
                .map("An earlier run of this command did not finish, but completed these steps: %s."::formatted)
                .ifPresent(lines::add);
        describe(earlier(Progress.BEGUN, now), others)
                .map("An earlier run of this command began these steps, but did not complete them: %s."::formatted)
                .ifPresent(lines::add);
        Stream.concat(now.stream(), earlier.keySet().stream())
                .map(StepLabel::target)
                .forEach(others::remove);
        if (!others.isEmpty()) {
            lines.add("This run did not change %s.".formatted(StepDescription.inSentence(others)));
        }
        return lines;
    }

    private List<StepLabel> earlier(Progress progress, List<StepLabel> repeated) {
        return earlier.keySet().stream()
                .filter(step -> earlier.get(step) == progress && !repeated.contains(step))
                .toList();
    }

    private static Optional<String> describe(List<StepLabel> steps, List<String> targets) {
        List<StepLabel> chosen =
                steps.stream().filter(step -> targets.contains(step.target())).toList();
        return chosen.isEmpty() ? Optional.empty() : Optional.of(PlanDetail.FULL.describeLabels(chosen));
    }
}
