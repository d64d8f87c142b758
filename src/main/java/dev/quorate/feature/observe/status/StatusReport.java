package dev.quorate.feature.observe.status;

import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.kernel.output.View;
import java.util.List;

/** The result of {@code status}. */
sealed interface StatusReport permits MembersReport, SilentReport {

    View view();

    /** The view for the output of {@code line}. */
    default View view(Invocation line) {
        return line.format() == OutputFormat.AUTO && view() instanceof StatusView status
                ? status.forTerminal()
                : view();
    }

    /** Why members do not answer or are not ready, one line each. */
    List<String> problems();

    /** Fails if the cluster has no quorum. */
    void requireQuorum();
}
