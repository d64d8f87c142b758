package dev.quorate.change.operation;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.model.spec.ContainerOwnerJob;

/** What an operation does with members that are containers. */
public enum ContainerSupport {
    /** It would change what the owner of the containers defines, or has not been made for them. */
    NONE,
    /** It neither stops a container nor touches its data. */
    READS,
    /** It may stop and start containers, and replace their data. */
    CONTROLS;

    /** @throws OperatorException if the members of {@code cluster} are containers, and {@code operation} cannot work on them */
    public static void require(ClusterOperation operation, KnownCluster cluster) {
        if (!cluster.spec().service().hasContainers()) {
            return;
        }
        if (operation.containerSupport() == NONE) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "%s is not supported for %s, because its members are containers"
                            .formatted(operation.name(), cluster.spec().name()),
                    ContainerOwnerJob.OTHER.way(cluster.spec()));
        }
        if (!cluster.home().isAdopted() || cluster.isNew()) {
            ContainerOwnerJob.CREATE.refuseFor(cluster.spec());
        }
    }
}
