package dev.quorate.feature.observe.doctor;

import dev.quorate.feature.observe.doctor.DoctorReport.Entry;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.Location;
import dev.quorate.kernel.finding.Severity;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What {@code doctor} shows unless an output format is specified: one finding for each cause, and during an incident only what may
 * belong to it.
 */
record ShortReport(DoctorReport report) {

    /** These stay the same for weeks, and keep no request from being answered. */
    private static final Set<String> STANDING = Set.of(
            "no-backup",
            "backup-age",
            "continuous-backup",
            "snapshot-schedule",
            "v2-keys",
            "client-no-tls",
            "peer-no-tls",
            "client-as-peer",
            "no-corruption-check",
            "no-revocation-list",
            "known-bug",
            "even-voters",
            "empty-start",
            "container-volume",
            "repair");

    /** The findings that follow from a blocker, by its ID. */
    private static final Map<String, Set<String>> CONSEQUENCES = Map.of(
            "no-space",
                    Set.of("almost-full", "quota", "database-growth", "fragmentation", "failed-requests", "not-ready"),
            "almost-full", Set.of("quota", "database-growth", "fragmentation"));

    /** Findings that differ only in their member are merged. */
    List<Entry> entries() {
        Map<Entry, List<Finding>> same = new LinkedHashMap<>();
        for (Entry entry : report.shown()) {
            if (!isConsequence(entry) && !canWait(entry)) {
                same.computeIfAbsent(new Entry(entry.id(), entry.finding().at(Location.NONE)), _ -> new ArrayList<>())
                        .add(entry.finding());
            }
        }
        List<Entry> entries = new ArrayList<>();
        same.forEach((entry, findings) -> entries.add(new Entry(
                entry.id(),
                entry.finding()
                        .at(new Location.Named(findings.stream()
                                .map(each -> each.location().toString())
                                .filter(name -> !name.isEmpty())
                                .collect(Collectors.joining(", ")))))));
        return entries;
    }

    /** One line about the findings that are left out. */
    Optional<String> omitted() {
        String text = Stream.of(ids("consequences", this::isConsequence), ids("standing warnings", this::canWait))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" and "));
        return text.isEmpty() ? Optional.empty() : Optional.of("Not shown: " + text + ". To see them, add --full.");
    }

    private String ids(String what, Predicate<Entry> wanted) {
        List<String> ids =
                report.shown().stream().filter(wanted).map(Entry::id).distinct().toList();
        return ids.isEmpty() ? "" : what + " (" + String.join(", ", ids) + ")";
    }

    private boolean isConsequence(Entry entry) {
        return blockers().anyMatch(id -> CONSEQUENCES.getOrDefault(id, Set.of()).contains(entry.id()));
    }

    private boolean canWait(Entry entry) {
        boolean incident = report.shown().stream()
                        .map(Entry::id)
                        .anyMatch(report.diagnosis().condition().id()::equals)
                || blockers().anyMatch(id -> !STANDING.contains(id));
        return incident && STANDING.contains(entry.id()) && entry.finding().severity() != Severity.BLOCKER;
    }

    private Stream<String> blockers() {
        return report.shown().stream()
                .filter(entry -> entry.finding().severity() == Severity.BLOCKER)
                .map(Entry::id);
    }
}
