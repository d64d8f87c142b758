package dev.quorate.base.failure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the operator should do next. Code decides by the kinds of the steps, so their texts can be reworded freely. */
public record Hint(List<Step> steps) {

    public static final Hint NONE = new Hint(List.of());
    public static final Hint AGAIN = repeat("run the command again");

    /** What a step achieves. The names are stored in the audit log. */
    public enum Kind {
        /** Removes the cause of the failure, or runs another command that does. */
        FIX,
        /** Runs the failed command again, unchanged. */
        REPEAT,
        /** Runs {@code recover}. */
        DIAGNOSE
    }

    /** @param separator what is printed between the previous step and this one: {@code ", then "} */
    public record Step(Kind kind, String separator, String text) {}

    public Hint {
        steps = List.copyOf(steps);
    }

    public static Hint fix(@Nullable String text) {
        return text == null || text.isEmpty() ? NONE : of(Kind.FIX, text);
    }

    public static Hint repeat(String text) {
        return of(Kind.REPEAT, text);
    }

    public static Hint diagnose(String text) {
        return of(Kind.DIAGNOSE, text);
    }

    private static Hint of(Kind kind, String text) {
        return new Hint(List.of(new Step(kind, "", text)));
    }

    /** Each of {@code hints} once. */
    public static Hint join(String separator, Stream<Hint> hints) {
        return hints.distinct().reduce(NONE, (first, next) -> first.plus(separator, next));
    }

    public Hint plus(String separator, Hint next) {
        List<Step> all = new ArrayList<>(steps);
        next.steps.stream().limit(1).forEach(first -> all.add(new Step(first.kind, separator, first.text)));
        next.steps.stream().skip(1).forEach(all::add);
        return new Hint(all);
    }

    public Hint plus(String separator, String fix) {
        return plus(separator, fix(fix));
    }

    public Hint thenRepeat() {
        return plus(", then ", AGAIN);
    }

    /** Without what {@link #thenRepeat} adds, for a caller that knows better how to continue. */
    public Hint beforeRepeat() {
        return only(step -> step.kind != Kind.REPEAT || !step.separator.endsWith(" then "));
    }

    public boolean isEmpty() {
        return steps.isEmpty();
    }

    public String text() {
        return steps.stream()
                .map(step -> step.separator + step.text)
                .collect(Collectors.joining())
                .substring(isEmpty() ? 0 : steps.getFirst().separator.length());
    }

    /** The steps that fix the cause. In the advice of {@code recover}, the others would send the operator in a circle. */
    public Optional<String> remedy() {
        Hint fixes = only(step -> step.kind == Kind.FIX);
        return fixes.isEmpty() ? Optional.empty() : Optional.of(fixes.text());
    }

    public Hint only(Predicate<Step> kept) {
        return new Hint(steps.stream().filter(kept).toList());
    }
}
