package dev.quorate.diagnosis.result;

import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.records.RevisionRecord;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.kernel.finding.Severity;
import dev.quorate.session.health.ClusterState;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A fault that {@code recover}, {@code doctor} or {@code cluster up} has found, and that the endpoints alone do not show: a full disk,
 * or members whose data differs. It is recorded so that {@code status} and the prompt do not call that cluster healthy.
 *
 * <p>A finding holds until a check shows that it is over, or until the members or their data are replaced. Data that differs does
 * not repair itself. All other findings also end when a member starts or stops, and after an hour.
 *
 * @param members what the endpoints said of the members then
 */
public record SeenDiagnosis(Instant checked, ClusterCondition condition, Severity severity, String members) {
    private static final Duration MAX_DURATION = Duration.ofHours(1);

    public static SeenDiagnosis found(ClusterState state, ClusterCondition condition, Severity severity, Instant now) {
        return new SeenDiagnosis(now, condition, severity, members(state, condition));
    }

    /** Records that the members' data differs, in addition to the findings that still hold. */
    public static void addCorruption(ClusterDirectory clusterDirectory, ClusterState state, Instant now) {
        ClusterCondition condition = ClusterCondition.CORRUPT;
        Stream<SeenDiagnosis> others =
                of(clusterDirectory, state, now).stream().filter(seen -> seen.condition != condition);
        replace(
                clusterDirectory,
                Stream.concat(Stream.of(found(state, condition, condition.severity(), now)), others)
                        .toList());
    }

    /** Forgets what was found before {@code start}, except that the members' data differs. */
    public static void endBefore(ClusterDirectory clusterDirectory, ClusterState state, Instant start, Instant now) {
        List<SeenDiagnosis> all = of(clusterDirectory, state, now);
        List<SeenDiagnosis> kept = all.stream()
                .filter(seen -> seen.condition == ClusterCondition.CORRUPT || seen.checked.isAfter(start))
                .toList();
        if (kept.size() < all.size()) {
            replace(clusterDirectory, kept);
        }
    }

    /** Makes {@code findings} the only ones on record. */
    public static void replace(ClusterDirectory clusterDirectory, List<SeenDiagnosis> findings) {
        clusterDirectory
                .state(StateFile.DIAGNOSIS)
                .setLines(findings.stream().map(SeenDiagnosis::line).toList());
    }

    private String line() {
        return "%s %s %s %s".formatted(checked, condition, severity, members);
    }

    /** The findings that still hold. Lines that cannot be read are skipped. */
    public static List<SeenDiagnosis> of(ClusterDirectory clusterDirectory, ClusterState state, Instant now) {
        return clusterDirectory.state(StateFile.DIAGNOSIS).lines().stream()
                .flatMap(line -> parse(line).stream())
                .filter(seen -> seen.holds(state, now) && !seen.isContradicted(clusterDirectory, state))
                .filter(seen -> RevisionRecord.of(clusterDirectory).stream()
                        .noneMatch(data -> data.time().isAfter(seen.checked)))
                .toList();
    }

    private boolean holds(ClusterState state, Instant now) {
        if (condition == ClusterCondition.CORRUPT) {
            // A member that has joined since does not repair the others.
            return ids(members(state, condition)).containsAll(ids(members));
        }
        return members.equals(members(state, condition))
                && !checked.isAfter(now)
                && checked.plus(MAX_DURATION).isAfter(now);
    }

    /** If all listed members serve, the one that was down was only in the cluster file, which has changed since. */
    private boolean isContradicted(ClusterDirectory clusterDirectory, ClusterState state) {
        return (condition == ClusterCondition.DEGRADED || condition == ClusterCondition.DAMAGED_MEMBER)
                && state.allServe()
                && clusterDirectory.file().toFile().lastModified() > checked.toEpochMilli();
    }

    private static List<String> ids(String members) {
        return Stream.of(members.split(","))
                .map(member -> member.replaceFirst(":.*", ""))
                .toList();
    }

    private static Optional<SeenDiagnosis> parse(String line) {
        String[] words = line.strip().split(" ");
        try {
            return words.length == 4
                    ? Optional.of(new SeenDiagnosis(
                            Instant.parse(words[0]),
                            ClusterCondition.valueOf(words[1]),
                            Severity.valueOf(words[2]),
                            words[3]))
                    : Optional.empty();
        } catch (DateTimeException | IllegalArgumentException _) {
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
}
