package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.membership.MemberIdentity;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.RevisionGap;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** What a replacement does about writes that only the leaving member has. If the others have lost their data, it is the only copy. */
public enum OwnWrites {
    /** The member is asked for its revision. Its host is lost or unknown. */
    KEEP_IF_RESPONDING,
    /** If the member does not respond, its files are read. */
    KEEP,
    /** The operator has decided to give them up. */
    DISCARD;

    /** The flag of {@code recover member} for {@link #DISCARD}. */
    public static final String FLAG = "discard-writes";

    /** Empty unless {@code leaving} is known to be ahead of the majority. */
    Optional<StepState.Blocked> refusal(MemberIdentity leaving, ClusterState state, RunningCluster others)
            throws InterruptedException {
        Optional<MemberState> member = state.members().stream()
                .filter(each -> leaving.is(each.member()))
                .findFirst();
        if (this == DISCARD || member.isEmpty() || state.leaderRevision().isEmpty()) {
            return Optional.empty();
        }
        try (EtcdClient client = others.connect()) {
            Optional<Lead> lead = member.get().healthy()
                    ? ofServing(member.get(), state, client)
                    : ofFiles(leaving.managed().filter(_ -> this == KEEP), client);
            return lead.map(found -> found.refusal(leaving, others.name()));
        }
    }

    private record Lead(long own, long majority) {

        StepState.Blocked refusal(MemberIdentity member, String cluster) {
            String name = ShellCommand.quote(member.name());
            String remedy = member.managed().isPresent()
                    ? "to keep these writes, run 'recover force-new-cluster %2$s --from %1$s'; to discard them, run 'recover member %1$s %2$s --discard-writes'"
                            .formatted(name, cluster)
                    : "save its data with 'snapshot save FILE --endpoints URL'; to discard these writes, stop %s and run this command again"
                            .formatted(name);
            return new StepState.Blocked(
                    "%s is at revision %d, but the majority is only at revision %d, so it has writes that would be lost"
                            .formatted(member.name(), own, majority),
                    remedy);
        }
    }

    /** Members with different leaders are separate clusters, whose revisions say nothing about each other. */
    private static Optional<Lead> ofServing(MemberState member, ClusterState state, EtcdClient client)
            throws InterruptedException {
        Map<Endpoint, EndpointStatus> voters = new LinkedHashMap<>();
        state.members().stream()
                .filter(each -> each.votes() && each.healthy())
                .forEach(each ->
                        voters.put(each.endpoint().orElseThrow(), each.status().orElseThrow()));
        if (voters.values().stream().map(EndpointStatus::leader).distinct().count() != 1) {
            return Optional.empty();
        }
        RevisionGap gap = RevisionGap.of(client, voters, _ -> {});
        if (!gap.affectsHalf() || gap.behind().containsKey(member.endpoint().orElseThrow())) {
            return Optional.empty();
        }
        long own = member.status().orElseThrow().header().revision();
        return Optional.of(new Lead(own, Collections.max(gap.behind().values())))
                .filter(lead -> lead.own() > lead.majority());
    }

    /** The files are read first, because the member may still be applying writes. Unreadable data must not prevent a repair. */
    private static Optional<Lead> ofFiles(Optional<Node> node, EtcdClient client) throws InterruptedException {
        try {
            Optional<DataDirectory> data = node.isPresent() ? node.get().readData() : Optional.empty();
            if (data.filter(found -> found.startable() && found.voters() > 1).isEmpty()) {
                return Optional.empty();
            }
            ResponseHeader now = client.keys().range(RangeRequest.HEALTH).header();
            return data.filter(found -> found.clusterId() == now.clusterId() && found.revision() > now.revision())
                    .map(found -> new Lead(found.revision(), now.revision()));
        } catch (OperatorException _) {
            return Optional.empty();
        }
    }
}
