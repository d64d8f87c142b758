package dev.quorate.diagnosis.collect;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ReadOnlyHost;
import dev.quorate.adapter.remote.ssh.SshSettings;
import dev.quorate.adoption.EtcdOnHost;
import dev.quorate.adoption.HostAdopter;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.hosts.HostReply;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.HostSettings;
import dev.quorate.cluster.node.LogReason;
import dev.quorate.cluster.node.RecentErrors;
import dev.quorate.cluster.node.UnmanagedMember;
import dev.quorate.diagnosis.evidence.AddedMembers;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.health.ClusterState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Looks at the hosts of members that were added and have not joined, if the cluster file lacks them. The member list is no reason to
 * trust a host, so Quorate logs in only where it knows the host key already.
 *
 * @param trusted whether a host key is on record
 */
public record JoinerProbe(ClusterHosts hosts, TrustedHosts trusted) {

    /** Asks no host. */
    @FunctionalInterface
    public interface TrustedHosts {
        boolean knows(SshSettings host) throws InterruptedException;
    }

    /** By the ID of the member. A host that cannot be inspected has no fact, so the advice says how to try that again. */
    Map<String, List<HostFact>> of(ClusterEvidence evidence, ClusterSpec cluster) throws InterruptedException {
        var added = new AddedMembers(evidence);
        Map<String, List<HostFact>> facts = new HashMap<>();
        for (Member member : added.all()) {
            String address = new Endpoint(member.peerUrls().getFirst()).host();
            NodeSpec node = NodeSpec.of(address, address);
            if (cluster.members().stream().noneMatch(known -> known.isAt(address))
                    && trusted.knows(HostSettings.of(cluster, node))) {
                HostReply.of(address, node, at -> inspect(evidence, cluster, at, member))
                        .value()
                        .flatMap(fact -> fact)
                        .ifPresent(fact -> facts.put(member.hexId(), List.of(fact)));
            }
        }
        return facts;
    }

    /** Empty if it has the data of this cluster, and so only has not announced itself yet. */
    private Optional<HostFact> inspect(ClusterEvidence evidence, ClusterSpec cluster, NodeSpec node, Member added)
            throws InterruptedException {
        try (ClusterHosts.Hosts open = hosts.open(cluster.withMembers(List.of(node)))) {
            Host host = new ReadOnlyHost(open.of(node));
            EtcdOnHost found = EtcdOnHost.of(new HostAdopter(_ -> host, Optional.empty(), cluster.ssh()), node);
            String list = UnmanagedMember.of(found.name(), added).initialCluster(members(evidence));
            Optional<DataDirectory> foreign =
                    found.data().filter(data -> !evidence.clusterId().equals(Optional.of(data.clusterId())));
            boolean runs = host.services().status(found.unit()).alive();
            if (foreign.isPresent()) {
                return Optional.of(HostFact.of(
                        runs ? "joiner-runs-alone" : "joiner-has-other-data",
                        node.address(),
                        list,
                        found.directory(),
                        Long.toHexString(foreign.get().clusterId()),
                        foreign.get().revision()));
            }
            Optional<String> reason = LogReason.fatal(host.services().logTail(found.unit(), RecentErrors.LINES));
            return found.data().isPresent() || (runs && reason.isEmpty())
                    ? Optional.empty()
                    : Optional.of(HostFact.of(
                            reason.isPresent() ? "joiner-fails" : "joiner-stopped",
                            node.address(),
                            list,
                            reason.orElse("")));
        }
    }

    private static List<Member> members(ClusterEvidence evidence) {
        return evidence.state()
                .filter(_ -> evidence.unlistedVoters().isEmpty())
                .map(ClusterState::listed)
                .or(() -> evidence.survivor()
                        .flatMap(MemberEvidence::data)
                        .flatMap(DataDirectory::database)
                        .map(database -> database.cluster().members()))
                .orElse(List.of());
    }
}
