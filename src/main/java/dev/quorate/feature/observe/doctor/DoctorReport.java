package dev.quorate.feature.observe.doctor;

import dev.quorate.cluster.node.UsableHints;
import dev.quorate.diagnosis.check.CheckOutcome;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.diagnosis.rules.Assessment;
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

    /** @param measured what {@code --measure-disk} has found */
    static DoctorReport of(Assessment assessment, List<CheckOutcome> measured, UsableHints hints, Set<String> muted) {
        return new DoctorReport(
                assessment.diagnosis(),
                Stream.concat(new ConditionRows(assessment).outcomes().stream(), measured.stream())
                        .map(each -> each.with(hints))
                        .toList(),
                muted);
    }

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
