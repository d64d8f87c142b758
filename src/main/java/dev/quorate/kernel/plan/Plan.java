package dev.quorate.kernel.plan;

import dev.quorate.base.failure.Hint;
import java.util.List;

/**
 * The stages of an operation. Building a plan does not run it.
 *
 * @param name of the operation: {@code sandbox up}
 * @param goOn what the operator does to continue after a failure: {@code run "sandbox up" again}
 * @param stages in order; those without steps are left out
 * @param settled what the operator is told if there is nothing to do
 */
public record Plan(String name, String goOn, List<Stage> stages, String settled, Part part) {

    /** The place of a plan among those that one command runs in turn, from 1. */
    public record Part(int number, int count) {
        public static final Part WHOLE = new Part(1, 1);

        public String text() {
            return "step %d of %d".formatted(number, count);
        }

        /** Only the last is called done. */
        String finished() {
            if (equals(WHOLE)) {
                return "done";
            }
            return text() + (number < count ? " finished" : " done");
        }
    }

    public static final String UP_TO_DATE = "already up to date";

    public Plan {
        stages = stages.stream().filter(stage -> !stage.steps().isEmpty()).toList();
    }

    public Plan(String name, String goOn, List<Stage> stages) {
        this(name, goOn, stages, UP_TO_DATE, Part.WHOLE);
    }

    public Plan settledAs(String statement) {
        return new Plan(name, goOn, stages, statement, part);
    }

    public Plan as(Part place) {
        return new Plan(name, goOn, stages, settled, place);
    }

    /** The hint after an interruption, an error that can pass, or the steps that fix an error. */
    Hint toContinue() {
        return Hint.repeat(goOn + " to continue");
    }

    /** The hint after an error that would only occur again, and that has no hint of its own. */
    Hint afterLastingError() {
        return Hint.repeat("this error is unlikely to go away by itself, so fix its cause before you " + goOn);
    }

    /** A plan that continues when {@code command} is run again. */
    public static Plan ofCommand(String command, List<Stage> stages) {
        return new Plan(command, "run '" + command + "' again", stages);
    }
}
