package dev.quorate.feature.observe.doctor;

import dev.quorate.diagnosis.check.CheckGap;
import dev.quorate.diagnosis.check.CheckOutcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Says in a few lines what {@code doctor} has checked, what it has not checked, and what was muted. */
final class CheckSummary {

    private static final int MAX_IDS = 4;

    private CheckSummary() {}

    static List<String> of(DoctorReport report) {
        List<String> lines = new ArrayList<>();
        if (report.diagnosis().healthy()) {
            lines.add("Checked: " + String.join(", ", checkedTopics(report.outcomes())) + ".");
        }
        lines.addAll(limits(report, _ -> true));
        return lines;
    }

    /** Without the checks that have passed. Those that were skipped limit only the verdict that a cluster is healthy. */
    static List<String> essential(DoctorReport report) {
        return limits(report, gap -> !gap.skipped() || report.diagnosis().healthy());
    }

    private static List<String> limits(DoctorReport report, Predicate<CheckGap> wanted) {
        List<String> lines = notChecked(report, wanted);
        if (!report.hidden().isEmpty()) {
            lines.add(report.hidden().stream()
                    .map(DoctorReport.Entry::id)
                    .distinct()
                    .collect(Collectors.joining(", ", "Muted findings: ", ".")));
        }
        return lines;
    }

    /** A topic counts if none of its checks is unknown, and at least one has run. */
    private static Set<String> checkedTopics(List<CheckOutcome> outcomes) {
        Set<String> topics = new LinkedHashSet<>();
        outcomes.stream().filter(outcome -> !outcome.skipped()).forEach(outcome -> topics.add(outcome.topic()));
        outcomes.stream().filter(CheckOutcome::unknown).forEach(outcome -> topics.remove(outcome.topic()));
        return topics;
    }

    /** One line for each reason. */
    private static List<String> notChecked(DoctorReport report, Predicate<CheckGap> wanted) {
        Map<String, Set<String>> ids = new LinkedHashMap<>();
        Map<String, Set<String>> members = new LinkedHashMap<>();
        for (CheckOutcome outcome : report.outcomes()) {
            List<CheckGap> gaps = outcome.gaps().stream().filter(wanted).toList();
            for (CheckGap gap : report.muted().contains(outcome.id()) ? List.<CheckGap>of() : gaps) {
                ids.computeIfAbsent(gap.reason(), _ -> new LinkedHashSet<>()).add(outcome.id());
                members.computeIfAbsent(gap.reason(), _ -> new LinkedHashSet<>())
                        .add(gap.member());
            }
        }
        List<String> lines = new ArrayList<>();
        ids.forEach((reason, checks) -> {
            String where = String.join(", ", members.getOrDefault(reason, Set.of()));
            lines.add("Not checked%s: %s (%s)."
                    .formatted(
                            where.isEmpty() ? "" : " on " + where,
                            checks.size() > MAX_IDS ? checks.size() + " checks" : String.join(", ", checks),
                            reason));
        });
        return lines;
    }
}
