package dev.quorate.feature.rescue.recover;

import dev.quorate.base.failure.Hint;
import dev.quorate.base.time.DurationText;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.Loss;
import dev.quorate.cluster.advice.Precondition;
import dev.quorate.diagnosis.rules.Assessment;
import dev.quorate.feature.rescue.recover.RepairView.Result;
import dev.quorate.kernel.command.InnerCommands;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.output.Emphasis;
import dev.quorate.kernel.output.Report;
import dev.quorate.kernel.output.ReportView;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * What {@code recover --repair} says around the plans of its steps. A person gets each fact once, and advice only for what is left to do. A
 * log gets every diagnosis and every command.
 */
final class RepairScreen {

    private final Invocation invocation;
    private final InnerCommands commands;
    private final long start = System.nanoTime();

    /** The diagnosis that was shown since the last change; empty if there is none. */
    private List<String> shown = List.of();

    private boolean wasBroken;
    private boolean begun;

    RepairScreen(Invocation invocation, InnerCommands commands) {
        this.invocation = invocation;
        this.commands = commands;
    }

    /** Shows the reason for a step. That a cluster is healthy is said only at the end. */
    void diagnosis(Assessment found) {
        if (isShown(found)) {
            return;
        }
        shown = lines(found);
        boolean healthy = found.diagnosis().healthy();
        wasBroken |= !healthy;
        var report = new DiagnosisReport(found);
        if (!invocation.showsReport()) {
            commands.show(new AssessmentView(found));
            return;
        }
        List<String> facts = report.facts().lines(invocation.full());
        String available = found.evidence().cluster() + " is available, but";
        if (healthy && facts.size() == 1) {
            print(Report.of(available + " " + facts.getFirst().strip() + ".", Emphasis.WARNING));
        } else {
            Report verdict = healthy
                    ? Report.of(available + ":", Emphasis.WARNING)
                    : Report.of(report.verdict(), found.diagnosis().emphasis());
            print(verdict.append(report.facts()));
        }
    }

    private boolean isShown(Assessment found) {
        return shown.equals(lines(found));
    }

    private List<String> lines(Assessment found) {
        var report = new DiagnosisReport(found);
        Report text = Report.of(report.verdict()).append(report.facts());
        return (invocation.showsReport() ? text : text.append(report.advice())).lines(false);
    }

    private void print(Report report) {
        if (begun) {
            invocation.note("");
        }
        begun = true;
        commands.show(ReportView.of(report));
    }

    /** The operator must know of a way that needs no such assumption before answering. */
    void beforeQuestion(Assessment found, Precondition precondition) {
        diagnosis(found);
        invocation.note("");
        List<Advice> safer = found.diagnosis().steps();
        if (invocation.showsReport() && !safer.isEmpty()) {
            String lead = precondition.kind() == Precondition.Kind.CAUSE_FIXED ? "First, " : "If you can, ";
            invocation.note(lead
                    + String.join(", then ", safer.stream().map(Advice::text).toList()) + ".");
        }
    }

    /** A plan has its own title, and an adoption is only a preparation. */
    void step(int number, Advice step, boolean hasPlan) {
        if (!invocation.brief()) {
            invocation.note("");
            invocation.note("step %d: %s".formatted(number, step.command()));
        } else if (step.afterAdoption().isEmpty() || step.target().isOutdated()) {
            invocation.note("");
            if (!hasPlan) {
                invocation.note("Repair: " + (asksByItself(step) ? step.effect() : step.command()));
            }
        }
        if (invocation.showsReport() && hasPlan && step.loss().writes() && !planStatesLoss(step)) {
            invocation.note("warning: " + step.loss().text(String.join(", ", step.members())));
        }
    }

    /** Other commands may not know what the diagnosis has found. */
    private static boolean planStatesLoss(Advice step) {
        return step.action().replacesAllData()
                || (step.action().rejoinsMember() && step.loss().equals(Loss.of(Loss.Kind.OWN_WRITES)));
    }

    /** {@code host exec} has no plan, but shows its command and asks. */
    boolean asksByItself(Advice step) {
        return invocation.interactive()
                && invocation.brief()
                && step.afterAdoption().isEmpty()
                && Set.of(Action.REPAIR_OWNER, Action.DELAY_START, Action.CONTROL_SERVICE)
                        .contains(step.action());
    }

    void changed() {
        shown = List.of();
        invocation.detail("");
        invocation.detail("checking the cluster again");
    }

    void end(RepairView result) {
        if (invocation.showsReport()) {
            print(ending(result));
        } else if (commands.sharesOutput()) {
            diagnosis(result.last().assessment());
        } else {
            invocation.print(result);
        }
        if (!invocation.showsReport() || !invocation.brief()) {
            invocation.note("");
            result.summary().forEach(invocation::note);
        }
    }

    private Report ending(RepairView result) {
        Assessment last = result.last().assessment();
        if (result.end() == RepairEnd.INTERRUPTED) {
            return Report.of("The repair was interrupted, so the state of %s is unknown."
                            .formatted(last.evidence().cluster()))
                    .append(runs(result))
                    .next(Hint.AGAIN.text());
        }
        var report = new DiagnosisReport(last);
        Report ending = Report.of(verdict(result), last.diagnosis().emphasis())
                .append(isShown(last) ? Report.empty() : report.facts());
        if (result.end() == RepairEnd.HEALTHY) {
            return ending.append(
                    result.runs().isEmpty()
                            ? report.advice()
                            : AdviceLines.remaining(result.options().next()));
        }
        return ending.append(runs(result))
                .gap()
                .append(AdviceLines.report(result.options()))
                .fact(result.end().explanation());
    }

    private String verdict(RepairView result) {
        Assessment last = result.last().assessment();
        String cluster = last.evidence().cluster();
        if (result.end() == RepairEnd.HEALTHY && wasBroken) {
            return "%s is healthy again after %s."
                    .formatted(cluster, DurationText.seconds(Duration.ofNanos(System.nanoTime() - start)));
        }
        return isShown(last) && !last.diagnosis().healthy()
                ? cluster + " is not repaired yet."
                : new DiagnosisReport(last).verdict();
    }

    private static Report runs(RepairView result) {
        return Report.empty()
                .rows("Done", result.commands(Result.DONE))
                .rows("Failed", result.commands(Result.FAILED), Emphasis.BAD)
                .rows("Stopped", result.commands(Result.INTERRUPTED));
    }
}
