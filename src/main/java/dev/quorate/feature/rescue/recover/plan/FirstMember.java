package dev.quorate.feature.rescue.recover.plan;

import dev.quorate.change.operation.OperationContext;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.model.spec.ClusterSpec;
import java.util.Optional;

/** When a recovery may give its data to one member only, which the others then join. See {@link RecoveryRecord#first}. */
final class FirstMember {
    /** Smaller data is copied to all hosts sooner than their members could join one by one. */
    private static final long MAX_SMALL_SIZE = 16 << 20;

    private FirstMember() {}

    /** @param size of the data in bytes */
    static boolean isWorthwhile(ClusterSpec spec, long size) {
        return size > MAX_SMALL_SIZE && MemberOwner.of(spec).allows(OwnerTask.CONFIGURE);
    }

    /** {@code first}, if the other members could join it. */
    static Optional<String> ifJoinable(OperationContext context, Optional<String> first) throws InterruptedException {
        return first.isPresent() && RestoreStages.canJoin(context, first.get()) ? first : Optional.empty();
    }
}
