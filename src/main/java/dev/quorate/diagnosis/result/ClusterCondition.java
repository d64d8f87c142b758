package dev.quorate.diagnosis.result;

import static dev.quorate.kernel.finding.Severity.BLOCKER;
import static dev.quorate.kernel.finding.Severity.NOTE;
import static dev.quorate.kernel.finding.Severity.WARNING;

import dev.quorate.diagnosis.result.Observation.Subject;
import dev.quorate.kernel.finding.Severity;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What is wrong with a cluster as a whole. Everything that depends on the condition is a column here. */
public enum ClusterCondition {
    HEALTHY("healthy", NOTE, "healthy", ""),
    DEGRADED(
            "degraded",
            WARNING,
            "degraded: the cluster is available, but at least one member is unavailable",
            "member-stopped",
            "",
            Outage.NONE,
            Subject.HOST_FILES),
    DAMAGED_MEMBER(
            "damaged-member",
            WARNING,
            "a member has damaged data",
            "corrupt-member",
            "",
            Outage.NONE,
            Subject.HOST_FILES),
    PARTLY_HIDDEN(
            "partly-hidden",
            NOTE,
            "unknown: the cluster is available, but some members cannot be reached from this machine",
            "",
            "PARTLY-SEEN",
            Outage.NONE,
            null),
    MEMBER_TLS_FAILED(
            "member-tls-failed",
            WARNING,
            "the cluster is available, but the TLS handshake with some members fails",
            "",
            "TLS-FAILED",
            Outage.NONE,
            null),
    SERVES_ON_FULL_DISK(
            "serves-on-full-disk",
            BLOCKER,
            "the cluster is available, but a member's disk is full",
            "disk-full",
            "DISK-FULL",
            Outage.NONE,
            Subject.FREE_SPACE),
    WRITES_HANG(
            "writes-hang",
            BLOCKER,
            "writes hang: the leader serves reads, but does not complete writes",
            "writes-hang",
            "WRITES-HANG",
            Outage.NO_WRITES,
            null),
    NO_SPACE("no-space", BLOCKER, "out of space: writes are refused", "no-space"),
    DISK_FULL("disk-full", BLOCKER, "no quorum: a member's disk is full", "disk-full", "", Outage.NO_QUORUM, null),
    CORRUPT(
            "corrupt",
            BLOCKER,
            "a member has damaged data",
            "corrupt-member",
            "CORRUPT",
            Outage.NONE,
            Subject.DATA_HASHES),
    LOCKED_OUT("locked-out", WARNING, "etcd denies access to this user", "locked-out"),
    CERTIFICATES_EXPIRED(
            "certificates-expired",
            BLOCKER,
            "certificates have expired",
            "certificates-expired",
            "",
            Outage.NONE,
            Subject.HOST_FILES),
    CERTIFICATES_REJECTED(
            "certificates-rejected",
            BLOCKER,
            "the certificates do not match the trusted CAs",
            "ca-rotated",
            "",
            Outage.NONE,
            Subject.HOST_FILES),
    NETWORK_SPLIT(
            "network-split",
            BLOCKER,
            "network partition: the majority is available, and the other members are cut off",
            "network-split"),
    MIXED_VERSIONS(
            "mixed-versions",
            WARNING,
            "members run different versions: an upgrade or downgrade is unfinished",
            "upgrade-stopped",
            "MIXED-VERSIONS",
            Outage.NONE,
            null),
    SLOW_DISK(
            "slow-disk",
            WARNING,
            "the leader's disk is slow",
            "slow-disk",
            "SLOW-DISK",
            Outage.NONE,
            Subject.DISK_SPEED),
    OVERLOADED("overloaded", BLOCKER, "overloaded: the members are running, but requests time out", ""),
    MISCONFIGURED(
            "misconfigured",
            BLOCKER,
            "no quorum: members cannot start with their configuration",
            "wrong-configuration",
            "",
            Outage.NO_QUORUM,
            null),
    CANNOT_START(
            "cannot-start",
            BLOCKER,
            "no quorum: problems on their hosts keep members from starting or joining",
            "",
            "",
            Outage.NO_QUORUM,
            null),
    MOVED(
            "moved",
            BLOCKER,
            "no quorum: too many members have new addresses",
            "addresses-changed",
            "",
            Outage.NO_QUORUM,
            null),
    LEADERLESS(
            "leaderless",
            BLOCKER,
            "no quorum: the members are running, but cannot elect a leader",
            "network-split",
            "",
            Outage.NO_QUORUM,
            null),
    STOPPED(
            "stopped",
            BLOCKER,
            "no quorum: members are stopped, and can be started again",
            "quorum-lost",
            "",
            Outage.NO_QUORUM,
            null),
    ROLLED_BACK(
            "rolled-back",
            BLOCKER,
            "no quorum, and the members are missing writes that the cluster had",
            "quorum-lost",
            "",
            Outage.NO_QUORUM,
            null),
    NO_QUORUM(
            "no-quorum",
            BLOCKER,
            "no quorum: too few members are responding",
            "quorum-lost",
            "",
            Outage.NO_QUORUM,
            null),
    NO_LOGIN(
            "login-needs-quorum",
            BLOCKER,
            "no quorum: a member is running, but has no leader, so nobody can log in",
            "quorum-lost",
            "",
            Outage.NO_QUORUM,
            null),
    QUORUM_LOST(
            "quorum-lost",
            BLOCKER,
            "quorum lost: too few members are left",
            "quorum-lost",
            "",
            Outage.NO_QUORUM,
            Subject.HOST_FILES),
    ALL_DAMAGED(
            "all-damaged",
            BLOCKER,
            "no member has usable files, but data can be recovered from them",
            "all-damaged",
            "",
            Outage.NO_QUORUM,
            null),
    DATA_LOST(
            "data-lost",
            BLOCKER,
            "data lost: no reachable member has usable data",
            "all-lost",
            "",
            Outage.NO_QUORUM,
            Subject.HOST_FILES),
    OLDER_DATA(
            "older-data",
            BLOCKER,
            "data lost: the cluster is available, but is missing writes that it had before",
            "started-empty",
            "DATA-LOST",
            Outage.LOST_WRITES,
            Subject.HOST_FILES),
    REPLACED_DATA(
            "replaced-data",
            WARNING,
            "the cluster is available, but its data was reset or replaced, so writes may be lost",
            "started-empty",
            "DATA-REPLACED",
            Outage.NONE,
            null),
    DISK_MISSING(
            "disk-missing",
            BLOCKER,
            "the cluster is available, but is running without the disk that should have its data",
            "",
            "DISK-MISSING",
            Outage.NONE,
            Subject.HOST_FILES),
    SPLIT(
            "split",
            BLOCKER,
            "split: the members belong to different clusters",
            "two-clusters",
            "SPLIT",
            Outage.TWO_CLUSTERS,
            Subject.HOST_FILES),
    RECOVERING("recovering", WARNING, "a recovery is unfinished", ""),
    NOT_CREATED("not-created", BLOCKER, "the cluster has not been created yet", "", "", Outage.NO_QUORUM, null),
    NEVER_FORMED(
            "never-formed", BLOCKER, "no quorum: the cluster is new or was erased", "", "", Outage.NO_QUORUM, null),
    NOT_ADOPTED(
            "not-adopted",
            BLOCKER,
            "the hosts have etcd data, but the cluster was neither created nor adopted on this machine",
            "",
            "",
            Outage.NO_QUORUM,
            null),
    UNREADABLE("unreadable", BLOCKER, "unknown: a member's data cannot be read", "", "", Outage.NO_QUORUM, null),
    NOT_PERMITTED(
            "not-permitted",
            BLOCKER,
            "unknown: Kubernetes does not let Quorate inspect the members",
            "",
            "",
            Outage.NO_ANSWER,
            null),
    UNANSWERED(
            "unanswered",
            BLOCKER,
            "unknown: the members are running, but none is responding",
            "network-split",
            "",
            Outage.NO_QUORUM,
            null),
    TLS_FAILED(
            "tls-failed", BLOCKER, "unknown: the TLS handshake with the members fails", "", "", Outage.NO_ANSWER, null),
    UNKNOWN("unknown", BLOCKER, "unknown: nothing is responding", "", "", Outage.NO_ANSWER, null),
    ALMOST_FULL(
            "almost-full",
            BLOCKER,
            "the cluster is available, but a database is close to its quota or above it",
            "no-space",
            "ALMOST-FULL",
            Outage.NONE,
            null),
    CLOCK_WRONG(
            "clock-wrong",
            BLOCKER,
            "the cluster is available, but a member's clock is wrong",
            "",
            "CLOCK-WRONG",
            Outage.NONE,
            Subject.CLOCK),
    FORCE_FLAG(
            "force-new-cluster-flag",
            BLOCKER,
            "the cluster is available, but the next restart of a member will split it",
            ""),
    VOTES_DIFFER("votes-differ", BLOCKER, "the cluster is available, but its member list is wrong about who votes", ""),
    AT_RISK(
            "at-risk",
            BLOCKER,
            "the cluster is available, but has a problem that must be fixed",
            "",
            "AT-RISK",
            Outage.NONE,
            Subject.HOST_FILES),
    PEER_UNREACHABLE(
            "peer-unreachable",
            WARNING,
            "the cluster is available, but one member cannot connect to another",
            "network-split"),
    CLIENT_PORT_CLOSED(
            "client-port-closed", WARNING, "the members have a quorum, but clients may be unable to reach them", ""),
    UNVERIFIED("unverified", WARNING, "unknown: the cluster is available, but a check could not be completed", "");

    private final String id;
    private final Severity severity;
    private final String text;
    private final String runbook;
    private final String promptWord;
    private final Outage outage;
    private final @Nullable Subject rememberedUntil;

    /** A condition that the prompt has no word for, that is no outage, and that is not remembered. */
    ClusterCondition(String id, Severity severity, String text, String runbook) {
        this(id, severity, text, runbook, "", Outage.NONE, null);
    }

    private ClusterCondition(
            String id,
            Severity severity,
            String text,
            String runbook,
            String promptWord,
            Outage outage,
            @Nullable Subject rememberedUntil) {
        this.id = id;
        this.severity = severity;
        this.text = text;
        this.runbook = runbook;
        this.promptWord = promptWord;
        this.outage = outage;
        this.rememberedUntil = rememberedUntil;
    }

    /** The stable and unique name, for monitoring. */
    public String id() {
        return id;
    }

    /** The value of {@code condition} in JSON. It is the same for damaged data whether or not the member serves. */
    public String word() {
        return this == DAMAGED_MEMBER ? CORRUPT.id : id;
    }

    /** The least severity of a {@link Diagnosis} with this condition. */
    public Severity severity() {
        return severity;
    }

    public String text() {
        return text;
    }

    /** The name of the runbook that explains it; empty if there is none. */
    public String runbook() {
        return runbook;
    }

    /** What the prompt shows; empty if the votes and the alarms are enough. */
    public String promptWord() {
        return promptWord;
    }

    public Outage outage() {
        return outage;
    }

    /**
     * The check that can show that the condition is over. Until that check succeeds, the condition is remembered for commands that
     * cannot see it. Empty if it is not remembered.
     */
    public Optional<Subject> rememberedUntil() {
        return Optional.ofNullable(rememberedUntil);
    }
}
