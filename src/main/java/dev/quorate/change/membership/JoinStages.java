package dev.quorate.change.membership;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.MemberList;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationTools;
import dev.quorate.change.step.member.AddMember;
import dev.quorate.change.step.member.JoinedData;
import dev.quorate.change.step.member.PeerHash;
import dev.quorate.change.step.member.PromoteMember;
import dev.quorate.change.step.member.StartMember;
import dev.quorate.cluster.membership.JoiningMember;
import dev.quorate.cluster.membership.MemberIdentity;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.cluster.node.SettingsEdits;
import dev.quorate.kernel.plan.Deferred;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.AllowedPeers;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.TlsMode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The stages by which one member joins a running cluster. Its configuration must list exactly the members that the
 * cluster itself reports, so it is written after the member has been added.
 *
 * @param cluster reached through its existing members
 * @param parked whether an earlier stage moves the data of a former member aside
 */
public record JoinStages(NodeLayout layout, RunningCluster cluster, OperationContext context, boolean parked) {

    public AddMember addMember() {
        List<MemberIdentity> earlier = context.joining().stream()
                .takeWhile(other -> !other.member().equals(layout.member()))
                .<MemberIdentity>map(other -> new JoiningMember(other.node()))
                .toList();
        return new AddMember(new JoiningMember(layout.node()), cluster, parked, earlier);
    }

    public List<Stage> stages() {
        JoiningMember newcomer = new JoiningMember(layout.node());
        return Stage.sequence(
                List.of(Stage.of(addMember())),
                configure(),
                List.of(
                        Stage.of(StartMember.withNewData(layout.node())),
                        Stage.of(new PromoteMember(
                                newcomer,
                                cluster.with(context.tools().polling(OperationTools.TO_CATCH_UP)),
                                new JoinedData(
                                        layout.name(),
                                        context.settings(List.of(layout)).endpoints(),
                                        peerHash())))));
    }

    /** Of an adopted cluster, it is not known whom the peer port accepts. */
    private Optional<PeerHash> peerHash() {
        if (layout.adopted()) {
            return Optional.empty();
        }
        ClusterSpec spec = context.spec();
        if (ClusterAuthority.of(spec).size() == 1
                && spec.tls().clients() == spec.tls().peers()
                && !AllowedPeers.of(layout.node().settings()).restricts()) {
            return Optional.of(PeerHash.FROM_HERE);
        }
        return spec.tls().peers() == TlsMode.MUTUAL ? Optional.of(PeerHash.onHost(layout.node())) : Optional.empty();
    }

    /** See {@link HostInstallation#riskyEdits}. */
    public static List<Stage> edits(OperationContext context) {
        return context.joining().stream()
                .flatMap(layout -> layout.runtime().installation().riskyEdits(layout, context.timestamp()).stream())
                .map(Stage::of)
                .toList();
    }

    private List<Stage> configure() {
        return layout.runtime().settings().join(layout, context.timestamp()).stream()
                .map(join -> Stage.of(join.step().apply(layout).map(step -> deferred(step.title(), join))))
                .toList();
    }

    private Step deferred(String title, SettingsEdits.JoinStep join) {
        List<String> foreseen = join.files().stream().map(Path::toString).toList();
        return new Deferred(
                title,
                layout.host().name(),
                StepState.unknownUntil(AddMember.TITLE, "the member is not in the member list", foreseen),
                () -> known().flatMap(join.step()));
    }

    /**
     * The new member with the membership that the cluster reports; empty until the member has been added. Once the
     * member has data, etcd ignores the {@code initial-cluster} in its configuration.
     */
    private Optional<NodeLayout> known() throws InterruptedException {
        try (EtcdClient client = cluster.connect();
                var data = layout.host()
                        .ask(() -> layout.host().files().stat(layout.node().data()))) {
            JoiningMember newcomer = new JoiningMember(layout.node());
            MemberList list = client.membership().list(false);
            if (newcomer.among(list.members()).isEmpty()) {
                return Optional.empty();
            }
            return Optional.of(layout.joining(
                    newcomer.initialCluster(list.members()), data.get().isPresent()));
        }
    }
}
