package dev.quorate.session.health;

import static dev.quorate.kernel.finding.Severity.BLOCKER;
import static dev.quorate.kernel.finding.Severity.NOTE;
import static dev.quorate.kernel.finding.Severity.WARNING;

import dev.quorate.kernel.finding.Severity;
import java.util.Locale;

/** What is wrong with a cluster as a whole. */
public enum ClusterCondition {
    HEALTHY(NOTE, "healthy", ""),
    DEGRADED(WARNING, "degraded: the cluster serves, but not every member does", "member-stopped"),
    DAMAGED_MEMBER(WARNING, "a member has damaged data", "corrupt-member"),
    PARTLY_HIDDEN(NOTE, "unknown: the cluster serves, but not every member can be seen from here", ""),
    SERVES_ON_FULL_DISK(BLOCKER, "the cluster serves, but the disk of a member is full", "disk-full"),
    WRITES_HANG(BLOCKER, "writes hang: the leader answers reads, but completes no write", "writes-hang"),
    NO_SPACE(BLOCKER, "out of space: writes are refused", "no-space"),
    DISK_FULL(BLOCKER, "no quorum: the disk of a member is full", "disk-full"),
    CORRUPT(BLOCKER, "a member has damaged data", "corrupt-member"),
    LOCKED_OUT(WARNING, "etcd refuses this user", "locked-out"),
    CERTIFICATES_EXPIRED(BLOCKER, "certificates have expired", "certificates-expired"),
    CERTIFICATES_REJECTED(BLOCKER, "certificates and trusted CAs do not match", "ca-rotated"),
    NETWORK_SPLIT(BLOCKER, "network split: the majority serves, the others are cut off", "network-split"),
    MIXED_VERSIONS(WARNING, "members run different versions: an upgrade or downgrade is unfinished", "upgrade-stopped"),
    SLOW_DISK(WARNING, "the disk of the leader is slow", "slow-disk"),
    MISCONFIGURED(BLOCKER, "no quorum: members cannot start with their configuration", "wrong-configuration"),
    MOVED(BLOCKER, "no quorum: too many members have new addresses", "addresses-changed"),
    LEADERLESS(BLOCKER, "no quorum: the members run, but elect no leader", "network-split"),
    STOPPED(BLOCKER, "no quorum, but starting the members is enough", "quorum-lost"),
    ROLLED_BACK(BLOCKER, "no quorum, and the members lack writes that the cluster had", "quorum-lost"),
    NO_QUORUM(BLOCKER, "no quorum: too few members answer", "quorum-lost"),
    QUORUM_LOST(BLOCKER, "quorum lost: too few members are left", "quorum-lost"),
    ALL_DAMAGED(BLOCKER, "no member can start, but data can be saved from their files", "all-damaged"),
    DATA_LOST(BLOCKER, "data lost: no member that can be reached has any", "all-lost"),
    OLDER_DATA(BLOCKER, "data lost: the cluster serves, but lacks writes that it had", "started-empty"),
    SPLIT(BLOCKER, "split: the members belong to different clusters", "two-clusters"),
    RECOVERING(WARNING, "a recovery is not complete", ""),
    NOT_CREATED(BLOCKER, "not created yet", ""),
    NOT_ADOPTED(BLOCKER, "its hosts have data, but it was neither built nor adopted here", ""),
    UNREADABLE(BLOCKER, "unknown: the data of a member cannot be read", ""),
    UNANSWERED(BLOCKER, "unknown: its members run, but none answers", "network-split"),
    UNKNOWN(BLOCKER, "unknown: nothing answers", "all-lost");

    private final Severity severity;
    private final String text;
    private final String runbook;

    ClusterCondition(Severity severity, String text, String runbook) {
        this.severity = severity;
        this.text = text;
        this.runbook = runbook;
    }

    /** The least severity of a {@link Diagnosis} with this condition. */
    Severity severity() {
        return severity;
    }

    /** The name of the runbook that explains it; empty if there is none. */
    public String runbook() {
        return runbook;
    }

    /** For programs: {@code quorum-lost}. They know damaged data by one word, whether or not its member serves. */
    public String word() {
        return (this == DAMAGED_MEMBER ? CORRUPT : this)
                .name()
                .toLowerCase(Locale.ROOT)
                .replace('_', '-');
    }

    public String text() {
        return text;
    }
}
