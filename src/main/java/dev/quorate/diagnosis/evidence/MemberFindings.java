package dev.quorate.diagnosis.evidence;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.ServiceStatus.State;
import dev.quorate.backup.schedule.ScheduleStatus;
import dev.quorate.base.failure.Failure;
import dev.quorate.cluster.data.MemberData;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.log.LogReason;
import dev.quorate.cluster.node.EditScope;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.SettingsEdits;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the files of a member that does not serve say.
 *
 * @param data empty if it has none
 * @param reason the fatal line at the end of its log, if its process ended with one; else empty
 * @param differences the files that are not as the cluster file wants them
 * @param lastBackup the time of the newest scheduled snapshot on its host
 */
public record MemberFindings(
        Optional<DataDirectory> data,
        String reason,
        List<String> differences,
        CertificateFindings certificates,
        MemberInstallation installation,
        Optional<Instant> lastBackup,
        ExternalManagement management) {

    public MemberFindings {
        differences = List.copyOf(differences);
    }

    public static MemberFindings of(
            NodeLayout layout, State service, KnownCluster cluster, List<NodeLayout> peers, Clock clock)
            throws InterruptedException {
        Node node = layout.node();
        Optional<DataDirectory> data = MemberData.of(node);
        SettingsEdits edits = layout.runtime().settings();
        Optional<String> edited = cluster.isNew()
                ? Optional.empty()
                : difference("etcd's configuration", edits.writeConfiguration(layout, "", EditScope.EVERYTHING));
        Optional<String> defined = cluster.isNew()
                ? Optional.empty()
                : difference(edits.definitionName(), edits.writeService(layout, EditScope.EVERYTHING));
        List<String> differences =
                Stream.concat(edited.stream(), defined.stream()).toList();
        // A cluster that was just found on its hosts has no record of who has joined.
        boolean configured = differences.isEmpty()
                && (data.isPresent() ? node.joined() || cluster.isNew() : cluster.isNew() && service == State.DEAD);
        MemberInstallation installation = MemberInstallation.of(layout, data, configured, cluster.pki(clock), peers);
        boolean pending = !differences.isEmpty() && !cluster.applied().isUniform();
        if (service == State.RUNNING
                && !pending
                && !cluster.changesTls()
                && !cluster.hasNewAddresses()
                && !installation.has(HostFact.Kind.COPIED_DATA)) {
            installation = installation.with(data.flatMap(found -> StoredPeerUrls.of(node, found, edited.isPresent())));
        }
        // A member that fails at every start has a process for a moment.
        boolean failed = service == State.DEAD || installation.lastExit().isPresent();
        if (failed && RunEvidence.isAdopted(layout.spec())) {
            Optional<EtcdVersion> program = installation.version();
            installation = installation.with(
                    clusterVersion(data).flatMap(stored -> program.flatMap(own -> unfitVersion(stored, own))));
        }
        return new MemberFindings(
                data,
                failed ? LogReason.fatal(node).orElse("") : "",
                differences,
                CertificateFindings.of(layout, cluster.pki(clock), clock.instant()),
                installation,
                ScheduleStatus.of(layout).flatMap(ScheduleStatus::age).map(clock.instant()::minus),
                ExternalManagement.of(layout, data));
    }

    /** The cluster version in its data, if its program is older. etcd refuses such a downgrade. */
    public Optional<EtcdVersion> newerCluster() {
        return clusterVersion(data)
                .filter(cluster -> installation
                        .version()
                        .filter(own -> !own.atLeast(cluster))
                        .isPresent());
    }

    private static Optional<EtcdVersion> clusterVersion(Optional<DataDirectory> data) {
        return data.flatMap(DataDirectory::database)
                .flatMap(database -> database.cluster().clusterVersion());
    }

    /** etcd reads the data of its own minor version and of the one before. A cluster has version 3.0 until all its members have been seen. */
    static Optional<HostFact> unfitVersion(EtcdVersion cluster, EtcdVersion program) {
        int ahead = program.minor() - cluster.minor();
        if (cluster.minor() == 0 || ahead == 0 || ahead == 1) {
            return Optional.empty();
        }
        return Optional.of(HostFact.of("unfit-version", program, cluster.minorVersion()));
    }

    public MemberFindings with(DataDirectory other) {
        return new MemberFindings(
                Optional.of(other), reason, differences, certificates, installation, lastBackup, management);
    }

    public MemberFindings with(Optional<HostFact> obstacle) {
        return new MemberFindings(
                data, reason, differences, certificates, installation.with(obstacle), lastBackup, management);
    }

    /** For a member whose settings could not be read. Other rules cover a host without a trace of etcd, and other owners. */
    public MemberFindings assumed(Failure why) {
        boolean own = management.equals(ExternalManagement.OWN)
                || (management.alone() && installation.version().isEmpty());
        return (data.isEmpty() && installation.lastExit().isEmpty()) || !own
                ? this
                : new MemberFindings(
                        data, reason, differences, certificates, installation.assumed(why), lastBackup, management);
    }

    /** With the reason if it is not in the text of the file, as for a unit that is disabled. */
    private static Optional<String> difference(String file, Optional<Step> edit) throws InterruptedException {
        StepState state = edit.isPresent() ? edit.get().inspect() : StepState.done();
        if (state instanceof StepState.Needed(String why, List<Change> changes)
                && !changes.isEmpty()
                && changes.stream().allMatch(Change.OtherChange.class::isInstance)) {
            return Optional.of(file + " (" + why + ")");
        }
        return state instanceof StepState.Done ? Optional.empty() : Optional.of(file);
    }

    public MemberFindings differingIn(String file) {
        return new MemberFindings(data, reason, List.of(file), certificates, installation, lastBackup, management);
    }
}
