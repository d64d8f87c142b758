package dev.quorate.kernel.plan;

import dev.quorate.base.time.DurationText;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** Reports a plan line by line: what was changed or would be changed, but not what is already done. */
public final class PlanLog implements PlanListener {

    private static final Duration WORTH_TELLING = Duration.ofSeconds(1);

    private final Consumer<String> lines;

    public PlanLog(Consumer<String> lines) {
        this.lines = lines;
    }

    @Override
    public void warned(String warning) {
        lines.accept(warning);
    }

    @Override
    public void stageFinished(Stage stage, List<StepOutcome> outcomes, Duration took) {
        List<String> changed = outcomes.stream()
                .filter(StepOutcome::changed)
                .map(outcome -> outcome.step().target())
                .toList();
        if (!changed.isEmpty()) {
            lines.accept(
                    "%s: %s (%s)".formatted(stage.title(), String.join(", ", changed), DurationText.seconds(took)));
        } else if (took.compareTo(WORTH_TELLING) > 0) {
            lines.accept("%s: nothing to do (%s)".formatted(stage.title(), DurationText.seconds(took)));
        }
        outcomes.stream()
                .filter(StepOutcome::changed)
                .flatMap(outcome -> outcome.step().notes().stream())
                .forEach(lines);
        outcomes.stream().filter(PlanLog::open).forEach(this::tellOpen);
        warn(outcomes);
    }

    void warn(List<StepOutcome> outcomes) {
        StepOutcome.warnings(outcomes).forEach(warning -> lines.accept("warning: " + warning));
    }

    private static boolean open(StepOutcome outcome) {
        return !outcome.changed() && outcome.failure().isEmpty();
    }

    private void tellOpen(StepOutcome outcome) {
        String what = outcome.step().title() + " on " + outcome.step().target();
        switch (outcome.before()) {
            case StepState.Done _ -> {}
            case StepState.Needed(String why, List<Change> changes) -> {
                lines.accept("would " + what + ": " + why);
                changes.forEach(change -> lines.accept("    " + change.text()));
            }
            case StepState.UnknownUntil later -> lines.accept("would " + what + ": " + later.text());
            case StepState.Blocked(String reason, String remedy) -> lines.accept("cannot " + what + ": " + reason);
        }
    }

    @Override
    public void planFinished(PlanReport report, Duration took) {
        String name = report.plan().name();
        if (report.changes() > 0) {
            lines.accept("%s: done, %s (%s)".formatted(name, steps(report.changes()), DurationText.seconds(took)));
        } else if (report.differs()) {
            lines.accept(name + ": nothing changed; the warnings need your attention");
        } else if (report.settled()) {
            lines.accept(name + ": already up to date");
        } else {
            lines.accept(name + ": dry run: nothing changed");
        }
    }

    private static String steps(long count) {
        return count == 1 ? "1 step made changes" : count + " steps made changes";
    }
}
