package dev.quorate.change.view;

import dev.quorate.base.concurrent.Daemons;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.plan.Plan;
import dev.quorate.kernel.plan.PlanDetail;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.PlanProgress;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepOutcome;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Reports a running plan. A terminal gets one row, which is redrawn; only warnings, failures, notes and the result stay on
 * the screen. Anything else gets the lines of {@link PlanProgress}.
 */
public final class ProgressLine implements PlanListener, AutoCloseable {

    private static final Duration REDRAW_EVERY = Duration.ofSeconds(1);

    /** A step that takes this long shows its own time, not that of the plan. */
    private static final Duration LONG = Duration.ofSeconds(10);

    private final Consumer<String> notes;
    private final Optional<Consumer<String>> row;
    private final PlanDetail detail;
    private final Clock clock;
    private final PlanProgress lines;
    private final ExecutorService redrawing;
    private final Map<Step, Instant> applying = new LinkedHashMap<>();
    private boolean drawing;
    private Instant start = Instant.EPOCH;

    private boolean brief;
    private boolean verdictFollows;
    private PlanReport shown = PlanReport.NOTHING;

    /** @param hasVerdict whether the command states the result itself */
    public ProgressLine(Invocation invocation, Clock clock, boolean hasVerdict) {
        this(invocation::note, invocation.statusRow(), PlanDetail.NORMAL.orDebug(invocation.debug()), clock);
        brief = invocation.brief();
        verdictFollows = brief && (hasVerdict || invocation.inner());
    }

    ProgressLine(Consumer<String> notes, Optional<Consumer<String>> row, PlanDetail detail, Clock clock) {
        this.detail = detail;
        this.notes = notes;
        this.row = row;
        this.clock = clock;
        this.lines = new PlanProgress(notes, detail, clock);
        this.redrawing = Daemons.every(REDRAW_EVERY, "progress line", this::redraw);
    }

    /** The operator has read {@code plan}, so a terminal does not repeat it. */
    public synchronized void follows(PlanReport plan) {
        shown = plan;
    }

    synchronized void redraw() {
        if (drawing) {
            row.ifPresent(terminal -> terminal.accept(lines.withPercentage(activity())));
        }
    }

    private String activity() {
        String steps = detail.describe(applying.keySet());
        if (steps.isEmpty()) {
            return "Working (%d s)".formatted(since(start).toSeconds());
        }
        String progress = applying.keySet().stream()
                .flatMap(step -> step.progress().stream())
                .map(text -> ", " + text)
                .collect(Collectors.joining());
        Duration maxDuration = since(Collections.min(applying.values()));
        return maxDuration.compareTo(LONG) < 0
                ? "%s%s (%d s)".formatted(steps, progress, since(start).toSeconds())
                : "%s: running for %d s%s".formatted(steps, maxDuration.toSeconds(), progress);
    }

    private Duration since(Instant begin) {
        return Duration.between(begin, clock.instant());
    }

    @Override
    public synchronized void planStarted(Plan plan) {
        lines.planStarted(plan);
        drawing = false;
        start = clock.instant();
    }

    @Override
    public synchronized void stageStarted(Stage stage) {
        lines.stageStarted(stage);
        drawing = true;
        redraw();
    }

    @Override
    public synchronized void stepApplying(Step step) {
        if (row.isEmpty()) {
            lines.stepApplying(step);
        }
        lines.countFrom(step);
        applying.put(step, clock.instant());
        redraw();
    }

    @Override
    public synchronized void stepFinished(StepOutcome outcome) {
        applying.remove(outcome.step());
        if (row.isPresent() && outcome.changed()) {
            List<String> omitted = brief && shown.open() ? outcome.step().details() : List.of();
            outcome.step().notes().stream()
                    .filter(note -> !omitted.contains(note))
                    .forEach(note -> notes.accept(outcome.step().target() + ": " + note));
        } else {
            lines.stepFinished(outcome);
        }
        redraw();
    }

    @Override
    public void targetLeftOut(StepOutcome outcome) {
        lines.targetLeftOut(outcome);
    }

    @Override
    public void stageFinished(Stage stage, List<StepOutcome> outcomes, Duration took) {
        lines.stageFinished(
                stage, brief ? outcomes.stream().map(this::withNewWarnings).toList() : outcomes, took);
    }

    private synchronized StepOutcome withNewWarnings(StepOutcome outcome) {
        return outcome.withoutWarnings(outcome.step().details())
                .withoutWarnings(shown.outcomes().stream()
                        .filter(earlier ->
                                earlier.step().target().equals(outcome.step().target()))
                        .flatMap(earlier -> earlier.warnings().stream())
                        .toList());
    }

    @Override
    public void planFinished(PlanReport report, Duration took) {
        erase();
        if (verdictFollows && report.changes() > 0) {
            lines.reportSkipped(report);
        } else {
            lines.planFinished(report, took);
        }
    }

    @Override
    public void warned(String warning) {
        lines.warned(warning);
    }

    /** Reports a dry run that found nothing to do, as if the plan had been run. */
    public void nothingToDo(PlanReport report) {
        lines.nothingToDo(report);
    }

    private synchronized void erase() {
        if (drawing) {
            row.ifPresent(terminal -> terminal.accept(""));
        }
        drawing = false;
    }

    @Override
    public void close() {
        redrawing.shutdownNow();
        lines.close();
        erase();
    }
}
