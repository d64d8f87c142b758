package dev.quorate.change.records;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.cluster.identity.ClusterRecord;
import dev.quorate.cluster.identity.ExcludedMember;
import dev.quorate.cluster.membership.JoiningMember;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.format.datadir.StoredIdentity;
import dev.quorate.session.EndpointQuery;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Reads what a cluster is now.
 *
 * @param members that it should have
 * @param hosts those of them whose hosts can be asked
 * @param leftOut by the recovery that has made it
 */
record PresentCluster(
        OperationContext cluster, List<NodeLayout> members, List<Node> hosts, List<ExcludedMember> leftOut) {
    /**
     * From the data of a member if none answers: restored data can have users whose passwords are not known here.
     *
     * @throws OperatorException if the members belong to several clusters: recording one would retire the other
     */
    Optional<ClusterRecord> read() throws InterruptedException {
        List<ServiceStatus.State> states = Node.states(hosts);
        Set<String> running = IntStream.range(0, hosts.size())
                .filter(index -> states.get(index) == ServiceStatus.State.RUNNING)
                .mapToObj(index -> hosts.get(index).name())
                .collect(Collectors.toSet());
        if (running.isEmpty()) {
            return cluster.cluster().isNew() ? Optional.empty() : onDisk();
        }
        try (EtcdClient client = cluster.etcd(members.stream()
                        .filter(layout -> running.contains(layout.name()))
                        .toList())
                .connect()) {
            List<MemberAnswer> answers = EndpointQuery.ask(
                            client.endpoints(),
                            RunningCluster.PROBE_TIMEOUT,
                            endpoint -> MemberAnswer.of(client, endpoint))
                    .stream()
                    .flatMap(reply -> reply.value().stream())
                    .toList();
            if (answers.stream()
                            .map(answer -> answer.header().clusterId())
                            .distinct()
                            .count()
                    > 1) {
                throw OperatorException.of(
                        ExitCode.ERROR,
                        "the members belong to different clusters",
                        Hint.diagnose("run recover " + cluster.name()));
            }
            Optional<MemberAnswer> newest = answers.stream().max(Comparator.comparingLong(MemberAnswer::index));
            return newest.isEmpty()
                    ? onDisk()
                    : newest.flatMap(answer ->
                            record(answer.header().clusterId(), answer.header().revision(), answer.members()));
        }
    }

    /** @param index of the last entry that the member has applied */
    private record MemberAnswer(ResponseHeader header, long index, List<Member> members) {
        static MemberAnswer of(EtcdClient client, Endpoint endpoint) {
            EndpointStatus status = client.maintenance().status(endpoint);
            return new MemberAnswer(
                    status.header(),
                    status.raftAppliedIndex(),
                    client.at(endpoint).membership().list(false).members());
        }
    }

    private Optional<ClusterRecord> onDisk() throws InterruptedException {
        for (Node node : hosts) {
            Optional<StoredIdentity> data = node.readIdentity()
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
            member.ifPresent(found -> names.put(found.id(), layout.name()));
        }
        Instant now = cluster.tools().clock().instant().truncatedTo(ChronoUnit.SECONDS);
        return Optional.of(
                new ClusterRecord(clusterId, cluster.spec().token(), now, now, revision, names, List.of(), leftOut));
    }
}
