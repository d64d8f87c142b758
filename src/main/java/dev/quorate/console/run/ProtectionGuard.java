package dev.quorate.console.run;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.job.JobScope;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.OnProtected;
import dev.quorate.kernel.command.ReplayNotes;
import dev.quorate.kernel.command.Values;
import dev.quorate.kernel.guard.Confirmation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.session.Protection;
import dev.quorate.session.Protection.State;
import dev.quorate.session.Session;
import java.util.function.Supplier;

/**
 * Checks every line that changes something in a protected context. Commands declare what a line can do, so no command can
 * forget to ask.
 *
 * <p>{@code --yes} is not enough here: it is written in scripts and typed out of habit, and does not say which cluster was
 * meant. A script that changes a protected cluster must first run {@code unlock} with a reason.
 *
 * @param session the session that the line runs in
 * @param script whether the line is part of a script, which cannot ask the operator
 */
record ProtectionGuard(Protection protection, Session session, boolean script) {

    /**
     * Returns normally if {@code values} may run.
     *
     * @param asker asks the operator; {@code values} itself, or the line that contains it
     */
    void pass(Values values, Invocation asker) {
        Effect effect = values.command().effectOf().apply(values);
        OnProtected rule = values.command().onProtected().apply(values);
        if (isExempt(values)) {
            return;
        }
        switch (stateOf(values)) {
            case State.Open open -> {}
            case State.Locked locked -> {
                refuseUnlessAskable(values, locked.context(), rule, asker);
                Risk risk = risk(effect, values, locked.context());
                ReplayNotes.current()
                        .warn(locked.context() + " is protected; begin the script with: unlock 15m REASON");
                new Confirmation(asker).atTerminal(risk);
            }
            case State.Unlocked unlocked -> refuseIfNever(values, unlocked.context(), rule);
        }
    }

    private boolean isExempt(Values values) {
        return values.command().effectOf().apply(values) == Effect.READS
                || values.command().onProtected().apply(values) == OnProtected.RUNS
                || session.options().dryRun();
    }

    private State stateOf(Values values) {
        return protection.of(values.command().changes().apply(values), session);
    }

    /** Asks a question of {@code values}. That of a job may wait for hours, so its cluster must not have been locked meanwhile. */
    <T> T asking(Values values, Supplier<T> question) {
        boolean watched = JobScope.isActive() && !isExempt(values) && !(stateOf(values) instanceof State.Locked);
        T answer = question.get();
        if (watched && stateOf(values) instanceof State.Locked(String context)) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    context + " became protected while " + values.command().words() + " was waiting for your answer",
                    Hint.AGAIN);
        }
        return answer;
    }

    private void refuseUnlessAskable(Values values, String context, OnProtected rule, Invocation asker) {
        refuseIfNever(values, context, rule);
        if (rule == OnProtected.NEEDS_UNLOCK || script || !asker.interactive()) {
            throw new OperatorException(new Failure(
                    context + " is protected, so " + values.command().words() + " was not run",
                    unlocking(context),
                    ExitCode.INVALID_INPUT,
                    Refusal.NOT_ASKED));
        }
    }

    private String unlocking(String context) {
        String unlock = "first unlock the cluster in the same console or script: unlock 15m REASON; --yes does not"
                + " override protection";
        return session.cluster().filter(context::equals).isPresent() ? unlock : "use " + context + ", and " + unlock;
    }

    private static void refuseIfNever(Values values, String context, OnProtected rule) {
        if (rule == OnProtected.NEVER) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    context + " is protected, and " + values.command().words()
                            + " is never allowed on a protected cluster",
                    "if this is a test cluster, first run unprotect " + context);
        }
    }

    private static Risk risk(Effect effect, Values values, String context) {
        String what = context + " is protected, and " + values.command().words();
        return switch (effect) {
            case READS, WRITES -> new Risk.Disruption(what + " makes changes");
            case DISRUPTS -> new Risk.Disruption(what + " can interrupt service");
            case DESTROYS -> new Risk.Loss(what + " can destroy data or members", context);
        };
    }
}
