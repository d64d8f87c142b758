package dev.quorate.kernel.plan;

import dev.quorate.base.time.DurationText;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** Reports a plan with one line for each stage that changed something. */
public record PlanLog(Consumer<String> lines, PlanDetail detail) implements PlanListener {

    @Override
    public void warned(String warning) {
        lines.accept(warning);
    }

    @Override
    public void stageFinished(Stage stage, List<StepOutcome> outcomes, Duration took) {
        List<Step> changed = outcomes.stream()
                .filter(StepOutcome::changed)
                .map(StepOutcome::step)
                .toList();
        String description = detail.describe(changed);
        if (!description.isEmpty()) {
            lines.accept("%s: done (%s)".formatted(description, DurationText.seconds(took)));
        }
        changed.forEach(step -> step.notes().forEach(note -> lines.accept(step.target() + ": " + note)));
        warn(outcomes);
    }

    void warn(List<StepOutcome> outcomes) {
        StepOutcome.warnings(outcomes).forEach(warning -> lines.accept("warning: " + warning));
    }

    @Override
    public void planFinished(PlanReport report, Duration took) {
        String name = report.plan().name();
        if (report.changes() > 0) {
            lines.accept("%s: %s in %s".formatted(name, report.plan().part().finished(), DurationText.seconds(took)));
        } else if (report.differs()) {
            lines.accept(name + ": nothing was changed, but check the warnings above");
        } else {
            lines.accept(name + ": " + report.plan().settled());
        }
    }
}
