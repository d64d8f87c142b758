package dev.quorate.change.runner;

import dev.quorate.base.failure.Interruption;
import dev.quorate.change.clients.ClientStages;
import dev.quorate.change.journal.RollingFlags;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.cluster.clients.ClientChange;
import dev.quorate.cluster.clients.ClientNotice;
import dev.quorate.cluster.clients.ClientSurvey;
import dev.quorate.cluster.clients.ServiceOutage;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.plan.PlanReport;
import java.util.Optional;

/**
 * Tells the operator what an operation means for the clients, before anything is confirmed or changed. The notice is not part of the
 * plan's hash, because connections differ from one dry run to the next.
 */
final class ClientBriefing {

    private final Invocation invocation;
    private final OperationContext cluster;
    private final ClusterHosts hosts;
    private final Optional<ClientChange> change;
    private final ClusterOperation operation;
    private Optional<ClientNotice> shown = Optional.empty();

    /** @param cluster without access to the hosts */
    ClientBriefing(Invocation invocation, OperationContext cluster, ClusterOperation operation, ClusterHosts hosts) {
        this.invocation = invocation;
        this.cluster = cluster;
        this.hosts = hosts;
        this.change = cluster.cluster().isNew()
                ? Optional.empty()
                : operation.clientChange(cluster).or(() -> outage(invocation, cluster, operation));
        this.operation = operation;
    }

    private static Optional<ClientChange> outage(
            Invocation invocation, OperationContext cluster, ClusterOperation operation) {
        boolean allowed =
                invocation.command().flags().contains(RollingFlags.OUTAGE) && invocation.get(RollingFlags.OUTAGE);
        return allowed && !operation.isRecovery() && cluster.current().size() <= 2
                ? Optional.of(ServiceOutage.DURING_RESTART)
                : Optional.empty();
    }

    /** Whether the confirmation of the plan is the last stop before clients lose their old way in. */
    private boolean isLastStop() {
        return !operation.stopsForClients()
                && change.filter(ClientChange::endsOldAccess).isPresent();
    }

    /** Shows the notice below a dry run, if that has found something to do. */
    void showWith(PlanReport found) {
        if (found.wouldChange()) {
            show();
        }
    }

    /** Shows the notice, unless it has been shown. */
    void show() {
        if (shown.isPresent() || change.filter(each -> !each.effect().isEmpty()).isEmpty()) {
            return;
        }
        shown = Optional.of(new ClientNotice(change.get(), ClientStages.applications(cluster)));
        shown.get().lines().forEach(invocation::note);
        if (isLastStop()) {
            connections().lines().forEach(invocation::note);
        }
    }

    private ClientSurvey connections() {
        try {
            return ClientSurvey.of(
                    hosts,
                    operation.serving(cluster.cluster()),
                    cluster.tools().clock().instant());
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    /** Called when the plan is agreed, by whatever means. */
    void beforeChange() {
        show();
        if (isLastStop() && shown.isPresent() && OperatorQuestions.isUnattended(invocation)) {
            try {
                shown.get().continueUnattended(invocation::note, cluster.tools().pause());
            } catch (InterruptedException e) {
                throw new Interruption(e);
            }
        }
    }
}
