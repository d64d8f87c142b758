package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.adapter.remote.OnDemandHost;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.Tolerated;
import dev.quorate.cluster.identity.ClusterRecord;
import dev.quorate.cluster.membership.MemberIdentity;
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

    /** Empty unless {@code leaving} is ahead of the majority, or its files cannot be read. */
    Optional<StepState.Blocked> refusal(MemberIdentity leaving, ClusterState state, RunningCluster others)
            throws InterruptedException {
        Optional<MemberState> member = state.members().stream()
                .filter(each -> leaving.is(each.member()))
                .findFirst();
        if (this == DISCARD || state.leaderRevision().isEmpty()) {
            return Optional.empty();
        }
        try (EtcdClient client = others.connect()) {
            if (member.filter(MemberState::healthy).isPresent()) {
                return ofServing(member.get(), state, client).map(lead -> lead.refusal(leaving, others.name()));
            }
            return this == KEEP && leaving.managed().isPresent()
                    ? refusalOfFiles(leaving, member.isPresent(), state, client, others)
                    : Optional.empty();
        }
    }

    /**
     * Whether {@code data} has writes of another cluster, in which the members of {@code state} would be a minority. The revisions of two
     * clusters do not show which one counts, unless a recovery has raised one of them.
     */
    public static boolean outranks(DataDirectory data, ClusterState state) {
        return data.startable()
                && data.clusterId() != state.clusterId()
                && data.revision() > 1
                && state.members().size() < Quorum.majorityOf(data.voters())
                && state.leaderRevision().orElse(0L) - data.revision() <= ClusterRecord.RAISED;
    }

    private record Lead(long own, long majority) {

        StepState.Blocked refusal(MemberIdentity member, String cluster) {
            return new StepState.Blocked(
                    "%s is at revision %d, but the majority is only at revision %d, so it has writes that would be lost"
                            .formatted(member.name(), own, majority),
                    choice(member, cluster));
        }
    }

    private static String choice(MemberIdentity member, String cluster) {
        String name = ShellCommand.quote(member.name());
        return member.managed().isPresent()
                ? "to keep these writes, run 'recover force-new-cluster %2$s --from %1$s'; to discard them, run 'recover member %1$s %2$s --discard-writes'"
                        .formatted(name, cluster)
                : "save its data with 'snapshot save FILE --endpoints URL'; to discard these writes, stop %s and run this command again"
                        .formatted(name);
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

    private static Optional<StepState.Blocked> refusalOfFiles(
            MemberIdentity leaving, boolean listed, ClusterState state, EtcdClient client, RunningCluster others)
            throws InterruptedException {
        String cluster = others.name();
        Optional<DataDirectory> data;
        try {
            data = OnDemandHost.unlessSpared(leaving.managed().orElseThrow()::readData);
        } catch (OperatorException e) {
            return Optional.of(new StepState.Blocked(
                    "%s may have writes that the majority lacks, and its data cannot be read: %s"
                            .formatted(leaving.name(), e.failure().what()),
                    "make the member's files readable on its host; to rebuild it without this check, run 'recover member %s %s --discard-writes'"
                            .formatted(ShellCommand.quote(leaving.name()), cluster)));
        }
        ResponseHeader leader =
                state.leader().flatMap(MemberState::status).orElseThrow().header();
        // A member that was reset and runs alone looks like the majority if the others are down or refuse this user.
        Optional<Lead> ahead = data.filter(found -> found.startable()
                        && found.voters() > (listed ? 1 : state.members().size()))
                .filter(found -> listed == (found.clusterId() == leader.clusterId()))
                .map(found -> new Lead(found.revision(), revisionOfMajority(found, leader, client)))
                .filter(lead -> lead.own() > lead.majority());
        Optional<StepState.Blocked> refusal = ahead.map(lead -> lead.refusal(leaving, cluster))
                .or(() -> data.filter(found -> !listed && outranks(found, state))
                        .map(_ -> ofLargerCluster(leaving, cluster)));
        boolean excluded = refusal.isPresent()
                && !listed
                && others.exclusions().include(leaving.managed().orElseThrow());
        return excluded ? Optional.empty() : refusal;
    }

    private static StepState.Blocked ofLargerCluster(MemberIdentity member, String cluster) {
        return new StepState.Blocked(
                member.name()
                        + " has the data of a larger cluster than the one that responds, so it has writes that would be lost",
                choice(member, cluster));
    }

    /**
     * The revision to compare {@code data} with. The status of the {@code leader} was read before it, so a lower revision is confirmed
     * by a read. It stands if that read is refused, as without a login or during an alarm.
     */
    static long revisionOfMajority(DataDirectory data, ResponseHeader leader, EtcdClient client) {
        try {
            return data.revision() <= leader.revision()
                    ? leader.revision()
                    : client.keys().range(RangeRequest.HEALTH).header().revision();
        } catch (OperatorException e) {
            Tolerated.failure("confirm the revision of the leader", e);
            return leader.revision();
        }
    }
}
