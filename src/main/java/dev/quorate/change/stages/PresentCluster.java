package dev.quorate.change.stages;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.MemberList;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.identity.ClusterRecord;
import dev.quorate.change.identity.LeftOutMember;
import dev.quorate.change.node.JoiningMember;
import dev.quorate.change.node.Node;
import dev.quorate.change.node.NodeLayout;
import dev.quorate.change.node.RunningCluster;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.session.NewestRevision;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads what a cluster is now.
 *
 * @param members that it should have
 * @param hosts those of them whose hosts can be asked
 * @param leftOut by the recovery that has made it
 */
record PresentCluster(
        OperationContext cluster, List<NodeLayout> members, List<Node> hosts, List<LeftOutMember> leftOut) {
    /** From the data of a member if none answers: restored data can have users whose passwords are not known here. */
    Optional<ClusterRecord> read() throws InterruptedException {
        if (!Node.states(hosts).contains(ServiceStatus.State.RUNNING)) {
            return cluster.cluster().isNew() ? Optional.empty() : onDisk();
        }
        try (EtcdClient client = cluster.etcd(members).connect()) {
            MemberList list = client.membership().list(false);
            long revision =
                    NewestRevision.of(client, RunningCluster.LONGEST_LOOK).orElse(0L);
            return record(list.header().clusterId(), revision, list.members());
        } catch (OperatorException e) {
            if (e.failure().exitCode() == ExitCode.INTERRUPTED) {
                throw e;
            }
            return onDisk();
        }
    }

    private Optional<ClusterRecord> onDisk() throws InterruptedException {
        for (Node node : hosts) {
            Optional<DataDirectory> data = node.readData()
                    .filter(found -> found.clusterId() != 0 && found.database().isPresent());
            if (data.isPresent()) {
                return data.flatMap(found -> record(
                        found.clusterId(),
                        found.revision(),
                        found.database().orElseThrow().cluster().members()));
            }
        }
        return Optional.empty();
    }

    /** Empty while a member is still to be added. One that has just started may be listed without its name. */
    private Optional<ClusterRecord> record(long clusterId, long revision, List<Member> listed) {
        Map<Long, String> names = new LinkedHashMap<>();
        listed.stream().filter(Member::started).forEach(member -> names.put(member.id(), member.name()));
        for (NodeLayout layout : members) {
            Optional<Member> member = new JoiningMember(layout.node()).among(listed);
            if (member.isEmpty() && layout.joins()) {
                return Optional.empty();
            }
            member.ifPresent(found -> names.put(found.id(), layout.member().name()));
        }
        Instant now = cluster.tools().clock().instant().truncatedTo(ChronoUnit.SECONDS);
        return Optional.of(
                new ClusterRecord(clusterId, cluster.spec().token(), now, now, revision, names, List.of(), leftOut));
    }
}
