package dev.quorate.feature.observe.status;

import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.finding.Severity;
import dev.quorate.kernel.output.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The result of {@code status}. */
sealed interface StatusReport permits MembersReport, UnreachableReport {

    /** {@code status} prints these on standard error, or in its lines about the backups. */
    Set<Cause.Kind> PRINTED_AS_WARNINGS =
            Set.of(Cause.Kind.BLOCKER, Cause.Kind.WARNING, Cause.Kind.REVISION_FELL, Cause.Kind.RECOVERY_OPEN);

    /** @param warnings what its report shows before the next step */
    View view(List<String> warnings);

    default View view() {
        return view(List.of());
    }

    /** Prints it. Unless the {@link #problems} and the {@code warnings} are part of a report, they are notes. */
    default void print(Invocation invocation, List<String> warnings) {
        invocation.print(view(warnings));
        if (!invocation.showsReport()) {
            problems().forEach(invocation::note);
            warnings.forEach(invocation::note);
        }
    }

    default List<Cause> causes() {
        return diagnosis().causes().stream()
                .filter(cause -> !PRINTED_AS_WARNINGS.contains(cause.kind()))
                .toList();
    }

    Diagnosis diagnosis();

    /** The condition, unless the cluster is healthy, and the next step, if there is one. */
    default List<String> diagnosisLines() {
        Diagnosis found = diagnosis();
        List<String> lines = new ArrayList<>();
        if (!found.healthy()) {
            lines.add(found.severity().word() + ": " + found.condition().text());
        }
        causes().forEach(cause -> lines.add("  " + cause.text()));
        if (!found.next().isEmpty()) {
            lines.add("next: " + found.next());
        }
        return lines;
    }

    /** What needs attention although the cluster works: its condition, or else the first of {@code warnings}. */
    default Optional<String> warning(List<String> warnings) {
        Diagnosis found = diagnosis();
        if (!found.healthy()) {
            return Optional.of(found.verdict());
        }
        Stream<String> causes = found.severity() == Severity.NOTE
                ? Stream.empty()
                : Stream.concat(found.causes().stream().map(Cause::text), Stream.of(found.verdict()));
        return Stream.concat(warnings.stream(), causes).findFirst();
    }

    /** Why members do not answer or are not ready, one line each. */
    List<String> problems();

    /** Whether the report itself says why {@link #requireWorking} fails. */
    default boolean showsBlocker() {
        return diagnosis().severity() == Severity.BLOCKER;
    }

    /** Fails if the diagnosis has found an outage or another blocker, or a continuous backup has stopped. */
    void requireWorking();
}
