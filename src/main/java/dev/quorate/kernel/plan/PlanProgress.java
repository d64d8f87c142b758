package dev.quorate.kernel.plan;

import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.time.DurationText;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Reports a plan while it runs: a line for each target as soon as something was changed there, and from time to time
 * which steps are still running. Closing it stops the latter.
 */
public final class PlanProgress implements PlanListener, AutoCloseable {

    private static final Duration LOOK_EVERY = Duration.ofSeconds(1);

    private final Consumer<String> lines;
    private final PlanLog summary;

    private final Set<String> leftOut = new LinkedHashSet<>();
    private final ProgressTracker atWork;
    private final Clock clock;
    private List<Stage> stages = List.of();
    private int reached;
    private boolean announced;
    private Instant start = Instant.EPOCH;
    private final ExecutorService looking;

    public PlanProgress(Consumer<String> lines, Clock clock) {
        this.lines = lines;
        this.summary = new PlanLog(lines);
        this.clock = clock;
        this.atWork = new ProgressTracker(clock);
        this.looking = Daemons.every(LOOK_EVERY, "progress", this::look);
    }

    synchronized void look() {
        atWork.due().ifPresent(due -> lines.accept("stage %s: %s; %s".formatted(number(), due, left())));
    }

    @Override
    public synchronized void planStarted(Plan begun) {
        stages = begun.stages();
        start = clock.instant();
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
        if (!announced && !stages.isEmpty()) {
            announced = true;
            Stage stage = stages.get(reached - 1);
            lines.accept("stage %s: %s on %s (%s)".formatted(number(), stage.title(), targets(stage), left()));
        }
    }

    private String number() {
        return "%d of %d".formatted(reached, stages.size());
    }

    private static String targets(Stage stage) {
        return stage.steps().stream().map(Step::target).distinct().collect(Collectors.joining(", "));
    }

    /** {@code 12 s so far, then wait until healthy and 3 more}. */
    private String left() {
        String soFar =
                "%d s so far".formatted(Duration.between(start, clock.instant()).toSeconds());
        int more = stages.size() - reached;
        return switch (more) {
            case 0 -> soFar + ", the last";
            case 1 -> "%s, then %s".formatted(soFar, stages.get(reached).title());
            default ->
                "%s, then %s and %d more".formatted(soFar, stages.get(reached).title(), more - 1);
        };
    }

    @Override
    public void stepFinished(StepOutcome outcome) {
        atWork.ended(outcome.step());
        if (outcome.changed()) {
            tell(outcome, "done");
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
        String verb = outcome.refused() ? "cannot " + outcome.step().title() + " on " : "could not look at ";
        leftOut.add(outcome.step().target());
        outcome.failure()
                .ifPresent(failure -> lines.accept("%s%s, which is left out: %s"
                        .formatted(
                                verb, outcome.step().target(), failure.failure().what())));
    }

    private void tell(StepOutcome outcome, String end) {
        String step =
                "%s on %s".formatted(outcome.step().title(), outcome.step().target());
        lines.accept("%s: %s (%s)".formatted(step, end, DurationText.seconds(outcome.took())));
    }

    @Override
    public void planFinished(PlanReport report, Duration took) {
        summary.planFinished(report, took);
        if (!leftOut.isEmpty()) {
            lines.accept("%s: left out: %s".formatted(report.plan().name(), String.join(", ", leftOut)));
        }
    }

    /** Reports a dry run that found nothing to do, as if the plan had been run. */
    public void nothingToDo(PlanReport report) {
        report.outcomes().forEach(this::stepFinished);
        summary.warn(report.outcomes());
        planFinished(report, Duration.ZERO);
    }

    @Override
    public void close() {
        looking.shutdownNow();
    }
}
