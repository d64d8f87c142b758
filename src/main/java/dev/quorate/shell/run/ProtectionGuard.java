package dev.quorate.shell.run;

import dev.quorate.command.Effect;
import dev.quorate.command.Invocation;
import dev.quorate.command.OnProtected;
import dev.quorate.command.Values;
import dev.quorate.failure.ExitCode;
import dev.quorate.failure.OperatorException;
import dev.quorate.guard.Confirmation;
import dev.quorate.guard.Risk;
import dev.quorate.session.Protection;
import dev.quorate.session.Protection.State;
import dev.quorate.session.Session;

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
     * Returns normally if {@code line} may run.
     *
     * @param asker asks the operator; {@code line} itself, or the line that contains it
     */
    void pass(Values line, Invocation asker) {
        Effect effect = line.command().effectOf().apply(line);
        OnProtected rule = line.command().onProtected().apply(line);
        if (effect == Effect.READS
                || rule == OnProtected.RUNS
                || session.options().dryRun()) {
            return;
        }
        switch (protection.of(line.command().changes().apply(line), session)) {
            case State.Open open -> {}
            case State.Locked locked -> {
                refuseUnlessAskable(line, locked.context(), rule, asker);
                new Confirmation(asker).of(risk(effect, line, locked.context()));
            }
            case State.Unlocked unlocked -> refuseIfNever(line, unlocked.context(), rule);
        }
    }

    private void refuseUnlessAskable(Values line, String context, OnProtected rule, Invocation asker) {
        refuseIfNever(line, context, rule);
        if (rule == OnProtected.NEEDS_UNLOCK || script || !asker.interactive()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    context + " is protected, " + line.command().words() + " was not run",
                    unlocking(context));
        }
    }

    private String unlocking(String context) {
        String unlock =
                "unlock it first, with a reason: unlock 15m REASON, in the same console or script; --yes is not enough";
        return session.cluster().filter(context::equals).isPresent() ? unlock : "use " + context + ", then " + unlock;
    }

    private static void refuseIfNever(Values line, String context, OnProtected rule) {
        if (rule == OnProtected.NEVER) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    context + " is protected, " + line.command().words() + " never runs there",
                    "unprotect " + context + " first if it is a cluster to experiment with");
        }
    }

    private static Risk risk(Effect effect, Values line, String context) {
        String what = context + " is protected, and " + line.command().words();
        return switch (effect) {
            case READS, WRITES -> new Risk.Disruption(what + " changes something");
            case DISRUPTS -> new Risk.Disruption(what + " can interrupt service");
            case DESTROYS -> new Risk.Loss(what + " can destroy data or members", context);
        };
    }
}
