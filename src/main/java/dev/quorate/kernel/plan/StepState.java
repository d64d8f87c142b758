package dev.quorate.kernel.plan;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import java.util.Collection;
import java.util.List;

/** The result of an inspection. */
public sealed interface StepState {

    /**
     * Nothing to do.
     *
     * @param found what is there already: {@code etcd 3.5.30 at /usr/bin/etcd}; may be empty
     * @param warnings for the operator
     * @param differs whether the warnings report differences that the step leaves to the operator
     */
    record Done(String found, List<String> warnings, boolean differs) implements StepState {
        public Done {
            warnings = List.copyOf(warnings);
        }
    }

    /**
     * There is something to do.
     *
     * @param why what is missing or different: {@code certificate expires in 3 days}
     * @param changes what applying would change; may be empty
     */
    record Needed(String why, List<Change> changes) implements StepState {
        public Needed {
            changes = List.copyOf(changes);
        }
    }

    /**
     * Not known until another step has run. Expected only in a preview; a step that is still unknown in a real run
     * fails.
     *
     * @param step the title of that step, with its target if only that one matters
     * @param obstacle what has been found instead of the effect of that step: {@code etcd is still running}
     * @param why what will have to be done then; empty if that is not known yet
     * @param changes the changes that are already known, as in {@link Needed}: the files it will write
     */
    record UnknownUntil(String step, String obstacle, String why, List<Change> changes) implements StepState {
        public UnknownUntil {
            changes = List.copyOf(changes);
        }

        /** For a step that still has this state when its turn has come. */
        public OperatorException failure() {
            return OperatorException.of(ExitCode.ERROR, obstacle);
        }

        /** The reason in JSON and in tables, which list steps by their titles. */
        public String text() {
            return (why.isEmpty() ? "" : why + "; ") + "depends on the step '" + step + "'";
        }
    }

    /**
     * The step must not or cannot run, and no other step of the plan will change that.
     *
     * @param reason what prevents it
     * @param hint what the operator can do about it
     */
    record Blocked(String reason, Hint hint) implements StepState {

        public Blocked(String reason, String remedy) {
            this(reason, Hint.fix(remedy));
        }

        public String remedy() {
            return hint.text();
        }

        /** For a step that finds this out while it is applied. */
        public OperatorException failure() {
            return OperatorException.of(ExitCode.ERROR, reason, hint);
        }
    }

    static StepState done() {
        return done("");
    }

    static StepState done(String found) {
        return new Done(found, List.of(), false);
    }

    static StepState done(String found, List<String> warnings) {
        return new Done(found, warnings, false);
    }

    /** The step has nothing to do, but there are differences that it leaves to the operator. */
    static StepState leaving(String found, List<String> differences) {
        return new Done(found, differences, !differences.isEmpty());
    }

    static StepState needed(String why) {
        return new Needed(why, List.of());
    }

    static StepState needed(String why, List<Change> changes) {
        return new Needed(why, changes);
    }

    /** @param changes as text that is only shown; no other step depends on it */
    static StepState needed(String why, Collection<String> changes) {
        return new Needed(why, Change.all(changes));
    }

    static StepState unknownUntil(String step, String obstacle) {
        return new UnknownUntil(step, obstacle, "", List.of());
    }

    static StepState unknownUntil(String step, String obstacle, Collection<String> changes) {
        return new UnknownUntil(step, obstacle, "", Change.all(changes));
    }

    /** The state of {@code step} before its first inspection has ended. */
    static StepState uninspected(Step step) {
        return unknownUntil(step.title(), step.target() + " could not be inspected");
    }

    /** There is something to do, but not before {@code step} has run. */
    static StepState waiting(String why, String step) {
        return new UnknownUntil(step, "%s, but the step '%s' must be done first".formatted(why, step), why, List.of());
    }

    static StepState blocked(String reason, String remedy) {
        return new Blocked(reason, remedy);
    }

    static StepState blocked(String reason, Hint hint) {
        return new Blocked(reason, hint);
    }
}
