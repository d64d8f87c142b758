package dev.quorate.adapter.etcd;

import dev.quorate.base.failure.Failure;
import java.util.Optional;

/** The members that recoveries have left behind. They still have the old data, and may form the old cluster again. */
public interface RetiredMembers {
    /** Whether any may come back, so that a client must ask each endpoint who it is before it sends anything else. */
    boolean mayAnswer();

    /** Why the member that has sent {@code header} from {@code endpoint} must not be used; empty if it may. */
    Optional<Failure> refusal(Endpoint endpoint, ResponseHeader header);

    /** Whether a recovery has made the cluster {@code now} in place of the cluster {@code before}. */
    boolean wasReplaced(long before, long now);
}
