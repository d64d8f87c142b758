package dev.quorate.change.recovery;

import dev.quorate.base.failure.FailureException;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.stages.ClusterStages;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** An operation that gives the members of a {@link Recovery} other data. */
interface RecoveryOperation extends ClusterOperation {

    Recovery recovery();

    /** The bytes of data that each host needs room for; 0 if that is not known in advance. */
    default long size() {
        return 0;
    }

    @Override
    default boolean isRecovery() {
        return true;
    }

    @Override
    default List<NodeSpec> hosts(ClusterSpec spec) {
        return recovery().members(spec);
    }

    @Override
    default Optional<Step> check(NodeLayout member, Set<String> unreachable) {
        return Optional.of(recovery().check(member, unreachable, size()));
    }

    @Override
    default FailureException explained(KnownCluster cluster, FailureException failure) {
        return FailureAdvice.of(cluster).explained(failure);
    }

    @Override
    default Stage prerequisites(OperationContext cluster) {
        return ClusterStages.needingAuthority(cluster, recovery().options(), ClusterStages::provideCertificates);
    }

    @Override
    default boolean hasVerdict() {
        return true;
    }

    @Override
    default boolean savesFile() {
        return true;
    }

    @Override
    default void begin(KnownCluster cluster) {
        recovery().begin();
    }

    @Override
    default Optional<String> wayBack(KnownCluster cluster, NodeSpec member) {
        return Optional.of(FailureAdvice.of(cluster).forStoppedMember());
    }
}
