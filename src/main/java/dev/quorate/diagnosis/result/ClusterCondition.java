package dev.quorate.diagnosis.result;

import dev.quorate.base.files.BundledFile;
import dev.quorate.diagnosis.result.Observation.Subject;
import dev.quorate.kernel.finding.Severity;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** What is wrong with a cluster as a whole. Everything that depends on the condition is a column of {@code conditions.txt}. */
public enum ClusterCondition {
    HEALTHY,
    DEGRADED,
    DAMAGED_MEMBER,
    PARTLY_HIDDEN,
    MEMBER_TLS_FAILED,
    SERVES_ON_FULL_DISK,
    WRITES_HANG,
    WRITES_SLOW,
    NO_SPACE,
    DISK_FULL,
    CORRUPT,
    LOCKED_OUT,
    CERTIFICATES_EXPIRED,
    CERTIFICATES_REJECTED,
    NETWORK_SPLIT,
    MIXED_VERSIONS,
    SLOW_DISK,
    OVERLOADED,
    MISCONFIGURED,
    CANNOT_START,
    MOVED,
    LEADERLESS,
    STOPPED,
    ROLLED_BACK,
    NO_QUORUM,
    NO_LOGIN,
    QUORUM_LOST,
    ALL_DAMAGED,
    DATA_LOST,
    OLDER_DATA,
    REPLACED_DATA,
    DISK_MISSING,
    SPLIT,
    RECOVERING,
    NOT_CREATED,
    NEVER_FORMED,
    NOT_ADOPTED,
    REMOVED,
    NEW_CLUSTER,
    UNREADABLE,
    NOT_PERMITTED,
    UNANSWERED,
    TLS_FAILED,
    UNKNOWN,
    ALMOST_FULL,
    CLOCK_WRONG,
    FORCE_FLAG,
    VOTES_DIFFER,
    JOINING,
    AT_RISK,
    PEER_UNREACHABLE,
    CLIENT_PORT_CLOSED,
    UNVERIFIED;

    private record Row(
            String id,
            Severity severity,
            Outage outage,
            Optional<Subject> rememberedUntil,
            String promptWord,
            String runbook,
            String text,
            String headline) {

        static final Map<String, Row> ALL = BundledFile.rows(Row.class, "conditions.txt")
                .map(line -> line.split(" \\| ", -1))
                .collect(Collectors.toMap(cells -> cells[0], Row::of));

        static Row of(String[] cells) {
            Optional<Subject> check = cells[4].isEmpty() ? Optional.empty() : Optional.of(Subject.valueOf(cells[4]));
            return new Row(
                    cells[1],
                    Severity.valueOf(cells[2]),
                    Outage.valueOf(cells[3]),
                    check,
                    cells[5],
                    cells[6],
                    cells[7],
                    cells[8]);
        }
    }

    private Row row() {
        return Objects.requireNonNull(Row.ALL.get(name()), name());
    }

    /** The stable and unique name, for monitoring. */
    public String id() {
        return row().id();
    }

    /** The value of {@code condition} in JSON. It is the same for damaged data whether or not the member serves. */
    public String word() {
        return this == DAMAGED_MEMBER ? CORRUPT.id() : id();
    }

    /** The least severity of a {@link Diagnosis} with this condition. */
    public Severity severity() {
        return row().severity();
    }

    public String text() {
        return row().text();
    }

    /** The first line of a report, without its full stop. */
    String headline(String cluster) {
        return row().headline().replace("{}", cluster);
    }

    /** The name of the runbook that explains it; empty if there is none. */
    public String runbook() {
        return row().runbook();
    }

    /** What the prompt shows; empty if the votes and the alarms are enough. */
    public String promptWord() {
        return row().promptWord();
    }

    public Outage outage() {
        return row().outage();
    }

    /**
     * The check that can show that the condition is over. Until that check succeeds, the condition is remembered for commands that
     * cannot see it. Empty if it is not remembered.
     */
    public Optional<Subject> rememberedUntil() {
        return row().rememberedUntil();
    }
}
