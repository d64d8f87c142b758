package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.cluster.identity.ClusterRecord;
import dev.quorate.cluster.node.Node;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.session.EndpointQuery;
import java.time.Duration;
import java.util.List;

/**
 * What a serving member shows of a recovery, for a machine that reaches no record of it. Another cluster ID alone shows nothing: a
 * member that has lost its data and begun again has one too, and then the others must start.
 *
 * @param list as that member gives it
 */
record RecoveredCluster(EndpointStatus status, List<Member> list) {

    /** One for each of {@code endpoints} that answers. */
    static List<RecoveredCluster> at(EtcdClient client, List<Endpoint> endpoints, Duration deadline)
            throws InterruptedException {
        return EndpointQuery.values(
                        endpoints,
                        deadline,
                        endpoint -> new RecoveredCluster(
                                client.maintenance().status(endpoint),
                                client.at(endpoint).membership().list(false).members()))
                .values()
                .stream()
                .toList();
    }

    boolean hasLeader() {
        return status.leader() != 0;
    }

    boolean servesWithout(Node node) {
        return hasLeader() && list.stream().noneMatch(member -> node.isCalled(member.name()));
    }

    /** A restore raises the revision. A recovery in place keeps the IDs, and continues the log in a later term. A removal keeps the other members. */
    boolean hasReplaced(DataDirectory data) {
        ResponseHeader header = status.header();
        if (header.clusterId() != data.clusterId()) {
            return header.revision() - data.revision() > ClusterRecord.RAISED;
        }
        return (status.raftTerm() > data.lastTerm() || hasMajorityOf(data))
                && header.revision() >= data.revision()
                && list.stream().noneMatch(member -> member.id() == data.memberId());
    }

    private boolean hasMajorityOf(DataDirectory data) {
        long kept = data.database().stream()
                .flatMap(database -> database.cluster().members().stream())
                .filter(known -> list.stream().anyMatch(member -> member.id() == known.id()))
                .count();
        return kept > data.voters() / 2;
    }
}
