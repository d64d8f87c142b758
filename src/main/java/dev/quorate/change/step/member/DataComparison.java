package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.HashKv;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.HashVerdict;
import dev.quorate.session.health.MemberHashes;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.ProbeResult;
import dev.quorate.session.health.RevisionGap;
import dev.quorate.session.health.UncomparedMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The hashes of the members' data, by member.
 *
 * @param state empty if the hashes are from the peer ports
 */
public record DataComparison(MemberHashes hashes, List<MemberState> members, Optional<ClusterState> state) {

    private static final Duration TO_HASH = Duration.ofMinutes(2);

    /**
     * Asks the client ports and, if that leaves one of {@code wanted} uncompared, the peer ports of {@code nodes}. Those need no
     * login. The only member of a cluster has nothing to be compared with, so it is never left uncompared.
     */
    public static DataComparison of(EtcdClient client, List<Node> nodes, Set<String> wanted)
            throws InterruptedException {
        ProbeResult probed = ClusterProbe.probe(client, RunningCluster.PROBE_TIMEOUT);
        if (probed instanceof ClusterState state) {
            var found = new DataComparison(
                    MemberHashes.of(client, state.members(), RunningCluster.PROBE_TIMEOUT),
                    state.members(),
                    Optional.of(state));
            if (found.uncompared(wanted).isEmpty()) {
                return found;
            }
        }
        return nodes.size() == 1 ? ofAnswers(List.of(), List.of(), 0) : ofPeers(client, nodes);
    }

    /** Does not wait for the members of {@code state} that do not serve. */
    static DataComparison ofServing(RunningCluster cluster, ClusterState state) throws InterruptedException {
        List<MemberState> serving = state.members().stream()
                .filter(member -> member.healthy() && member.votes())
                .toList();
        try (EtcdClient client = cluster.connect()) {
            MemberHashes hashes = MemberHashes.of(client, serving, RunningCluster.PROBE_TIMEOUT);
            if (!(hashes.verdict() instanceof HashVerdict.NotCompared) || serving.size() < 2) {
                return new DataComparison(hashes, serving, Optional.of(state));
            }
            return ofPeers(
                    client,
                    serving.stream()
                            .flatMap(member -> cluster.nodes().apply(member.name()).stream())
                            .toList());
        }
    }

    private static DataComparison ofPeers(EtcdClient client, List<Node> nodes) throws InterruptedException {
        List<Optional<HashKv>> answers = ask(client, nodes, 0);
        List<Long> revisions = answers.stream()
                .flatMap(Optional::stream)
                .map(hash -> hash.header().revision())
                .distinct()
                .sorted(Comparator.reverseOrder())
                .toList();
        long revision = revisions.isEmpty() ? 0 : revisions.getFirst();
        if (revisions.size() > 1) {
            answers = ask(client, nodes, revision);
        }
        return ofAnswers(nodes, answers, revision);
    }

    /** Only hashes with the same compaction can be compared, so the most common one counts. */
    private static DataComparison ofAnswers(List<Node> nodes, List<Optional<HashKv>> answers, long revision) {
        List<Long> compactions = answers.stream()
                .flatMap(Optional::stream)
                .map(HashKv::compactRevision)
                .toList();
        long common = compactions.stream()
                .max(Comparator.comparingInt(each -> Collections.frequency(compactions, each)))
                .orElse(0L);
        Map<Endpoint, Integer> hashes = new LinkedHashMap<>();
        List<MemberState> members = new ArrayList<>();
        List<UncomparedMember> uncompared = new ArrayList<>();
        for (int index = 0; index < nodes.size(); index++) {
            Node node = nodes.get(index);
            Optional<HashKv> hash = answers.get(index).filter(each -> each.compactRevision() == common);
            Optional<Endpoint> peerUrl = peerUrl(node);
            members.add(new MemberState(
                    new Member(index + 1, node.name(), List.of(), List.of(), false),
                    peerUrl,
                    Optional.empty(),
                    Optional.empty(),
                    Duration.ZERO));
            if (hash.isPresent() && Collections.frequency(compactions, common) > 1) {
                hashes.put(peerUrl.orElseThrow(), hash.get().hash());
            } else {
                uncompared.add(new UncomparedMember(
                        node.name(),
                        UncomparedMember.Reason.FAILED,
                        "neither the client ports nor the peer ports gave hashes that can be compared"));
            }
        }
        return new DataComparison(
                new MemberHashes(revision, hashes, RevisionGap.NONE, uncompared), members, Optional.empty());
    }

    private static List<Optional<HashKv>> ask(EtcdClient client, List<Node> nodes, long revision)
            throws InterruptedException {
        return ParallelWork.onHosts(nodes, node -> {
            Optional<Endpoint> url = peerUrl(node);
            return url.isEmpty() ? Optional.empty() : PeerHash.anyWay(node).ask(client, url.get(), revision, TO_HASH);
        });
    }

    private static Optional<Endpoint> peerUrl(Node node) {
        return node.settings().list(Setting.INITIAL_ADVERTISE_PEER_URLS).stream()
                .findFirst()
                .map(Endpoint::new);
    }

    public boolean differs() {
        return hashes.verdict() instanceof HashVerdict.Different;
    }

    public String text() {
        return hashes.text(members);
    }

    /** Those of {@code names} about whose data nothing is known. */
    public List<UncomparedMember> uncompared(Set<String> names) {
        return hashes.uncompared().stream()
                .filter(member -> names.contains(member.name()))
                .toList();
    }

    /** How many members must agree. */
    public int needed() {
        return state.map(known -> known.votes().needed()).orElse(Quorum.majorityOf(members.size()));
    }

    /** The members that have the same data, if they are a majority of all voting members and lack no writes; otherwise none. */
    public List<MemberState> majority() {
        List<Endpoint> outvoted = outvotedEndpoints();
        List<MemberState> agreeing = members.stream()
                .filter(member -> member.endpoint()
                        .filter(at -> hashes.hashes().containsKey(at) && !outvoted.contains(at))
                        .isPresent())
                .toList();
        long values = agreeing.stream()
                .map(member -> hashes.hashes().get(member.endpoint().orElseThrow()))
                .distinct()
                .count();
        boolean decided = !differs() || !outvoted.isEmpty();
        return decided && values == 1 && agreeing.size() >= needed() ? agreeing : List.of();
    }

    /** The members that differ from the {@link #majority}. Releases of etcd can hash the same data differently, so one of it must run their version. */
    public List<MemberState> outvoted() {
        List<Optional<String>> versions =
                majority().stream().map(DataComparison::version).toList();
        return members.stream()
                .filter(member ->
                        member.endpoint().filter(outvotedEndpoints()::contains).isPresent())
                .filter(member -> hashes.gap().exists() ? !versions.isEmpty() : versions.contains(version(member)))
                .toList();
    }

    private List<Endpoint> outvotedEndpoints() {
        return hashes.verdict() instanceof HashVerdict.Different different ? different.outvoted() : List.of();
    }

    private static Optional<String> version(MemberState member) {
        return member.status().map(EndpointStatus::version);
    }
}
