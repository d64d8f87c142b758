package dev.quorate.feature.observe.status;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.finding.Severity;
import dev.quorate.kernel.output.Emphasis;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.QuotaUse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What {@code status --all} shows of one cluster.
 *
 * @param health {@code ok}, {@code unknown}, {@code warning}, {@code failing} or the ID of a condition
 * @param severity a blocker if {@code status} would fail on this cluster
 * @param problem empty if there is none
 * @param state empty if no member has answered
 * @param certificateDays until the first certificate expires, of those that the members serve and that of this client
 */
record ClusterRow(
        String name,
        String health,
        Severity severity,
        String problem,
        Optional<ClusterState> state,
        Optional<QuotaUse> space,
        Optional<Long> certificateDays,
        Optional<Duration> backupAge) {

    /** @param ownDays of the client certificate; many are not shown, because those of the members may expire sooner */
    static ClusterRow unknown(String name, String why, Optional<Long> ownDays, Optional<Duration> backupAge) {
        return new ClusterRow(
                name,
                "unknown",
                Severity.BLOCKER,
                why,
                Optional.empty(),
                Optional.empty(),
                ownDays.filter(days -> days <= MemberRow.MANY_DAYS),
                backupAge);
    }

    static ClusterRow of(String name, MembersReport found, List<String> warnings, Optional<Long> ownDays) {
        Optional<String> failure = failure(found);
        Optional<String> problem = failure.or(() -> found.warning(warnings));
        Severity severity = failure.isPresent()
                ? Severity.BLOCKER
                : problem.map(_ -> Severity.WARNING).orElse(Severity.NOTE);
        return new ClusterRow(
                name,
                found.diagnosis().healthy()
                        ? word(severity)
                        : found.diagnosis().condition().id(),
                severity,
                problem.orElse(""),
                Optional.of(found.state()),
                QuotaUse.fullest(found.state(), found.readings().quotas()),
                Stream.concat(ownDays.stream(), found.rows().stream().flatMap(row -> row.certificateDays().stream()))
                        .min(Long::compare),
                found.backups().age());
    }

    /** Never "healthy", because the members' data was not compared. */
    private static String word(Severity severity) {
        return switch (severity) {
            case NOTE -> "ok";
            case WARNING -> "warning";
            case BLOCKER -> "failing";
        };
    }

    private static Optional<String> failure(MembersReport found) {
        try {
            found.requireWorking();
            return Optional.empty();
        } catch (OperatorException e) {
            return Optional.of(e.failure().what());
        }
    }

    Emphasis emphasis() {
        return severity == Severity.NOTE ? Emphasis.GOOD : severity.emphasis();
    }

    /** As at the prompt: without a leader no member is healthy, but 0 would suggest that none is left. */
    Optional<Long> membersUp() {
        return members()
                .map(_ -> state.orElseThrow())
                .map(found -> found.members().stream()
                        .filter(member -> found.quorum()
                                ? member.healthy()
                                : member.status().isPresent())
                        .count());
    }

    /** Empty behind a gRPC proxy too, which hides the members. */
    Optional<Long> members() {
        return state.filter(found -> !found.behindProxy())
                .map(found -> (long) found.members().size());
    }

    List<String> versions() {
        return state.stream()
                .flatMap(found -> found.versions().keySet().stream())
                .map(Object::toString)
                .toList();
    }
}
