package dev.quorate.kernel.plan;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Which steps a plan and its progress show to people. Failures, warnings and notes are shown for all steps. */
public enum PlanDetail {
    /** Also hides the steps that install members. */
    BRIEF,
    /** Hides checks and steps that change only records or temporary files. */
    NORMAL,
    /** Shows all steps. */
    FULL,
    /** Shows all steps under the titles that they have in JSON and in the audit log. */
    DEBUG;

    /** This level, unless {@code --debug} was given. */
    public PlanDetail orDebug(boolean debug) {
        return debug ? DEBUG : this;
    }

    public boolean shows(String title) {
        StepDescription step = StepDescription.of(title);
        return switch (this) {
            case BRIEF -> !step.is(StepDescription.Option.INTERNAL) && !step.is(StepDescription.Option.SETUP);
            case NORMAL -> !step.is(StepDescription.Option.INTERNAL);
            case FULL, DEBUG -> true;
        };
    }

    /** For example, {@code Start etcd2 and etcd3}, or {@code start member on etcd2, etcd3} with {@link #DEBUG}. */
    public String describe(String title, Collection<String> targets) {
        return this == DEBUG
                ? title + " on " + String.join(", ", new LinkedHashSet<>(targets))
                : StepDescription.of(title).sentence(targets);
    }

    /** Describes those {@code steps} that are shown. The result is empty if all of them are hidden. */
    public String describe(Collection<? extends Step> steps) {
        return describeLabels(steps.stream().map(Step::label).toList());
    }

    /** Like {@link #describe(Collection)}. */
    public String describeLabels(Collection<StepLabel> steps) {
        Map<String, List<String>> targets = steps.stream()
                .filter(step -> shows(step.title()))
                .collect(Collectors.groupingBy(
                        StepLabel::title,
                        LinkedHashMap::new,
                        Collectors.mapping(StepLabel::shownTarget, Collectors.toList())));
        return targets.entrySet().stream()
                .map(step -> describe(step.getKey(), step.getValue()))
                .collect(Collectors.joining("; "));
    }
}
