package dev.quorate.diagnosis.evidence;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.ConnectionFlags;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.Role;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The members that were added to the member list, and have never joined. */
public record AddedMembers(ClusterEvidence evidence) {

    public List<Member> all() {
        return Stream.concat(
                        evidence.state().stream()
                                .flatMap(state -> state.members().stream())
                                .filter(member -> member.role() == Role.UNSTARTED)
                                .map(MemberState::member),
                        evidence.unlistedVoters().stream())
                .distinct()
                .toList();
    }

    /** The member of the cluster file that has the peer URL of {@code added}. */
    public Optional<MemberEvidence> inFile(Member added) {
        return evidence.members().stream()
                .filter(member -> Optional.ofNullable(
                                evidence.settings().peerUrls().get(member.name()))
                        .filter(url -> added.peerUrls().contains(url.text()))
                        .isPresent())
                .findFirst();
    }

    /** What its host has shown, if the cluster file lacks that host. */
    public Optional<HostFact> factOf(Member added) {
        return evidence.site().runs().reports().of(added.hexId()).stream()
                .filter(fact -> fact.is(HostFact.Kind.JOINER))
                .findFirst();
    }

    /** The flags with which {@code recover} inspects the hosts of all members. One host alone may look like a healthy cluster. */
    public String reachAll() {
        Optional<ClusterSpec> cluster = evidence.site().runs().cluster();
        Stream<Member> listed = cluster.isPresent()
                ? all().stream()
                : evidence.state().stream().flatMap(state -> state.listed().stream());
        String hosts = Stream.concat(
                        cluster.stream()
                                .flatMap(spec -> spec.members().stream())
                                .map(NodeSpec::sshHost),
                        listed.flatMap(member -> member.peerHosts().stream()))
                .distinct()
                .collect(Collectors.joining(","));
        return " --hosts " + Quoting.of(hosts)
                + evidence.subject()
                        .unknown()
                        .map(UnknownCluster::flags)
                        .orElseGet(() -> ConnectionFlags.flag(
                                "ssh-user", cluster.flatMap(spec -> spec.ssh().user())));
    }

    /** Whether its host was inspected as that of a member, so that a rung can give it the right settings and data. */
    public boolean hasRow(Member added) {
        return Stream.concat(
                        inFile(added).stream(),
                        RosterRow.all(evidence)
                                .filter(row -> row.isMeantBy(added))
                                .map(RosterRow::member))
                .anyMatch(member -> member.findings().isPresent()
                        && evidence.conditionOf(member).needsData());
    }
}
