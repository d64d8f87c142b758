package dev.quorate.feature.observe.status;

import dev.quorate.kernel.output.View;
import java.util.List;

/** The result of {@code status}. */
sealed interface StatusReport permits MembersReport, SilentReport {

    View view();

    /** Why members do not answer or are not ready, one line each. */
    List<String> problems();

    /** Fails if the cluster has no quorum. */
    void requireQuorum();
}
