package dev.quorate.kernel.plan;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Steps that belong together, usually the same one for several targets. A stage begins when the previous one is
 * complete. A stage without steps is left out of the plan.
 *
 * @param title what the stage does; the title of its steps if they all have the same one
 * @param order whether its steps run in parallel or one by one
 * @param branch name of a group of stages that no other stage depends on. If one of them fails, the rest of the branch
 *     is left out, all other stages run, and the failure is reported at the end
 * @param question that the operator must answer before the stage changes anything
 * @param independent whether its steps can be inspected before those of earlier stages, and at the same time
 */
public record Stage(
        String title,
        Order order,
        List<? extends Step> steps,
        Optional<String> branch,
        Optional<Question> question,
        boolean independent) {

    /** A stage without steps, which is left out of every plan. */
    public static final Stage NONE = new Stage("", Order.ONE_BY_ONE, List.of());

    /** The order in which the steps of a stage run. */
    public enum Order {
        /** In parallel. If one fails, the others still run. */
        PARALLEL,
        /** One after another, in the order of their turns. If one fails, the rest do not run. */
        ONE_BY_ONE,
        /** One after another, in the order of their turns. If one fails, the rest still run. */
        EACH_IN_TURN
    }

    /**
     * A question to the operator, asked only if there is something to do.
     *
     * @param text what the next change means, as a statement: {@code etcd3 is the last member that runs 3.5}
     * @param last whether to ask before the last step that has something to do, not before the first
     * @param briefing runs right before it is asked
     */
    public record Question(String text, boolean last, Briefing briefing) {

        public Question(String text, boolean last) {
            this(text, last, _ -> {});
        }
    }

    /** Finds out and shows what the operator needs to know at the time of a question. */
    @FunctionalInterface
    public interface Briefing {
        void giveTo(PlanQuestions operator) throws InterruptedException;
    }

    public Stage {
        steps = List.copyOf(steps);
    }

    public Stage(String title, Order order, List<? extends Step> steps) {
        this(title, order, steps, Optional.empty(), Optional.empty(), false);
    }

    /** The same stage, which is {@link #independent} if {@code wanted} and if its steps do not take turns. */
    public Stage independentIf(boolean wanted) {
        return new Stage(
                title, order, steps, branch, question, wanted && (order == Order.PARALLEL || steps.size() == 1));
    }

    public Stage inBranch(String name) {
        return new Stage(title, order, steps, Optional.of(name), question, independent);
    }

    /**
     * Asks the operator before the first change. If the answer is no, the plan ends; running it again continues from
     * there.
     */
    public Stage asking(String text) {
        return asking(new Question(text, false));
    }

    public Stage asking(Question asked) {
        return new Stage(title, order, steps, branch, Optional.of(asked), false);
    }

    /**
     * Like {@link #asking}, but before the last change of a stage whose steps run one by one: the point of no return.
     */
    public Stage askingBeforeLast(String text) {
        return asking(new Question(text, true));
    }

    /** The same stage, which a plan leaves out unless {@code condition} holds. */
    public Stage onlyIf(boolean condition) {
        return condition ? this : new Stage(title, order, List.of(), branch, question, independent);
    }

    /** The same stage, with each step replaced by what {@code wrap} makes of it. */
    public Stage map(UnaryOperator<Step> wrap) {
        return new Stage(title, order, steps.stream().map(wrap).toList(), branch, question, independent);
    }

    public static Stage of(Step step) {
        return new Stage(step.title(), Order.ONE_BY_ONE, List.of(step));
    }

    /** A stage with this step, or one that is left out if there is no step. */
    public static Stage of(Optional<? extends Step> step) {
        return oneByOne(step.stream().toList(), Function.identity());
    }

    /** Joins parts of a plan into one list of stages. */
    @SafeVarargs
    @SuppressWarnings("varargs") // the array is only read
    public static List<Stage> sequence(List<Stage>... parts) {
        return Stream.of(parts).flatMap(List::stream).collect(Collectors.toCollection(ArrayList::new));
    }

    /** The steps that {@code stepFor} returns for {@code targets}, run in parallel. */
    public static <T> Stage parallel(Collection<T> targets, Function<? super T, ? extends Step> stepFor) {
        return of(Order.PARALLEL, targets, stepFor);
    }

    /** Like {@link #parallel}, where not every target has a step. */
    public static <T> Stage whereAny(Collection<T> targets, Function<? super T, Optional<? extends Step>> stepFor) {
        return parallel(
                targets.stream()
                        .flatMap(target -> stepFor.apply(target).stream())
                        .toList(),
                Function.identity());
    }

    /** The steps that {@code stepFor} returns for {@code targets}, run one after another. */
    public static <T> Stage oneByOne(Collection<T> targets, Function<? super T, ? extends Step> stepFor) {
        return of(Order.ONE_BY_ONE, targets, stepFor);
    }

    /** Like {@link #oneByOne}, but a step that fails does not keep the later ones from running. */
    public static <T> Stage eachInTurn(Collection<T> targets, Function<? super T, ? extends Step> stepFor) {
        return of(Order.EACH_IN_TURN, targets, stepFor);
    }

    private static <T> Stage of(Order order, Collection<T> targets, Function<? super T, ? extends Step> stepFor) {
        List<? extends Step> steps = targets.stream().map(stepFor).toList();
        return new Stage(steps.isEmpty() ? "" : steps.getFirst().title(), order, steps);
    }
}
