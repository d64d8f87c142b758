package dev.quorate.kernel.plan;

import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.time.DurationText;
import java.time.Clock;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;

/**
 * Reports a plan while it runs: a line for each target as soon as something was changed there, and from time to time
 * which steps are still running. Closing it stops the latter.
 */
public final class PlanProgress implements PlanListener, AutoCloseable {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final Consumer<String> lines;
    private final PlanLog summary;

    private final Set<String> leftOut = new LinkedHashSet<>();
    private final ProgressTracker atWork;
    private final PlanDetail detail;
    private List<Stage> stages = List.of();
    private int reached;

    /** The number of stages before the first one that is reported; -1 until then. */
    private int skipped = -1;

    private boolean announced;
    private final ExecutorService poller;

    public PlanProgress(Consumer<String> lines, PlanDetail detail, Clock clock) {
        this.lines = lines;
        this.summary = new PlanLog(lines, detail);
        this.detail = detail;
        this.atWork = new ProgressTracker(detail == PlanDetail.DEBUG ? detail : PlanDetail.FULL, clock);
        this.poller = Daemons.every(POLL_INTERVAL, "progress", this::poll);
    }

    synchronized void poll() {
        atWork.due().ifPresent(this::report);
    }

    @Override
    public synchronized void planStarted(Plan begun) {
        stages = begun.stages();
        reached = 0;
        skipped = -1;
    }

    /** Also counts the stages before it that were left out because their branch had failed. */
    @Override
    public synchronized void stageStarted(Stage stage) {
        do {
            reached++;
        } while (reached < stages.size() && !stages.get(reached - 1).equals(stage));
        announced = false;
    }

    /** Reports a stage when it first changes something. In a running cluster, most stages have nothing to do. */
    @Override
    public synchronized void stepApplying(Step step) {
        atWork.began(step);
        countFrom(step);
        if (!announced && !stages.isEmpty() && detail.shows(step.title())) {
            announced = true;

            report(detail.describe(stages.get(reached - 1).steps()) + " ..." + nextStage());
        }
    }

    /** Makes the percentage start at the stage of {@code step}, if it is the first change that is shown. */
    public synchronized void countFrom(Step step) {
        if (skipped < 0 && reached > 0 && detail.shows(step.title())) {
            skipped = reached - 1;
        }
    }

    private String nextStage() {
        return detail == PlanDetail.DEBUG && reached < stages.size()
                ? " (next: " + stages.get(reached).title() + ")"
                : "";
    }

    private synchronized void report(String text) {
        lines.accept(withPercentage(text));
    }

    /** Prefixes {@code text} with the share of the stages that are finished, for example {@code [ 40%]}. Stages before the first change do not count. */
    public synchronized String withPercentage(String text) {
        int percent = skipped < 0 ? 0 : (reached - 1 - skipped) * 100 / (stages.size() - skipped);
        return reached == 0 ? text : "[%3d%%] %s".formatted(percent, text);
    }

    @Override
    public void stepFinished(StepOutcome outcome) {
        atWork.ended(outcome.step());
        if (outcome.changed()) {
            if (detail.shows(outcome.step().title())) {
                tell(outcome, "done");
            }
            outcome.step().notes().forEach(note -> lines.accept(outcome.step().target() + ": " + note));
        } else if (outcome.failure().isPresent()) {
            tell(outcome, "failed");
        }
    }

    @Override
    public void stageFinished(Stage stage, List<StepOutcome> outcomes, Duration took) {
        summary.warn(outcomes);
    }

    @Override
    public void targetLeftOut(StepOutcome outcome) {
        String target = outcome.step().target();
        String problem = outcome.refused() ? outcome.cannot() : "cannot inspect " + target;
        leftOut.add(target);
        outcome.failure()
                .ifPresent(failure ->
                        lines.accept(problem + ": " + failure.failure().what()));
    }

    private void tell(StepOutcome outcome, String result) {
        String step = detail.describe(
                outcome.step().title(), List.of(outcome.step().label().shownTarget()));
        report("%s: %s (%s)".formatted(step, result, DurationText.seconds(outcome.took())));
    }

    @Override
    public void planFinished(PlanReport report, Duration took) {
        if (leftOut.isEmpty() || report.changes() > 0) {
            summary.planFinished(report, took);
        } else {
            lines.accept(report.plan().name() + ": nothing was changed");
        }
        reportSkipped(report);
    }

    /** Names the targets that were left out, if any. */
    public void reportSkipped(PlanReport report) {
        if (!leftOut.isEmpty()) {
            lines.accept("%s: skipped %s".formatted(report.plan().name(), StepDescription.list(leftOut)));
        }
    }

    @Override
    public void warned(String warning) {
        summary.warned(warning);
    }

    /** Reports a dry run that found nothing to do, as if the plan had been run. */
    public void nothingToDo(PlanReport report) {
        report.outcomes().forEach(this::stepFinished);
        summary.warn(report.outcomes());
        planFinished(report, Duration.ZERO);
    }

    @Override
    public void close() {
        poller.shutdownNow();
    }
}
