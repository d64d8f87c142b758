package dev.quorate.change.runner;

import dev.quorate.change.view.PlanHash;
import dev.quorate.cluster.home.UnattendedRepair;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Confirmation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanQuestions;

/** Asks the questions of a running plan at the console. */
record OperatorQuestions(Invocation invocation) implements PlanQuestions {

    /** Whether every question is answered in advance. */
    static boolean isUnattended(Invocation invocation) {
        return invocation.assumeYes() || invocation.given(PlanHash.APPROVE);
    }

    @Override
    public boolean isUnattended() {
        return isUnattended(invocation);
    }

    @Override
    public void tell(String sentence) {
        invocation.note(sentence);
    }

    @Override
    public void ask(String question) {
        UnattendedRepair.refuse(question);
        if (invocation.given(PlanHash.APPROVE)) {
            invocation.note(question + ": continuing because of --approve");
            return;
        }
        if (invocation.assumeYes()) {
            invocation.note(question + ": continuing because of --yes");
        }
        new Confirmation(invocation).of(new Risk.Disruption(question), "not confirmed");
    }
}
