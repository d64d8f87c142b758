package dev.quorate.feature.admin.cluster;

import dev.quorate.change.certificate.RetireCertificates;
import dev.quorate.change.certificate.Revocation;
import dev.quorate.change.membership.LeaveStages;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationKind;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.operation.SnapshotTaker;
import dev.quorate.change.rolling.ReplaceCertificates;
import dev.quorate.change.stages.ClusterStages;
import dev.quorate.change.stages.ObsoleteRules;
import dev.quorate.cluster.clients.AddressChange;
import dev.quorate.cluster.clients.ClientChange;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.output.ProperName;
import dev.quorate.kernel.plan.CheckPreconditions;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.PlanSummary;
import dev.quorate.kernel.plan.PlanSummary.Listed;
import dev.quorate.kernel.plan.PlanSummary.Topic;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.model.pki.IssueMode;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.FirewallSpec;
import dev.quorate.model.spec.MemberSettings.State;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.ClusterText;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Removes a member from its cluster, from its host and from the cluster file, even if its host is lost for good. */
record ShrinkCluster(NodeSpec member, PlanOptions options, SnapshotTaker snapshots) implements ClusterOperation {

    @Override
    public String name() {
        return "cluster shrink";
    }

    /** The member's own host may be lost. The others are changed only if something on them has its address, or they read a revocation list. */
    @Override
    public List<NodeSpec> hosts(ClusterSpec cluster) {
        boolean named = cluster.firewall().kind() != FirewallSpec.Kind.NONE
                || cluster.profile().isPresent()
                || sharesNames(cluster)
                || ClusterAuthority.of(cluster).stream().anyMatch(Revocation::isEnabled);
        return cluster.members().stream()
                .filter(other -> named && !other.equals(member))
                .toList();
    }

    private static boolean sharesNames(ClusterSpec cluster) {
        return !Set.of(IssueMode.PER_MEMBER, IssueMode.COMBINED)
                .contains(cluster.certificates().mode());
    }

    @Override
    public boolean needs(NodeSpec other, KnownCluster cluster) {
        return false;
    }

    @Override
    public boolean succeedsWithout(NodeSpec host) {
        return true;
    }

    @Override
    public List<Stage> plan(OperationContext cluster) {
        List<NodeLayout> others = cluster.currentBut(member.name());
        NodeLayout layout = cluster.layout(member, State.NEW);
        LeaveStages leaving = new LeaveStages(cluster, layout, others, snapshots);
        UnaryOperator<ClusterText> without = text -> text.withoutMember(member.name());
        OperationContext smaller = cluster.with(without);
        OperationContext staying = smaller.only(smaller.current());
        ClusterStages stages = new ClusterStages(staying.withoutBareHosts(), options);
        boolean reissues = sharesNames(cluster.spec())
                && !staying.keepsCertificates()
                && cluster.pki().hasAuthority()
                && cluster.pki().signsHere();
        return Stage.sequence(
                List.of(
                        staying.checkAuthority().onlyIf(reissues),
                        CheckPreconditions.of(member.name(), List.of(leaving.removeMember()))),
                leaving.leavingTheHost(record(cluster.cluster()).orElseThrow()),
                reissues
                        ? Stage.sequence(
                                List.of(stages.issueCertificates()),
                                ReplaceCertificates.inTurn(staying, stages.distributeCertificates()),
                                List.of(stages.recordInstallations()))
                        : List.of(),
                List.of(
                        RetireCertificates.of(staying, layout, options.passphrases()),
                        ObsoleteRules.afterLeaving(member, staying),
                        stages.writeProfiles(),
                        cluster.updateFile(without)));
    }

    @Override
    public List<ClientChange> clientChanges(OperationContext cluster) {
        return AddressChange.without(cluster.cluster(), member).stream().toList();
    }

    @Override
    public PlanSummary summary(KnownCluster known, PlanReport preview) {
        int members = known.spec().members().size();
        return PlanSummary.of("remove %s permanently".formatted(ProperName.of(member.name())), Listed.SETUP)
                .with(
                        Topic.CHANGES,
                        "members: %d -> %d; etcd is removed from %s, and its data is moved aside"
                                .formatted(members, members - 1, member.address()));
    }

    @Override
    public Risk risk(PlanReport preview) {
        return new Risk.Loss(
                member.name() + " will be permanently removed from the cluster, and its data will be moved aside",
                member.name());
    }

    @Override
    public void begin(KnownCluster cluster) {
        if (sharesNames(cluster.spec()) && cluster.spec().members().size() > 1) {
            cluster.with(text -> text.withoutMember(member.name())).unlockAuthority(options.passphrases());
        }
    }

    @Override
    public Optional<UnfinishedOperation> record(KnownCluster cluster) {
        return Optional.of(
                UnfinishedOperation.of(UnfinishedOperation.Kind.SHRINK, name() + " " + member.name(), cluster.name())
                        .about(member.name()));
    }

    /** A host that is lost for good can keep another operation from finishing. */
    @Override
    public OperationKind kind() {
        return OperationKind.UNRESTRICTED;
    }

    @Override
    public boolean keepsHost(NodeSpec other) {
        return !other.name().equals(member.name());
    }
}
