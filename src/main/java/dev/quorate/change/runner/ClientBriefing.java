package dev.quorate.change.runner;

import dev.quorate.base.failure.Interruption;
import dev.quorate.change.clients.ClientStages;
import dev.quorate.change.clients.PatroniNotice;
import dev.quorate.change.journal.RollingFlags;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.cluster.clients.ClientChange;
import dev.quorate.cluster.clients.ClientNotice;
import dev.quorate.cluster.clients.ClientSurvey;
import dev.quorate.cluster.clients.ServiceOutage;
import dev.quorate.cluster.clients.UnloggedRefusals;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.session.clients.ApplicationSurvey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells the operator what an operation means for the clients, before anything is confirmed or changed. The notice is not part of the
 * plan's hash, because connections differ from one dry run to the next.
 */
final class ClientBriefing {

    private final Invocation invocation;
    private final OperationContext cluster;
    private final ClusterHosts hosts;
    private final List<ClientChange> changes;
    private final ClusterOperation operation;
    private List<ClientNotice> shown = List.of();
    private boolean taken;

    /** @param cluster without access to the hosts */
    ClientBriefing(Invocation invocation, OperationContext cluster, ClusterOperation operation, ClusterHosts hosts) {
        this.invocation = invocation;
        this.cluster = cluster;
        this.hosts = hosts;
        this.changes = cluster.cluster().isNew()
                ? List.of()
                : Stream.concat(
                                operation.clientChanges(cluster).stream(),
                                outage(invocation, cluster, operation).stream())
                        .filter(change -> !change.effect().isEmpty())
                        .toList();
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

    /** Whether the confirmation of the plan is the last stop before clients lose their old way in by {@code change}. */
    private boolean isLastStop(ClientChange change) {
        return !operation.stopsForClients() && change.endsOldAccess();
    }

    /** The notices, which the caller must show. Later calls return none. */
    List<String> take() {
        if (taken || cluster.cluster().isNew()) {
            return List.of();
        }
        taken = true;
        return Stream.concat(PatroniNotice.of(cluster, operation.installs(cluster)).stream(), aboutChanges().stream())
                .toList();
    }

    private List<String> aboutChanges() {
        if (changes.isEmpty()) {
            return List.of();
        }
        ApplicationSurvey applications = ClientStages.applications(cluster);
        shown = changes.stream()
                .map(change -> new ClientNotice(change, applications))
                .toList();
        List<String> lines = new ArrayList<>();
        shown.stream().flatMap(notice -> notice.lines().stream()).distinct().forEach(lines::add);
        if (changes.stream().anyMatch(ClientChange::mayRefuseClients)) {
            UnloggedRefusals.warnings(OperationContext.nodes(cluster.current())).forEach(lines::add);
        }
        if (changes.stream().anyMatch(this::isLastStop)) {
            lines.addAll(connections().lines());
        }
        return lines;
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
        take().forEach(invocation::note);
        Optional<ClientNotice> last =
                shown.stream().filter(notice -> isLastStop(notice.change())).findFirst();
        if (last.isPresent() && OperatorQuestions.isUnattended(invocation)) {
            try {
                last.get().continueUnattended(invocation::note, cluster.tools().pause());
            } catch (InterruptedException e) {
                throw new Interruption(e);
            }
        }
    }
}
