package dev.quorate.feature.observe.status;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.backup.BackupProgress;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.kernel.output.View;
import dev.quorate.session.health.ClusterCondition;
import dev.quorate.session.health.Diagnosis;
import java.util.ArrayList;
import java.util.List;

/** The result of {@code status}. */
sealed interface StatusReport permits MembersReport, SilentReport {

    View view();

    Diagnosis diagnosis();

    /** The condition, unless the cluster is healthy, and the next step, if there is one. */
    default List<String> diagnosisLines() {
        Diagnosis found = diagnosis();
        List<String> lines = new ArrayList<>();
        if (!found.healthy()) {
            lines.add(found.severity().word() + ": " + found.condition().text());
        }
        found.reasons().stream()
                .filter(reason -> !reason.startsWith("warning: "))
                .forEach(reason -> lines.add("  " + reason));
        if (!found.next().isEmpty()) {
            lines.add("next: " + found.next());
        }
        return lines;
    }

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

    /** Fails if the cluster has no quorum, lacks writes that it had, or a continuous backup has stopped. */
    default void requireWorking() {
        requireQuorum();
        if (this instanceof MembersReport found) {
            if (found.diagnosis().condition() == ClusterCondition.OLDER_DATA) {
                throw OperatorException.of(
                        ExitCode.ERROR,
                        "the cluster lacks writes that it had",
                        "run " + found.diagnosis().next());
            }
            found.backups().continuous().forEach(BackupProgress::requireWorking);
        }
    }
}
