package dev.quorate.feature.observe.doctor;

import dev.quorate.cluster.node.UsableHints;
import dev.quorate.diagnosis.check.ExaminedCluster;
import dev.quorate.diagnosis.rules.Assessment;
import dev.quorate.kernel.finding.Severity;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The findings that {@code doctor} shows, and its exit status. */
public final class DoctorOutput {

    private DoctorOutput() {}

    /** @param routine false for evidence that lacks the backups and some metrics, because {@code recover} has collected it */
    public static String of(Assessment assessment, boolean routine) {
        DoctorReport report = DoctorReport.of(
                assessment,
                List.of(),
                UsableHints.ALL,
                routine ? Set.of("known-bug") : Set.of("known-bug", "no-backup", "metrics-unreadable"));
        boolean blocked =
                report.shown().stream().anyMatch(entry -> entry.finding().severity() == Severity.BLOCKER);
        return new ShortReport(report)
                        .entries().stream()
                                .map(entry -> "%s [%s] %s\n"
                                        .formatted(entry.finding().severity().word(), entry.id(), entry.finding()))
                                .collect(Collectors.joining())
                + "exit " + (new ExaminedCluster(assessment.evidence()).answers() ? (blocked ? 1 : 0) : 2);
    }
}
