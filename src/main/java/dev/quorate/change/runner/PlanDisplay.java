package dev.quorate.change.runner;

import dev.quorate.change.view.PlanHeading;
import dev.quorate.change.view.PlanView;
import dev.quorate.change.view.ShortPlan;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Confirmation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.kernel.output.Report;
import dev.quorate.kernel.output.ReportView;
import dev.quorate.kernel.plan.PlanDetail;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.PlanSummary;
import dev.quorate.kernel.plan.PlanSummary.Topic;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Chooses the form of a plan: a person at a terminal gets its summary, and anything else its steps.
 *
 * @param summary of a dry run that can run
 * @param clients returns the notices about clients that have not been shown yet
 */
record PlanDisplay(
        Invocation invocation,
        PlanHeading heading,
        Function<PlanReport, PlanSummary> summary,
        Supplier<List<String>> clients) {

    /** Whether a person reads the notes, and so gets the {@link PlanHeading}. */
    static boolean hasHeading(Invocation invocation) {
        return invocation.brief() || (invocation.full() && invocation.format() == OutputFormat.AUTO);
    }

    /** For a plan whose summary is not shown. */
    void announce() {
        if (hasHeading(invocation)) {
            invocation.tell(heading.report("", invocation).rows("Edits", heading.edits()));
        }
    }

    /** Prints a plan that is not run now, and returns whether that was its summary. */
    boolean print(PlanView steps, boolean canRun) {
        if (!invocation.brief() || !invocation.mayShorten() || steps.detail() == PlanDetail.FULL) {
            announce();
            invocation.print(steps);
            notices(steps).forEach(invocation::note);
            return false;
        }
        Report report =
                canRun ? summarized(steps, "add --full") : new ShortPlan(heading, steps).withoutSteps(invocation);
        String command = invocation.dryRun()
                ? "the command without --dry-run"
                : "'" + heading.command() + "' with the same arguments";
        steps.hash().ifPresent(hash -> report.next("run %s and add --approve %s".formatted(command, hash.text())));
        invocation.print(ReportView.of(report));
        return true;
    }

    void showObstacles(PlanView steps) {
        if (summarizes() && invocation.brief()) {
            invocation.tell(new ShortPlan(heading, steps).withoutSteps(invocation));
        } else {
            announce();
            invocation.preview(steps);
        }
    }

    /** Shows the plan, and returns when the operator agrees. */
    void confirm(PlanView steps, Risk risk) {
        Runnable showSteps = () -> invocation.preview(steps);
        if (summarizes()) {
            if (invocation.full()) {
                showSteps.run();
            }
            invocation.tell(summarized(steps, "type ?"));
            new Confirmation(invocation).belowSummary(showSteps, risk);
            return;
        }
        announce();
        if (invocation.interactive()) {
            invocation.note("Quorate will do the following:");
        }
        showSteps.run();
        clients.get().forEach(invocation::note);
        new Confirmation(invocation).offering(showSteps, risk);
    }

    private boolean summarizes() {
        OutputFormat format = invocation.format();
        return invocation.interactive()
                && hasHeading(invocation)
                && (format == OutputFormat.AUTO || format == OutputFormat.SIMPLE);
    }

    private Report summarized(PlanView steps, String toSeeSteps) {
        return new ShortPlan(heading, steps)
                .report(summary.apply(steps.report()).with(Topic.CLIENTS, notices(steps)), invocation)
                .summary(less -> less.row("Steps", "%d (%s for the details)".formatted(steps.stepCount(), toSeeSteps)));
    }

    private List<String> notices(PlanView steps) {
        return steps.report().wouldChange() ? clients.get() : List.of();
    }
}
