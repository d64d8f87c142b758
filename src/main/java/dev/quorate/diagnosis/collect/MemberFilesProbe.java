package dev.quorate.diagnosis.collect;

import dev.quorate.backup.salvage.BaseSnapshots;
import dev.quorate.backup.salvage.CombinedData;
import dev.quorate.backup.salvage.SalvageSource;
import dev.quorate.change.step.member.MemberOnHost;
import dev.quorate.cluster.hosts.HostReply;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.cluster.node.UnitCredentials;
import dev.quorate.diagnosis.evidence.ExternalManagement;
import dev.quorate.diagnosis.evidence.HostEvidence;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.evidence.MemberFindings;
import dev.quorate.diagnosis.evidence.RosterRow;
import dev.quorate.diagnosis.settings.SettingComparison;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.session.health.MemberState;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Examines the files of members that do not serve.
 *
 * @param answering the members whose hosts can be read
 */
record MemberFilesProbe(
        AssessedCluster assessed,
        EndpointAnswers endpoints,
        List<NodeLayout> answering,
        SettingComparison settings,
        Clock clock) {

    /** What a member answers comes from the directory that its process uses, whatever the cluster file says. */
    MemberFindings of(NodeLayout layout, HostReply<HostEvidence> host) throws InterruptedException {
        boolean answers =
                endpoints.member(layout.name()).flatMap(MemberState::status).isPresent();
        Optional<HostFact> moved = answers ? new MemberOnHost(layout).movedData() : Optional.empty();
        NodeLayout actual = moved.map(
                        fact -> layout.withDataDirectory(fact.details().getFirst()))
                .orElse(layout);
        MemberFindings found = MemberFindings.of(
                        actual,
                        host.value().orElseThrow().service(),
                        assessed.known().orElseThrow(),
                        answering,
                        clock)
                .with(moved);
        if (assessed.known().orElseThrow().isNew() && wasCorrected(layout)) {
            found = found.differingIn("etcd's configuration");
        }
        if (found.data().isEmpty() && found.management().equals(ExternalManagement.OWN)) {
            found = found.with(lostFile(layout).map(file -> HostFact.of("host-reset", file)));
        }
        return assessed.unknown()
                .flatMap(cluster -> cluster.whyAssumed(layout.member()))
                .map(found::assumed)
                .orElse(found);
    }

    /** The files of a cluster that was just found differ from its description only where the roster has corrected a URL. */
    private boolean wasCorrected(NodeLayout layout) {
        return assessed.unknown().isPresent()
                && layout.runtime().owner().allows(OwnerTask.CONFIGURE)
                && settings.of(layout.name())
                        .filter(found -> !RosterRow.differences(
                                        found, layout.node().settings())
                                .isEmpty())
                        .isPresent();
    }

    /** A missing file that no repair can write: settings that were never read, or a certificate that nothing here can sign. */
    private Optional<Path> lostFile(NodeLayout layout) throws InterruptedException {
        if (!(layout.adopted() || assessed.unknown().isPresent())
                || !layout.runtime().owner().allows(OwnerTask.CREATE)) {
            return Optional.empty();
        }
        List<Path> needed = new ArrayList<>();
        if (layout.unverified().isPresent()
                || assessed.unknown()
                        .flatMap(cluster -> cluster.whyAssumed(layout.member()))
                        .isPresent()) {
            needed.add(layout.node().configuration().file());
        }
        for (ClusterAuthority authority : ClusterAuthority.of(layout.spec())) {
            if (!authority.signsHere(assessed.known().orElseThrow().pki(clock))) {
                authority.served(layout.member()).forEach(pair -> needed.add(pair.certificate()));
            }
        }
        needed.removeIf(UnitCredentials::include);
        for (Path file : needed) {
            if (!layout.host().files().exists(file)) {
                return Optional.of(file);
            }
        }
        return Optional.empty();
    }

    /** Each of {@code members} with the database on which its log keeps most. */
    List<MemberEvidence> combined(List<MemberEvidence> members) throws InterruptedException {
        Map<String, DataDirectory> data = new HashMap<>();
        members.stream()
                .filter(member -> !member.has(HostFact.Kind.OTHER_DIRECTORY))
                .forEach(member -> member.data().ifPresent(found -> data.put(member.name(), found)));
        List<SalvageSource> files = answering.stream()
                .filter(layout -> data.containsKey(layout.member().name()))
                .map(layout -> SalvageSource.of(
                        layout.node(),
                        Objects.requireNonNull(data.get(layout.member().name()))))
                .toList();
        new CombinedData(files, BaseSnapshots.of(assessed.known().orElseThrow().clusterDirectory(), answering))
                .best()
                .forEach(best -> data.put(best.name(), best.data()));
        return members.stream()
                .map(member -> Optional.ofNullable(data.get(member.name()))
                        .map(member::with)
                        .orElse(member))
                .toList();
    }
}
