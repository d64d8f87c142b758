package dev.quorate.change.journal;

import dev.quorate.base.files.AtomicFile;
import dev.quorate.base.time.DurationText;
import dev.quorate.change.home.ClusterHome;
import dev.quorate.kernel.finding.Severity;
import dev.quorate.session.health.ClusterCondition;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.Diagnosis;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A fault that {@code recover}, {@code doctor} or {@code cluster up} has found, and that the endpoints alone do not show: a full disk, or members
 * whose data differs. It is recorded so that {@code status} and the prompt do not call that cluster healthy. It holds until
 * the next such check, until the members or their data are replaced, and at most for an hour.
 *
 * @param members what the endpoints said of the members then
 */
public record SeenDiagnosis(Instant checked, ClusterCondition condition, Severity severity, String members) {

    private static final Duration LONGEST = Duration.ofHours(1);

    /** These concern the user or this machine's records, which every command sees for itself. */
    private static final Set<ClusterCondition> NOT_KEPT =
            Set.of(ClusterCondition.HEALTHY, ClusterCondition.LOCKED_OUT, ClusterCondition.RECOVERING);

    private static Path file(ClusterHome home) {
        return home.directory().resolve("journal").resolve("diagnosis");
    }

    /** Records {@code found} if it is worse than what {@code state} shows, else deletes the record. */
    public static void keep(ClusterHome home, ClusterState state, Diagnosis found, Instant now) {
        boolean hidden = found.severity().compareTo(Diagnosis.of(state, "").severity()) > 0
                && !NOT_KEPT.contains(found.condition());
        try {
            if (hidden) {
                AtomicFile.write(
                        file(home),
                        "%s %s %s %s\n"
                                .formatted(
                                        now, found.condition(), found.severity(), members(state, found.condition())));
            } else {
                Files.deleteIfExists(file(home));
            }
        } catch (IOException _) {
            return; // the operator's command does not depend on the record
        }
    }

    /** Empty if none is recorded, if it is out of date, or if the record cannot be read. */
    static Optional<SeenDiagnosis> of(ClusterHome home, ClusterState state, Instant now) {
        return read(home)
                .filter(seen -> seen.members.equals(members(state, seen.condition)))
                .filter(seen ->
                        !seen.checked.isAfter(now) && seen.checked.plus(LONGEST).isAfter(now))
                .filter(seen -> RevisionRecord.of(home).stream()
                        .noneMatch(data -> data.time().isAfter(seen.checked)));
    }

    private static Optional<SeenDiagnosis> read(ClusterHome home) {
        try {
            String[] words = Files.readString(file(home)).strip().split(" ");
            return words.length == 4
                    ? Optional.of(new SeenDiagnosis(
                            Instant.parse(words[0]),
                            ClusterCondition.valueOf(words[1]),
                            Severity.valueOf(words[2]),
                            words[3]))
                    : Optional.empty();
        } catch (IOException | DateTimeException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Who leads matters only if the leader is the fault. */
    private static String members(ClusterState state, ClusterCondition condition) {
        return state.members().stream()
                .map(member -> member.member().hexId() + ":"
                        + (condition == ClusterCondition.SLOW_DISK
                                ? member.role().name()
                                : member.healthy()))
                .collect(Collectors.joining(","));
    }

    /** {@code found}, unless this is worse. */
    Diagnosis addTo(Diagnosis found, String flags, Instant now) {
        String age =
                "found %s ago, and not checked since".formatted(DurationText.rough(Duration.between(checked, now)));
        return severity.compareTo(found.severity()) > 0
                ? found.refinedTo(condition, List.of(age), List.of(Diagnosis.closerCheck(flags)))
                        .atLeast(severity)
                : found;
    }
}
