package dev.quorate.console.condition;

import dev.quorate.diagnosis.prompt.ClusterHealth;
import dev.quorate.diagnosis.result.Diagnosis;
import java.util.List;

/**
 * What conditions and scripts ask about the cluster in use. Each call queries the cluster.
 *
 * <p>All methods throw a {@link dev.quorate.base.failure.OperatorException} if the cluster refuses the answer, or if no member
 * can give it.
 */
public interface ClusterFacts {

    /** The health of the cluster. If no endpoint answers, it has no members and no quorum. */
    ClusterHealth health() throws InterruptedException;

    /** What {@code status} would find, which may take more requests than {@link #health}. */
    default Diagnosis diagnosis() throws InterruptedException {
        return health().diagnosis();
    }

    /** The newest revision. */
    long revision() throws InterruptedException;

    boolean exists(String key) throws InterruptedException;

    /** The names of the members that have started, sorted. */
    List<String> members() throws InterruptedException;
}
