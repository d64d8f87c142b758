package dev.quorate.kernel.plan;

import dev.quorate.base.job.ProgressMeter;
import java.util.List;

/** Counts the steps of a plan, as the progress of its job. */
final class PlanMeter implements PlanListener, AutoCloseable {

    private final ProgressMeter meter = ProgressMeter.start();
    private int total;
    private int done;

    /** The steps before the first change do not count; -1 until then. */
    private int skipped = -1;

    @Override
    public void planStarted(Plan plan) {
        total = plan.stages().stream().mapToInt(stage -> stage.steps().size()).sum();
    }

    @Override
    public void stageStarted(Stage stage) {
        report(stage.steps());
    }

    @Override
    public void stepApplying(Step step) {
        skipped = skipped < 0 ? done : skipped;
        report(List.of(step));
    }

    private void report(List<? extends Step> steps) {
        int uncounted = skipped < 0 ? done : skipped;
        meter.report(PlanDetail.FULL.describe(steps), done - uncounted, total - uncounted);
    }

    @Override
    public void stepFinished(StepOutcome outcome) {
        done++;
    }

    @Override
    public void close() {
        meter.close();
    }
}
