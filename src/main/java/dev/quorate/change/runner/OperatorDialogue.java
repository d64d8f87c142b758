package dev.quorate.change.runner;

import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.view.PlanHash;
import dev.quorate.change.view.PlanHeading;
import dev.quorate.change.view.PlanView;
import dev.quorate.change.view.ProgressLine;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.kernel.command.DryRunResult;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.plan.PlanDetail;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.PlanLog;
import dev.quorate.kernel.plan.PlanQuestions;
import dev.quorate.kernel.plan.PlanReport;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** What the operator sees of one operation and is asked about it: the plan, the confirmation and the progress. */
final class OperatorDialogue implements AutoCloseable {

    private final Invocation invocation;
    private final KnownCluster cluster;
    private final ClusterOperation operation;
    private final ClusterServices access;
    private final RunRequest request;
    private final PlanListener unasked;

    /** Present from the confirmation on, if there is one. */
    private Optional<ProgressLine> progress = Optional.empty();

    OperatorDialogue(RunRequest request, ClusterServices access) {
        this.request = request;
        this.invocation = request.invocation();
        this.cluster = request.cluster();
        this.operation = request.operation();
        this.access = access;
        this.unasked = request.caller().orElse(new PlanLog(invocation::note, detail()));
    }

    void showLocation() {
        if (!hasHeading()) {
            MemberRuntime.of(cluster.spec()).site().location(cluster.spec()).ifPresent(invocation::note);
        }
        if (operation.asks() && !operation.isAgreed() && !invocation.inner()) {
            cluster.draft().noteOnSource().ifPresent(invocation::note);
        }
    }

    void showEdits() {
        (hasHeading() ? cluster.draft().notesOnIgnored() : cluster.draft().notes()).forEach(invocation::note);
    }

    /** The heading of a plan has the location and the edits. */
    private boolean hasHeading() {
        return PlanDisplay.hasHeading(invocation) && (asks() || invocation.dryRun());
    }

    /** @throws OperatorException if a host could not be inspected or a step is refused */
    void showDryRun(PlanReport found, List<DryRunResult.SideEffect> effects) {
        PlanConfirmation agreement = confirmation(briefing());
        invocation.dryRunFound(agreement.result(found, operation.isRecovery()).with(effects));
        if (invocation.command().flags().contains(PlanHash.APPROVE)) {
            agreement.print(operation.isRecovery() ? agreement.viewWithLoss(found) : agreement.view(found));
        } else {
            agreement.print(PlanView.of(found, cluster.spec(), detail()));
        }
        HostSurvey.requireClear(invocation, cluster, found);
    }

    /** See {@link OperationPreview#show}. */
    void showPlan(PlanReport found, boolean whole) {
        PlanConfirmation agreement = confirmation(briefing());
        Optional<PlanHash> hash = agreement.hash(found);
        boolean summarized = agreement.print(PlanView.of(found, cluster.spec(), whole ? PlanDetail.FULL : detail())
                .with(hash));
        if (hash.isPresent() && !summarized) {
            invocation.note("Pass --approve to the command '" + operation.name() + "'.");
        }
        HostSurvey.requireClear(invocation, cluster, found);
    }

    /**
     * Returns the preview if it has found nothing to do, and empty if the plan is to run.
     *
     * @throws OperatorException if the operator does not agree, or an obstacle prevents the operation
     */
    Optional<PlanReport> confirm(Supplier<PlanReport> preview) {
        if (asks() || (operation.isAgreed() && request.talksToOperator() && invocation.brief())) {
            progress = Optional.of(new ProgressLine(invocation, access.tools().working(), operation.hasVerdict()));
        }
        if (!asks()) {
            return Optional.empty();
        }
        ClientBriefing clients = briefing();
        PlanConfirmation agreement = confirmation(clients);
        if (agreement.isNeeded()) {
            PlanReport agreed = agreement.on(preview, progress.orElseThrow());
            if (agreed.settled()) {
                return Optional.of(agreed);
            }
        } else {
            agreement.display().announce();
        }
        clients.beforeChange();
        return Optional.empty();
    }

    private boolean asks() {
        return request.talksToOperator()
                && !operation.isAgreed()
                && (operation.asks() || invocation.given(PlanHash.APPROVE));
    }

    void nothingToDo(PlanReport settled) {
        progress.ifPresent(line -> line.nothingToDo(settled));
    }

    PlanListener listener() {
        return progress.isPresent() ? progress.get() : unasked;
    }

    PlanQuestions questions() {
        return asks() ? new OperatorQuestions(invocation) : PlanQuestions.NONE;
    }

    @Override
    public void close() {
        progress.ifPresent(ProgressLine::close);
    }

    private PlanConfirmation confirmation(ClientBriefing clients) {
        var display = new PlanDisplay(
                invocation,
                PlanHeading.of(operation.name(), cluster).forPart(operation.part()),
                found -> operation.summary(cluster, found),
                clients::take);
        return PlanConfirmation.of(display, cluster, operation);
    }

    private ClientBriefing briefing() {
        return new ClientBriefing(invocation, access.offline(cluster), operation, access.hosts());
    }

    private PlanDetail detail() {
        return operation.detail().orDebug(invocation.debug());
    }
}
