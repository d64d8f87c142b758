package dev.quorate.diagnosis.collect;

import dev.quorate.adapter.remote.HostQueries;
import dev.quorate.backup.schedule.ScheduleStatus;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.change.kubernetes.ApiServers;
import dev.quorate.change.step.host.ReachHost;
import dev.quorate.cluster.identity.RecordCopies;
import dev.quorate.cluster.log.RecentErrors;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.shared.HostRecords;
import dev.quorate.cluster.start.CertificatesInUse;
import dev.quorate.cluster.start.Listeners;
import dev.quorate.cluster.start.StartRequirements;
import dev.quorate.cluster.start.StorageProblem;
import dev.quorate.diagnosis.evidence.ExternalManagement;
import dev.quorate.model.spec.PortSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads together what the probes of a diagnosis will ask the host of a member one after another. A read that it lacks goes to the host. */
final class MemberSurvey {

    private MemberSurvey() {}

    /** The first round: the service, and the files that the cluster file names. Returns the member. */
    static NodeLayout ofSettings(NodeLayout layout) throws InterruptedException {
        Node node = layout.node();
        List<Pending.Work<?>> queries = new ArrayList<>(List.of(
                node::status,
                new ReachHost(node.host())::inspect,
                () -> layout.runtime().definitions().texts(layout),
                () -> layout.runtime().definitions().risks(layout),
                () -> ExternalManagement.of(layout, Optional.empty())));
        for (PortSettings port : List.of(PortSettings.CLIENTS, PortSettings.PEERS)) {
            Stream.of(port.authority(), port.certificate())
                    .flatMap(setting -> node.settings().path(setting).stream())
                    .forEach(file -> queries.add(() -> node.files().present(file)));
            node.settings()
                    .path(port.key())
                    .ifPresent(file -> queries.add(() -> node.files().stat(file)));
        }
        layout.host().survey(queries);
        return layout;
    }

    /**
     * The round after the endpoints have answered. That may include a wait, after which earlier reads are forgotten.
     *
     * @param broken whether the member's files are examined
     * @return the member
     */
    static NodeLayout of(NodeLayout layout, boolean broken) throws InterruptedException {
        Node node = layout.node();
        List<Pending.Work<?>> queries = new ArrayList<>(List.of(
                () -> RecordCopies.on(node),
                () -> HostRecords.read(layout.spec(), List.of(layout)),
                () -> ApiServers.stoppedOn(layout),
                () -> StorageProblem.of(node),
                () -> node.services().logTail(node.service(), RecentErrors.LINES)));
        if (broken) {
            queries.addAll(ofStart(layout));
        }
        layout.host().survey(queries);
        return layout;
    }

    private static List<Pending.Work<?>> ofStart(NodeLayout layout) throws InterruptedException {
        Node node = layout.node();
        List<Pending.Work<?>> queries = new ArrayList<>(List.of(
                () -> Listeners.of(node.host()),
                () -> node.services().limits(node.service()),
                () -> node.programs().version(),
                () -> node.files().list(node.dataDirectory()),
                () -> node.files().list(node.data().resolve("snap")),
                () -> node.files().list(node.logDirectory()),
                () -> node.files().stat(node.database()),
                () -> new HostQueries(node.host()).isMountPoint(node.dataDirectory()),
                () -> ScheduleStatus.of(layout),
                () -> RunProbe.ofAdoptedUnit(layout),
                () -> new StartRequirements(node).survey(true)));
        CertificatesInUse.files(node)
                .forEach(file -> queries.add(() -> node.files().stat(file)));
        return queries;
    }
}
