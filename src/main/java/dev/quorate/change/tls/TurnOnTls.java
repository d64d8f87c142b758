package dev.quorate.change.tls;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.MemberAccess;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationKind;
import dev.quorate.change.up.ClusterUp;
import dev.quorate.cluster.clients.ClientChange;
import dev.quorate.cluster.clients.LimitChange;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.cluster.records.UnfinishedOperations;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.model.spec.TlsSwitch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * {@code cluster up} for a cluster whose file turns TLS on. Unlike other runs of that command, it needs every host: a member that is
 * left out would be cut off from the others.
 *
 * @param up the operation that it takes the place of
 */
public record TurnOnTls(ClusterUp up, Reconnection reconnection) implements ClusterOperation {

    /** Makes the session and the saved context connect to a cluster in the way that it is now described. */
    @FunctionalInterface
    public interface Reconnection {

        /** For a plan that is only shown. */
        Reconnection NONE = _ -> List.of();

        /** Returns notes for the operator. */
        List<String> to(KnownCluster cluster);
    }

    /** The operation that makes {@code cluster} match its file: the switch to TLS if one is due, else {@code up}. */
    public static ClusterOperation orElse(ClusterUp up, KnownCluster cluster, Reconnection reconnection) {
        if (cluster.applied().tlsSwitch().isPresent()) {
            return new TurnOnTls(up, reconnection); // what is possible depends on the phase that the hosts show
        }
        Optional<TlsSwitch> change = cluster.tlsSwitch();
        change.ifPresent(wanted -> new TlsRequirements(cluster, wanted).require());
        return change.isPresent() ? new TurnOnTls(up, reconnection) : up;
    }

    /**
     * The cluster to run {@link #orElse} on. A switch that its file asks for begins with plain members. The applied settings cannot imply that
     * phase, because a recovery applies the same edit without a switch.
     */
    public static KnownCluster start(KnownCluster cluster) {
        return cluster.isSwitchingToTls()
                ? cluster
                : cluster.tlsSwitch().map(cluster::during).orElse(cluster);
    }

    /** Whether the operator has taken the change out of the cluster file again before the switch was complete. */
    private static boolean goesBack(KnownCluster cluster, TlsSwitch change) {
        return change.canReturnTo(TlsSwitch.Modes.of(cluster.switched().spec()));
    }

    @Override
    public String name() {
        return up.name();
    }

    @Override
    public MemberAccess access() {
        return up.access();
    }

    @Override
    public void survey(OperationContext cluster) throws InterruptedException {
        if (cluster.cluster().applied().tlsSwitch().isPresent()) {
            TlsProgress.read(cluster).requireTogether(cluster.name());
        }
    }

    @Override
    public List<Stage> plan(OperationContext cluster) {
        TlsSwitch change = cluster.cluster().tlsSwitch().orElseThrow();
        TlsStages stages = new TlsStages(cluster, change, up.options(), reconnection);
        if (goesBack(cluster.cluster(), change)) {
            return stages.back();
        }
        new TlsRequirements(cluster.cluster(), change).require();
        return stages.forward();
    }

    @Override
    public List<EtcdVersion> installs(OperationContext cluster) {
        return List.of(cluster.spec().etcd().version());
    }

    @Override
    public List<ClientChange> clientChanges(OperationContext cluster) {
        TlsSwitch change = cluster.cluster().tlsSwitch().orElseThrow();
        List<ClientChange> changes =
                new ArrayList<>(LimitChange.of(cluster.all()).stream().toList());
        if (change.ofClients() && !goesBack(cluster.cluster(), change)) {
            changes.addFirst(TlsStages.forClients(cluster));
        }
        return changes;
    }

    @Override
    public Optional<UnfinishedOperation> record(KnownCluster cluster) {
        return Optional.of(UnfinishedOperations.tlsSwitch(cluster.name()));
    }

    @Override
    public OperationKind kind() {
        return up.kind() == OperationKind.UP ? OperationKind.TLS_SWITCH : up.kind();
    }

    @Override
    public boolean stopsForClients() {
        return true;
    }

    @Override
    public String wayBackForClients(KnownCluster cluster) {
        TlsSwitch change = cluster.tlsSwitch().orElseThrow();
        return goesBack(cluster, change) || !change.ofClients()
                ? up.wayBackForClients(cluster)
                : "set configuration.tls.clients to none in %s, and run 'cluster up %s'"
                        .formatted(cluster.document().file(), cluster.name());
    }

    @Override
    public Optional<Step> check(NodeLayout member, Set<String> unreachable) {
        return up.check(member, unreachable);
    }

    @Override
    public Risk risk(PlanReport preview) {
        return up.risk(preview);
    }

    @Override
    public boolean savesFile() {
        return up.savesFile();
    }

    @Override
    public void begin(KnownCluster cluster) {
        up.begin(cluster);
    }

    @Override
    public void done(Invocation invocation, KnownCluster cluster, PlanReport report) throws Exception {
        up.done(invocation, cluster.switched(), report);
    }
}
