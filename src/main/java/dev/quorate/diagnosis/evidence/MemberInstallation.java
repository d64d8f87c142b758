package dev.quorate.diagnosis.evidence;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.ProcessExit;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.start.CertificatesInUse;
import dev.quorate.cluster.start.CopiedData;
import dev.quorate.cluster.start.StartRequirements;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.format.datadir.RaftSnapshots;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.ClusterAuthority;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a member that does not serve would start with.
 *
 * @param version of its program; empty if that is missing or does not run
 * @param snapshotIndex the log index of its newest raft snapshot; 0 if it has none
 * @param unchecked what it needs in order to start, but could not be tested
 */
public record MemberInstallation(
        Optional<EtcdVersion> version,
        long snapshotIndex,
        List<HostFact> obstacles,
        List<String> unchecked,
        Optional<ProcessExit> lastExit) {

    public MemberInstallation(Optional<EtcdVersion> version, long snapshotIndex, List<HostFact> obstacles) {
        this(version, snapshotIndex, obstacles, List.of(), Optional.empty());
    }

    /**
     * @param complete whether it has run with the settings of the cluster file; if not, its repair installs certificates too
     * @param peers the members whose hosts answer
     */
    static MemberInstallation of(
            NodeLayout layout, Optional<DataDirectory> data, boolean complete, PkiStore pki, List<NodeLayout> peers)
            throws InterruptedException {
        Node node = layout.node();
        try (var certificates =
                node.host().ask(() -> complete ? certificateObstacles(layout, peers) : List.<HostFact>of())) {
            long index = new RaftSnapshots(node.host().files().list(node.data().resolve("snap")))
                    .newestIndex(Long.MAX_VALUE);

            StartRequirements.Result start = new StartRequirements(node).check(complete);
            List<HostFact> obstacles = new ArrayList<>(start.obstacles());
            data.flatMap(found -> CopiedData.in(layout, found)).ifPresent(obstacles::add);
            obstacles.addAll(certificates.get());
            if (ClusterAuthority.of(layout.spec()).stream().allMatch(authority -> authority.signsHere(pki))) {
                obstacles.replaceAll(HostFact::withOwnAuthority);
            }
            return new MemberInstallation(
                    node.programs().version(),
                    index,
                    List.copyOf(obstacles),
                    start.unchecked(),
                    node.services().lastExit(node.service()));
        }
    }

    private static List<HostFact> certificateObstacles(NodeLayout layout, List<NodeLayout> peers)
            throws InterruptedException {
        var certificates = new CertificatesInUse(layout);
        return Stream.concat(certificates.obstacles(peers).stream(), certificates.forClients().stream())
                .toList();
    }

    MemberInstallation with(Optional<HostFact> another) {
        return new MemberInstallation(
                version,
                snapshotIndex,
                Stream.concat(obstacles.stream(), another.stream()).toList(),
                unchecked,
                lastExit);
    }

    /** Without the obstacles that come from comparing its addresses with the cluster file. */
    MemberInstallation atAnyAddress() {
        List<HostFact> others = obstacles.stream()
                .filter(each -> each.kind() != HostFact.Kind.STORED_URL && each.kind() != HostFact.Kind.ADDRESS)
                .toList();
        return new MemberInstallation(version, snapshotIndex, others, unchecked, lastExit);
    }

    /** The paths of its certificates are guesses, so the obstacle is {@code why} its settings could not be read. */
    MemberInstallation assumed(Failure why) {
        List<HostFact> certain = new ArrayList<>(obstacles);
        boolean guessed = certain.removeIf(each -> each.kind() == HostFact.Kind.CERTIFICATE);
        if (!has(HostFact.Kind.UNIT)
                && !has(HostFact.Kind.RESET)
                && (guessed || why.exitCode() == ExitCode.INVALID_INPUT)) {
            certain.addFirst(why.remedy()
                    .map(hint -> HostFact.relayed(HostFact.Kind.UNIT, why.what(), hint))
                    .orElse(HostFact.of("unread-settings", why.what())));
        }
        return new MemberInstallation(version, snapshotIndex, List.copyOf(certain), unchecked, lastExit);
    }

    /** Whether nothing on its host was found to keep etcd from starting. */
    public boolean canRun() {
        return version.isPresent()
                && obstacles.stream().allMatch(each -> each.kind() == HostFact.Kind.SERVER_CERTIFICATE)
                && unchecked.isEmpty()
                && lastExit.stream().noneMatch(exit -> exit.kind() == ProcessExit.Kind.OUT_OF_MEMORY);
    }

    public boolean has(HostFact.Kind kind) {
        return obstacles.stream().anyMatch(obstacle -> obstacle.kind() == kind);
    }
}
