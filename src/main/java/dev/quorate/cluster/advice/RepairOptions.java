package dev.quorate.cluster.advice;

import dev.quorate.kernel.output.Tree;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The recommended {@link Option}, followed by its alternatives. An option without steps is skipped. */
public record RepairOptions(List<Option> all) {

    public static final RepairOptions NONE = new RepairOptions(List.of());

    private static final Comparator<Option> SAFEST_FIRST = Comparator.comparing(
            Option::first,
            Comparator.comparing(Advice::conditional)
                    .thenComparing(first -> first.loss().writes()));

    public RepairOptions {
        all = all.stream().filter(option -> !option.steps().isEmpty()).toList();
    }

    /** One option with these steps. */
    public static RepairOptions of(Advice... steps) {
        return NONE.or(steps);
    }

    public static RepairOptions of(List<Advice> steps) {
        return NONE.or(steps);
    }

    /** Adds an alternative with these steps. */
    public RepairOptions or(Advice... steps) {
        return or(List.of(steps));
    }

    public RepairOptions or(List<Advice> steps) {
        return or(new RepairOptions(List.of(new Option(steps))));
    }

    public RepairOptions or(RepairOptions others) {
        return new RepairOptions(
                Stream.concat(all.stream(), others.all.stream()).toList());
    }

    /** Adds {@code others} as alternatives, each up to the step that is offered already. */
    public RepairOptions orElse(RepairOptions others) {
        return or(others.map(option -> option.until(step -> steps().stream().anyMatch(step::repeats))));
    }

    /** Puts {@code steps} before those of the first option. */
    public RepairOptions precededBy(List<Advice> steps) {
        return all.isEmpty()
                ? of(steps)
                : of(new Option(steps).then(all.getFirst().steps()).steps()).or(alternatives());
    }

    /** Puts {@code steps} after those that can be taken now. */
    public RepairOptions followedBy(List<Advice> steps) {
        if (next().isEmpty()) {
            return of(steps).or(this);
        }
        return of(new Option(next()).then(steps).then(all.getFirst().later()).steps())
                .or(alternatives());
    }

    /** Without the options before the one that has these {@code steps}. */
    public RepairOptions beginningWith(List<Advice> steps) {
        return new RepairOptions(all.subList(Math.max(0, all.indexOf(new Option(steps))), all.size()));
    }

    /** All options but the first. */
    public RepairOptions alternatives() {
        return new RepairOptions(all.stream().skip(1).toList());
    }

    public RepairOptions map(UnaryOperator<Option> change) {
        return new RepairOptions(all.stream().map(change).toList());
    }

    public RepairOptions mapSteps(UnaryOperator<Advice> change) {
        return map(option -> new Option(option.steps().stream().map(change).toList()));
    }

    /** Options that can be followed now come before those with a precondition, and among each, those that lose no write come first. */
    public RepairOptions safestFirst() {
        return new RepairOptions(all.stream().sorted(SAFEST_FIRST).toList());
    }

    /** The steps of the first option that can be taken now. */
    public List<Advice> next() {
        return all.isEmpty() ? List.of() : all.getFirst().now();
    }

    /** The steps of all options. */
    public List<Advice> steps() {
        return all.stream().flatMap(option -> option.steps().stream()).toList();
    }

    /** One list of all steps, in which the field {@code further} is false where an option begins. */
    public Tree tree() {
        return Tree.array(all.stream()
                .flatMap(option -> Stream.concat(
                        Stream.of(option.first().tree(false)),
                        option.rest().stream().map(step -> step.tree(true))))
                .toList());
    }
}
