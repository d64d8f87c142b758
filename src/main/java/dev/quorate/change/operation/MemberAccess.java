package dev.quorate.change.operation;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.cluster.records.EssentialFiles;
import dev.quorate.cluster.state.StateFile;

/** How far an operation reaches into members. Their {@link MemberOwner} decides whether that is allowed. */
public enum MemberAccess {
    /** It neither stops a member nor touches its data. */
    READS,
    /** It may stop and start members, and replace their data. */
    CONTROLS,
    /** It may also change the settings with which they start. */
    CONFIGURES;

    /** @throws OperatorException if the owner of the members does not allow {@code operation}, it would create them, or their settings are not known */
    public static void require(ClusterOperation operation, KnownCluster cluster) {
        if (operation.access() != READS && cluster.clusterDirectory().has(StateFile.JOINED)) {
            new EssentialFiles(cluster.clusterDirectory()).require();
        }
        MemberOwner owner = MemberOwner.of(cluster.spec());
        if (operation.access() != READS) {
            MemberOwner.require(OwnerTask.CONTROL, cluster.spec());
        }
        if (operation.access() == CONFIGURES && !owner.allows(OwnerTask.CONFIGURE)) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "%s is not supported for %s, because its members are %ss"
                            .formatted(operation.name(), cluster.name(), owner.noun()),
                    MemberOwner.procedure(OwnerTask.CONFIGURE, cluster.spec()));
        }
        if (!cluster.clusterDirectory().isAdopted() || cluster.isNew()) {
            MemberOwner.require(OwnerTask.CREATE, cluster.spec());
        }
    }
}
