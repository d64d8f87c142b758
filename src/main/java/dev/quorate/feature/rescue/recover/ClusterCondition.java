package dev.quorate.feature.rescue.recover;

import java.util.Locale;
import java.util.Optional;

/** What is wrong with a cluster as a whole. */
enum ClusterCondition {
    HEALTHY("healthy", ""),
    DEGRADED("degraded: the cluster serves, but not every member does", "member-stopped"),
    PARTLY_HIDDEN("unknown: the cluster serves, but not every member can be seen from here", ""),
    SERVES_ON_FULL_DISK("the cluster serves, but the disk of a member is full", "disk-full"),
    NO_SPACE("out of space: writes are refused", "no-space"),
    DISK_FULL("no quorum: the disk of a member is full", "disk-full"),
    CORRUPT("a member has damaged data", "corrupt-member"),
    LOCKED_OUT("etcd refuses this user", "locked-out"),
    CERTIFICATES_EXPIRED("certificates have expired", "certificates-expired"),
    CERTIFICATES_REJECTED("certificates and trusted CAs do not match", "ca-rotated"),
    NETWORK_SPLIT("network split: the majority serves, the others are cut off", "network-split"),
    MIXED_VERSIONS("members run different versions: an upgrade or downgrade is unfinished", "upgrade-stopped"),
    SLOW_DISK("the disk of the leader is slow", "slow-disk"),
    MISCONFIGURED("no quorum: members cannot start with their configuration", "wrong-configuration"),
    MOVED("no quorum: too many members have new addresses", "addresses-changed"),
    LEADERLESS("no quorum: the members run, but elect no leader", "network-split"),
    STOPPED("no quorum, but starting the members is enough", "quorum-lost"),
    NO_QUORUM("no quorum: too few members answer", "quorum-lost"),
    QUORUM_LOST("quorum lost: too few members are left", "quorum-lost"),
    ALL_DAMAGED("no member can start, but data can be saved from their files", "all-damaged"),
    DATA_LOST("data lost: no member that can be reached has any", "all-lost"),
    OLDER_DATA("data lost: the cluster serves, but lacks writes that it had", "started-empty"),
    SPLIT("split: the members belong to different clusters", "two-clusters"),
    RECOVERING("a recovery is not complete", ""),
    NOT_CREATED("not created yet", ""),
    NOT_ADOPTED("its hosts have data, but it was neither built nor adopted here", ""),
    UNREADABLE("unknown: the data of a member cannot be read", ""),
    UNANSWERED("unknown: its members run, but none answers", "network-split"),
    UNKNOWN("unknown: nothing answers", "all-lost");

    private final String text;
    private final String runbook;

    /** @param runbook that explains it; empty if there is none */
    ClusterCondition(String text, String runbook) {
        this.text = text;
        this.runbook = runbook;
    }

    Optional<Runbook> runbook() {
        return Runbook.named(runbook);
    }

    /** For programs: {@code quorum-lost}. */
    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    String text() {
        return text;
    }
}
