package dev.quorate.feature.observe.doctor;

import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.feature.observe.doctor.check.CheckOutcome;
import dev.quorate.kernel.finding.Finding;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Everything that one run of {@code doctor} has found.
 *
 * @param outcomes of the diagnosis, then of the checks
 * @param muted the IDs whose findings are not shown and do not affect the exit status
 */
record DoctorReport(Diagnosis diagnosis, List<CheckOutcome> outcomes, Set<String> muted) {

    /** A finding with the ID of the condition or check that it comes from. */
    record Entry(String id, Finding finding) {}

    /** The findings that are not muted, the most severe first. */
    List<Entry> shown() {
        return entries().filter(entry -> !muted.contains(entry.id())).toList();
    }

    List<Entry> hidden() {
        return entries().filter(entry -> muted.contains(entry.id())).toList();
    }

    private Stream<Entry> entries() {
        return outcomes.stream()
                .flatMap(outcome -> outcome.findings().stream().map(finding -> new Entry(outcome.id(), finding)))
                .sorted(Comparator.comparing(entry -> entry.finding().severity(), Comparator.reverseOrder()));
    }

    /** One word for {@code outcome}. A finding takes precedence over a gap, and a gap over success. */
    String result(CheckOutcome outcome) {
        if (muted.contains(outcome.id())) {
            return "muted";
        }
        if (!outcome.findings().isEmpty()) {
            return "found";
        }
        if (outcome.unknown()) {
            return "unknown";
        }
        return outcome.skipped() ? "skipped" : "passed";
    }
}
