package dev.quorate.diagnosis.collect;

import dev.quorate.adapter.remote.ReadOnlyHost;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.job.CommandNotes;
import dev.quorate.cluster.home.ClusterDraft;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.identity.RecordCopies;
import dev.quorate.cluster.node.ConfiguredMember;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.format.datadir.StoredIdentity;
import dev.quorate.model.spec.MemberUrls;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Finds members whose hosts have new addresses. The draft of the cluster file only says where to search: an address counts if the applied one
 * cannot be reached, and the host at the new one has the data or the configuration of that member.
 *
 * @param working stops while the operator answers a question
 */
public record RenumberedHosts(ClusterHosts hosts, Clock working) {

    /** A damaged data directory is read whole. */
    private static final Duration TO_READ = Duration.ofMinutes(5);

    /** The cluster with those addresses. No host is asked unless the draft moves its member. */
    public KnownCluster find(KnownCluster cluster) throws InterruptedException {
        ClusterDraft draft = cluster.draft();
        List<String> silent = new ArrayList<>(draft.moved());
        Duration connecting = MemberRuntime.of(cluster.spec()).site().connectTimeout();
        silent.removeAll(confirming(cluster, silent, connecting, RenumberedHosts::responds));
        if (silent.isEmpty()) {
            return cluster;
        }
        List<String> found =
                confirming(draft.take(draft.newHostsOf(silent)), silent, TO_READ, layout -> hasMember(cluster, layout));
        KnownCluster moved = draft.take(draft.newHostsOf(found));
        if (!moved.equals(cluster)) {
            CommandNotes.say("found %s at the new address in the cluster file".formatted(String.join(", ", found)));
        }
        return moved;
    }

    /** A host that does not respond throws. */
    private static boolean responds(NodeLayout layout) throws InterruptedException {
        layout.node().state();
        return true;
    }

    private static boolean hasMember(KnownCluster cluster, NodeLayout layout) throws InterruptedException {
        String member = layout.name();
        return ConfiguredMember.at(layout.node()).isOf(member, formerPeerUrl(cluster, member))
                || layout.node()
                        .readIdentity()
                        .filter(data -> isOf(cluster, member, data))
                        .isPresent();
    }

    private static String formerPeerUrl(KnownCluster cluster, String member) {
        return new MemberUrls(cluster.spec()).advertisePeers(cluster.member(member));
    }

    /** The recorded IDs may be missing or out of date. The data then shows its member by the name and the former peer URL. */
    static boolean isOf(KnownCluster cluster, String member, StoredIdentity data) {
        String peerUrl = formerPeerUrl(cluster, member);
        return RecordCopies.in(cluster.clusterDirectory())
                        .filter(record -> record.clusterId() == data.clusterId()
                                && member.equals(record.members().get(data.memberId())))
                        .isPresent()
                || data.ownEntry()
                        .filter(own ->
                                own.name().equals(member) && own.peerUrls().contains(peerUrl))
                        .isPresent();
    }

    private List<String> confirming(
            KnownCluster cluster,
            List<String> members,
            Duration timeout,
            ParallelWork.Work<NodeLayout, Boolean> question)
            throws InterruptedException {
        if (members.isEmpty()) {
            return List.of();
        }
        try (ClusterHosts.Hosts open = hosts.open(cluster.spec())) {
            List<NodeLayout> asked = cluster.layouts(member -> new ReadOnlyHost(open.of(member))).stream()
                    .filter(layout -> members.contains(layout.name()))
                    .toList();
            return HostAnswers.await(asked, working, timeout, question).entrySet().stream()
                    .filter(reply -> reply.getValue().value().orElse(false))
                    .map(Map.Entry::getKey)
                    .toList();
        }
    }
}
