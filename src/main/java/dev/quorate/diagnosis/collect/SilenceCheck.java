package dev.quorate.diagnosis.collect;

import dev.quorate.adapter.remote.TransferRetry;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.reading.ReadScope;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.hosts.HostReply;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.MemberCondition;
import java.util.List;
import java.util.Set;

/**
 * Asks the hosts again before their silence counts as a lost quorum, because this machine's link may have failed instead. If a silent
 * host now answers, the link is back. If another one has become silent too, it is still down.
 *
 * @param question the one that a host must answer to count as reached
 */
record SilenceCheck<T>(ClusterHosts hosts, ParallelWork.Work<NodeLayout, T> question) {

    /** Whether other hosts answer now than when {@code evidence} was collected, and that matters. */
    boolean contradicts(KnownCluster cluster, ClusterEvidence evidence) throws InterruptedException {
        if (evidence.quorum()
                || evidence.names(MemberCondition.HOST_SILENT).isEmpty()
                || !MemberRuntime.of(cluster.spec()).site().hasSshHosts()) {
            return false;
        }
        Set<String> answered = Set.copyOf(evidence.names(member -> member.host().isPresent()));
        try (var _ = ReadScope.afresh(SilenceCheck.class)) {
            List<HostReply<T>> replies = HostReply.fromAll(hosts, cluster, this::ask);
            return replies.stream().anyMatch(reply -> reply.value().isPresent() != answered.contains(reply.member()));
        }
    }

    /** A connection from before the link failed stays silent until its keep-alive ends it. Only a new one shows more. */
    private T ask(NodeLayout layout) throws InterruptedException {
        try {
            return question.on(layout);
        } catch (OperatorException e) {
            if (!TransferRetry.isLostConnection(e)) {
                throw e;
            }
            return question.on(layout);
        }
    }
}
