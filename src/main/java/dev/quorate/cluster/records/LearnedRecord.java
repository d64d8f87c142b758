package dev.quorate.cluster.records;

import dev.quorate.adapter.remote.OnDemandHost;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.Tolerated;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.identity.ClusterRecord;
import dev.quorate.cluster.identity.RecordCopies;
import dev.quorate.cluster.node.Node;
import dev.quorate.model.spec.NodeSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Brings a home up to date with what the consoles of other operators have recorded on the hosts. */
public final class LearnedRecord {
    private LearnedRecord() {}

    /** The newest record here or on {@code nodes}. Hosts that fail are skipped: the record is needed most when some do. */
    public static Optional<ClusterRecord> newest(KnownCluster cluster, List<Node> nodes) throws InterruptedException {
        List<Optional<ClusterRecord>> found = new ParallelWork(Math.max(1, nodes.size())).all(nodes, LearnedRecord::on);
        return Stream.concat(Stream.of(RecordCopies.in(cluster.clusterDirectory())), found.stream())
                .flatMap(Optional::stream)
                .filter(record -> record.token().equals(cluster.spec().token()))
                .max(ClusterRecord.BY_AGE);
    }

    /** Whether {@code member} has data of a cluster that a recovery has replaced, according to the {@link #newest} record. */
    public static boolean excludes(KnownCluster cluster, List<Node> nodes, Node member) throws InterruptedException {
        List<Node> asked = nodes.stream()
                .filter(node -> !(node.host() instanceof OnDemandHost host && host.hasServingMember()))
                .toList();
        Optional<ClusterRecord> record = newest(cluster, asked)
                .filter(found ->
                        found.leftOut().stream().anyMatch(old -> old.name().equals(member.name())));
        return record.isPresent()
                && member.readIdentity()
                        .filter(data -> record.get().retires(member.name(), data.clusterId(), data.memberId()))
                        .isPresent();
    }

    private static Optional<ClusterRecord> on(Node node) throws InterruptedException {
        try {
            return RecordCopies.on(node);
        } catch (OperatorException e) {
            Tolerated.failure("read the cluster record on " + node.name(), e);
            return Optional.empty();
        }
    }

    /** Keeps {@code record} if it is newer than this home's. The members that it leaves out are then still to join. */
    public static void keep(KnownCluster cluster, ClusterRecord record) {
        ClusterDirectory clusterDirectory = cluster.clusterDirectory();

        if (!isNewer(record, clusterDirectory)) {
            return;
        }
        JoinedMembers joined = JoinedMembers.of(clusterDirectory);
        List<NodeSpec> members = cluster.spec().members().stream()
                .filter(member -> record.members().containsValue(member.name())
                        || (joined.has(member.name()) && !record.outsiders().contains(member.name())))
                .toList();
        if (!members.isEmpty()) {
            JoinedMembers.keep(clusterDirectory, cluster.spec().withMembers(members));
        }
        keepIdentity(clusterDirectory, record);
    }

    private static boolean isNewer(ClusterRecord record, ClusterDirectory clusterDirectory) {
        return RecordCopies.in(clusterDirectory)
                .filter(known -> ClusterRecord.BY_AGE.compare(known, record) >= 0)
                .isEmpty();
    }

    /** Like {@link #keep}, for a home that already knows which members have joined. */
    public static void keepIdentity(ClusterDirectory clusterDirectory, ClusterRecord record) {
        if (!isNewer(record, clusterDirectory)) {
            return;
        }
        if (RecordCopies.in(clusterDirectory)
                .filter(known -> known.since().equals(record.since()))
                .isEmpty()) {
            RevisionRecord.write(clusterDirectory, record.revision(), record.since());
        }
        RecordCopies.write(record, clusterDirectory);
    }
}
