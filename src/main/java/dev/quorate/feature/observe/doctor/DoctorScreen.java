package dev.quorate.feature.observe.doctor;

import dev.quorate.diagnosis.check.CheckOutcome;
import dev.quorate.diagnosis.rules.Assessment;
import dev.quorate.feature.observe.doctor.DoctorReport.Entry;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.FindingsReport;
import dev.quorate.kernel.finding.FindingsView;
import dev.quorate.kernel.finding.Severity;
import dev.quorate.kernel.output.Emphasis;
import dev.quorate.kernel.output.Report;
import java.util.List;

/** What {@code doctor} shows a person. */
record DoctorScreen(String cluster, Assessment assessment, DoctorReport report) {

    FindingsReport view(boolean full) {
        var shorter = new ShortReport(report);
        FindingsView findings = DoctorView.view(withOneRepair(full ? report.shown() : shorter.entries()));
        Report ending = Report.of(assessment.isEmpty() ? "Note: " + Assessment.EMPTY + "." : "")
                .summary(brief -> {
                    CheckSummary.essential(report).forEach(brief::fact);
                    shorter.omitted().ifPresent(brief::fact);
                })
                .details(more -> CheckSummary.of(report).forEach(more::fact));
        return new FindingsReport(verdict(findings), emphasis(findings), findings, ending);
    }

    private Emphasis emphasis(FindingsView findings) {
        Emphasis diagnosed = report.diagnosis().emphasis();
        return diagnosed == Emphasis.BAD || findings.emphasis() == Emphasis.GOOD ? diagnosed : findings.emphasis();
    }

    private String verdict(FindingsView findings) {
        boolean blocked = findings.findings().stream().anyMatch(each -> each.severity() == Severity.BLOCKER);
        if (blocked || !report.diagnosis().healthy()) {
            return findings.findings().isEmpty()
                    ? report.diagnosis().headline(cluster) + "."
                    : "%s needs attention: %s.".formatted(cluster, findings.summary());
        }
        boolean gaps = report.outcomes().stream().anyMatch(CheckOutcome::unknown);
        return "%s is healthy%s%s %s."
                .formatted(
                        cluster,
                        gaps ? " as far as it could be checked" : "",
                        findings.findings().isEmpty() ? ":" : ", with",
                        findings.summary());
    }

    /** The members of the main condition share its repair, instead of referring to another diagnosis. */
    private List<Entry> withOneRepair(List<Entry> entries) {
        String diagnose = new ConditionRows(assessment).recover();
        List<Entry> main = entries.stream()
                .filter(entry -> entry.id().equals(assessment.condition().id()))
                .toList();
        return entries.stream()
                .map(entry -> main.contains(entry) && entry.finding().remedy().equals(diagnose)
                        ? withRemedy(entry, main.getFirst().finding().remedy())
                        : entry)
                .toList();
    }

    private static Entry withRemedy(Entry entry, String remedy) {
        Finding finding = entry.finding();
        return new Entry(entry.id(), new Finding(finding.severity(), finding.location(), finding.message(), remedy));
    }
}
