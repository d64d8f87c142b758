package dev.quorate.diagnosis.collect;

import dev.quorate.adapter.etcd.LoopbackRule;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ReadOnlyHost;
import dev.quorate.adapter.remote.ssh.SshSettings;
import dev.quorate.adoption.EtcdOnHost;
import dev.quorate.adoption.HostAdopter;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.log.LogReason;
import dev.quorate.cluster.log.RecentErrors;
import dev.quorate.cluster.membership.UnmanagedMember;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.HostSettings;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.diagnosis.evidence.AddedMembers;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.format.datadir.StoredIdentity;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.health.ClusterState;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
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

    /** For the login, and for reading the settings, the data and the log. */
    private static final Duration TIMEOUT = MemberRuntime.SSH_TIMEOUT.plusSeconds(20);

    /** Asks no host. */
    @FunctionalInterface
    public interface TrustedHosts {
        boolean knows(SshSettings host) throws InterruptedException;
    }

    /** By the ID of the member. If its host cannot be inspected, its peer port may still show what runs there. */
    Map<String, List<HostFact>> of(ClusterEvidence evidence, AssessedCluster assessed, Clock working)
            throws InterruptedException {
        Map<String, List<HostFact>> facts = new HashMap<>();
        if (assessed.known().isPresent()) {
            facts.putAll(onHosts(evidence, assessed.known().get().spec(), working));
        }
        var added = new AddedMembers(evidence);
        List<Member> unseen = added.all().stream()
                .filter(member -> !facts.containsKey(member.hexId())
                        && added.inFile(member).isEmpty())
                .toList();
        if (!unseen.isEmpty()
                && evidence.state().isPresent()
                && assessed.client().isPresent()
                && assessed.settings().route().isEmpty()) {
            facts.putAll(new JoinerPort(
                            assessed.client().get(),
                            assessed.settings().timeouts().command())
                    .of(evidence.state().get(), unseen));
        }
        return facts;
    }

    /** Only on SSH hosts does the peer URL of a member lead to its files. */
    Map<String, List<HostFact>> onHosts(ClusterEvidence evidence, ClusterSpec cluster, Clock working)
            throws InterruptedException {
        if (!MemberRuntime.of(cluster).site().hasSshHosts()) {
            return Map.of();
        }
        List<Member> inspected = new ArrayList<>();
        var rule = new LoopbackRule(
                cluster.members().stream().map(NodeSpec::sshHost).toList());
        for (Member member : new AddedMembers(evidence).all()) {
            if (member.peerHosts().isEmpty() || !rule.allows(member.peerHosts().getFirst())) {
                continue;
            }
            NodeSpec node = node(member);
            if (cluster.members().stream().noneMatch(known -> known.isAt(node.address()))
                    && trusted.knows(HostSettings.of(cluster, node))) {
                inspected.add(member);
            }
        }
        Map<String, List<HostFact>> facts = new HashMap<>();
        try (var asked =
                HostAnswers.ask(inspected, Member::hexId, working, member -> inspect(evidence, cluster, member))) {
            asked.within(TIMEOUT)
                    .forEach((id, reply) -> facts.put(
                            id,
                            reply.value()
                                    .orElseGet(() -> List.of(HostFact.of(HostFact.Kind.UNKNOWN, reply.problem())))));
        }
        return facts;
    }

    private static NodeSpec node(Member added) {
        String address = added.peerHosts().getFirst();
        return NodeSpec.of(address, address);
    }

    /** Nothing if it has the data of this cluster, and so only has not announced itself yet. */
    private List<HostFact> inspect(ClusterEvidence evidence, ClusterSpec cluster, Member added)
            throws InterruptedException {
        NodeSpec node = node(added);
        try (ClusterHosts.Hosts open = hosts.open(cluster.withMembers(List.of(node)))) {
            Host host = new ReadOnlyHost(open.of(node));
            EtcdOnHost found = EtcdOnHost.of(new HostAdopter(_ -> host, Optional.empty(), cluster.ssh()), node);
            String list = UnmanagedMember.of(found.name(), added).initialCluster(members(evidence));
            boolean runs = host.services().status(found.unit()).alive();
            if (found.data().isPresent()) {
                StoredIdentity data = found.data().get();
                long own = evidence.clusterId()
                        .orElseThrow(() -> OperatorException.of(
                                ExitCode.ERROR,
                                "it has data, which cannot be compared, because the ID of the cluster is not known"));
                return data.clusterId() == own
                        ? List.of()
                        : List.of(HostFact.of(
                                runs ? "joiner-runs-alone" : "joiner-has-other-data",
                                node.address(),
                                list,
                                found.directory(),
                                Long.toHexString(data.clusterId()),
                                data.revision()));
            }
            Optional<String> reason = LogReason.fatal(host.services().logTail(found.unit(), RecentErrors.LINES));
            return runs && reason.isEmpty()
                    ? List.of()
                    : List.of(HostFact.of(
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
