package dev.quorate.change.operation;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.runner.OperationRunner;
import dev.quorate.change.view.PlanHash;
import dev.quorate.cluster.clients.ClientChange;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.Plan;
import dev.quorate.kernel.plan.PlanDetail;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.PlanSummary;
import dev.quorate.kernel.plan.PlanSummary.Topic;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A change to a cluster. {@link OperationRunner} does the rest: dry run, lock, preview, confirmation, progress. */
public interface ClusterOperation {

    /**
     * The command that runs it: {@code cluster restart}. This name is also used for the plan, for the lock, and in the
     * hint on how to continue.
     */
    String name();

    /** Reads from the hosts what decides which stages the plan has. Called before each {@link #plan}; changes nothing. */
    default void survey(OperationContext cluster) throws InterruptedException {}

    /**
     * Returns the stages, in order. Called for each dry run, with read-only hosts, and again for the real run. It changes
     * nothing, and must always build the same steps for a cluster in the same state.
     */
    List<Stage> plan(OperationContext cluster);

    /**
     * What the operator must confirm. Called only if the dry run found something to do.
     *
     * @throws OperatorException if the dry run shows that the operation must not run
     */
    Risk risk(PlanReport preview);

    /** What a terminal shows in place of the {@link #risk}, with every loss of it. The words of the risk are fixed by the plan's hash; these are not. */
    default PlanSummary summary(KnownCluster cluster, PlanReport preview) {
        Risk risk = risk(preview);
        return risk.equals(Risk.Disruption.AS_SHOWN)
                ? PlanSummary.STEPS
                : PlanSummary.STEPS.with(Topic.EFFECT, risk.consequence());
    }

    /** Whether the command states the result itself, so that a terminal needs no line that says that the plan is done. */
    default boolean hasVerdict() {
        return false;
    }

    /**
     * Whether to show the operator the plan and ask for confirmation. If not, the operation runs at once and only its
     * changes are reported.
     */
    default boolean asks() {
        return true;
    }

    /** Which steps an operation that does not ask shows in its plan and its progress. */
    default PlanDetail detail() {
        return PlanDetail.NORMAL;
    }

    /** Whether the operator has agreed to this operation together with the one before it, so that it needs no hash of its own. */
    default boolean isAgreed() {
        return false;
    }

    /**
     * Whether it rescues a cluster that cannot serve its clients. It then takes the lock for changes from any console that is
     * not running a recovery itself.
     */
    default boolean isRecovery() {
        return false;
    }

    /** Whether it brings back members or the cluster, so that a problem with the shared record on the hosts must not stop it. */
    default boolean isRepair() {
        return isRecovery();
    }

    default RecordUse recordUse() {
        return isRepair() ? RecordUse.REPAIR : RecordUse.CHANGE;
    }

    /** Whether the host of {@code member} still belongs to the cluster afterwards. */
    default boolean keepsHost(NodeSpec member) {
        return true;
    }

    /** How it is on record from its first change until it is complete; empty if an interruption leaves nothing to continue. */
    default Optional<UnfinishedOperation> record(KnownCluster cluster) {
        return Optional.empty();
    }

    /** Its {@link #record}, or one for each member if it is about several. */
    default List<UnfinishedOperation> records(KnownCluster cluster) {
        return record(cluster).stream().toList();
    }

    /** Its row in {@link OperationRules}, which says what it does about unfinished operations. */
    default OperationKind kind() {
        return isRecovery() || access() == MemberAccess.READS ? OperationKind.UNRESTRICTED : OperationKind.PLANNED;
    }

    /** What decides the result although the plan does not show it, without secrets. It is part of the {@link PlanHash}. */
    default String inputs() {
        return "";
    }

    /**
     * What clients will notice, or must follow. The operator is told before the confirmation.
     *
     * @param cluster without access to the hosts
     */
    default List<ClientChange> clientChanges(OperationContext cluster) {
        return List.of();
    }

    /** The versions of etcd that its command may give to members of a running cluster. Not every client works with every version. */
    default List<EtcdVersion> installs(OperationContext cluster) {
        return List.of();
    }

    /** The cluster as it serves clients before the operation, if {@code cluster} already has a member on its new host. */
    default KnownCluster serving(KnownCluster cluster) {
        return cluster;
    }

    /** Whether its plan has a stop of {@code ClientStages}. If not, the confirmation of the plan is that stop. */
    default boolean stopsForClients() {
        return false;
    }

    /** How to undo the change on the members that have it, if they refuse clients; as an imperative. */
    default String wayBackForClients(KnownCluster cluster) {
        return "undo the change in %s, and run 'cluster up %s'"
                .formatted(cluster.document().file(), cluster.name());
    }

    /** Which of the operations of its command it is, if there are several. */
    default Plan.Part part() {
        return Plan.Part.WHOLE;
    }

    /** What the operator is told if there is nothing to do. An operation that does not apply to the cluster refuses instead. */
    default String settled() {
        return Plan.UP_TO_DATE;
    }

    /** How far it reaches into members. */
    default MemberAccess access() {
        return MemberAccess.CONFIGURES;
    }

    /** The members whose hosts the operation connects to. */
    default List<NodeSpec> hosts(ClusterSpec cluster) {
        return cluster.members();
    }

    /**
     * Whether the operation needs the host of {@code member}. If a needed host is unreachable or unsuitable, nothing is
     * changed; any other such host is left out.
     */
    default boolean needs(NodeSpec member, KnownCluster cluster) {
        return true;
    }

    /**
     * Whether the operation is complete without the host of {@code member}, if that does not answer. It is then reported as a
     * warning; otherwise the operation fails after it has done the rest.
     */
    default boolean succeedsWithout(NodeSpec member) {
        return false;
    }

    /**
     * An additional check that a host must pass before it becomes part of the plan.
     *
     * @param unreachable the names of the hosts that did not answer
     */
    default Optional<Step> check(NodeLayout member, Set<String> unreachable) {
        return Optional.empty();
    }

    /** Whether the plan has {@code RevertDataDirectory} for {@code member}, and so works on a pod that was restored separately. */
    default boolean revertsDataDirectory(NodeSpec member) {
        return false;
    }

    /** Whether {@code member} is meant to run afterwards. If so, a failure reports it when it is down. */
    default boolean keepsRunning(NodeSpec member) {
        return true;
    }

    /** How to get {@code member} back after a failure, as an imperative; empty if starting it is enough. */
    default Optional<String> wayBack(KnownCluster cluster, NodeSpec member) {
        return Optional.empty();
    }

    /** Returns {@code failure}, with advice that applies to this operation. */
    default FailureException explained(KnownCluster known, FailureException failure) {
        return failure;
    }

    /** Steps of the plan that are inspected before {@link #begin} and before the hosts are checked. */
    default Stage prerequisites(OperationContext cluster) {
        return Stage.NONE;
    }

    /** Whether the file that it is run with becomes the saved cluster file at its first change, without a step of the plan. */
    default boolean savesFile() {
        return false;
    }

    /** Called when the operator has agreed. The checks follow, so it must not write the cluster file. */
    default void begin(KnownCluster cluster) {}

    /** Called when the plan is complete; {@code report} shows which hosts were left out. */
    default void done(Invocation invocation, KnownCluster cluster, PlanReport report) throws Exception {}
}
