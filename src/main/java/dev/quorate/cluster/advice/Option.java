package dev.quorate.cluster.advice;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** One way to repair a cluster: steps that are taken one after another. A step that repeats an earlier one is skipped. */
public record Option(List<Advice> steps) {

    public Option {
        List<Advice> distinct = new ArrayList<>();
        for (Advice step : steps) {
            if (distinct.stream().noneMatch(step::repeats)) {
                distinct.add(step);
            }
        }
        steps = List.copyOf(distinct);
    }

    public Advice first() {
        return steps.getFirst();
    }

    /** The steps after the first. */
    public List<Advice> rest() {
        return steps.subList(1, steps.size());
    }

    /** The steps that can be taken now: those before the first one that has a precondition. */
    public List<Advice> now() {
        return steps.stream().takeWhile(step -> !step.conditional()).toList();
    }

    /** The steps from the first one that has a precondition. */
    public List<Advice> later() {
        return steps.subList(now().size(), steps.size());
    }

    /** The steps before the first one that is {@code unwanted}. The later ones depend on that step. */
    public Option until(Predicate<Advice> unwanted) {
        return new Option(steps.stream().takeWhile(unwanted.negate()).toList());
    }

    /** Whether the operator runs other programs or sets variables in it. */
    public boolean isProcedure() {
        return steps.stream()
                .anyMatch(step -> !step.shell().isEmpty() || !step.settings().isEmpty());
    }

    public Option then(List<Advice> more) {
        return new Option(Stream.concat(steps.stream(), more.stream()).toList());
    }
}
