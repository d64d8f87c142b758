package dev.quorate.change.kubernetes;

import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.step.member.StartMember;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.Deferred;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.NodeSpec;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Renews certificates of members that are kubeadm's static pods, whether or not they serve. etcd and the API server read them
 * for each new connection, so nothing that works is restarted.
 *
 * @param repair present if the cluster may be down
 */
public record KubeadmRenewal(String name, Selection selection, Optional<Repair> repair, ApiServers apiServers)
        implements ClusterOperation {

    /**
     * @param without the members whose hosts need not answer
     * @param startable finds the members that have their data; none if they are too few for a quorum
     */
    public record Repair(List<String> without, Function<OperationContext, List<NodeLayout>> startable) {}

    /** Chooses what to renew. */
    @FunctionalInterface
    public interface Selection {
        List<KubeadmCertificate> of(NodeCertificates node, Instant now);
    }

    public static KubeadmRenewal of(String name, Selection selection) {
        return new KubeadmRenewal(name, selection, Optional.empty(), new ApiServers());
    }

    /** Renews what has expired. */
    public static KubeadmRenewal ofExpired(String name, Repair repair) {
        return new KubeadmRenewal(
                name,
                (node, now) -> node.expiredAt(now).stream()
                        .filter(kind -> kind != KubeadmCertificate.AUTHORITY)
                        .toList(),
                Optional.of(repair),
                new ApiServers());
    }

    @Override
    public boolean isRecovery() {
        return repair.isPresent();
    }

    @Override
    public boolean succeedsWithout(NodeSpec member) {
        return repair.filter(known -> known.without.contains(member.name())).isPresent();
    }

    @Override
    public boolean needs(NodeSpec member, KnownCluster cluster) {
        return false;
    }

    @Override
    public void survey(OperationContext cluster) throws InterruptedException {
        apiServers.survey(cluster);
    }

    @Override
    public List<Stage> plan(OperationContext cluster) {
        List<RenewCertificates> renewals = cluster.current().stream()
                .map(node -> new RenewCertificates(node, selection, cluster))
                .toList();
        CopyLogin login = new CopyLogin(cluster);
        List<NodeLayout> able =
                repair.map(known -> known.startable.apply(cluster)).orElseGet(cluster::current);
        Stage start = Stage.parallel(able, node -> new StartMember(node.node(), cluster.etcd()));
        Stage restart = apiServers.restartIfNeeded(
                able.stream().map(NodeLayout::name).toList(),
                member -> renewals.stream().anyMatch(each -> each.target().equals(member) && each.hasRenewedAll()));
        return List.of(
                Stage.parallel(renewals, step -> step),
                Stage.of(Deferred.until(
                        login,
                        StepState.unknownUntil(RenewCertificates.TITLE, "not all certificates are renewed"),
                        () -> areDone(renewals))),
                start.map(step -> after(step, renewals, login)),
                able.isEmpty() ? Stage.NONE : Stage.of(after(cluster.awaitHealthy(able), renewals, login)),
                restart.map(step -> after(step, renewals, login)));
    }

    private static boolean areDone(List<RenewCertificates> renewals) {
        return renewals.stream().noneMatch(RenewCertificates::isDue);
    }

    /** No client may be made before this machine has its new certificate: it would keep the old one. */
    private static Step after(Step step, List<RenewCertificates> renewals, CopyLogin login) {
        return Deferred.until(
                step,
                StepState.unknownUntil(RenewCertificates.TITLE, "a node or this machine still has an old certificate"),
                () -> areDone(renewals) && login.inspect() instanceof StepState.Done);
    }

    @Override
    public Risk risk(PlanReport preview) {
        return new Risk.Disruption(
                "kubeadm will renew the certificates on the nodes with its own CA. Any API server that"
                        + " does not work afterwards will be restarted");
    }
}
