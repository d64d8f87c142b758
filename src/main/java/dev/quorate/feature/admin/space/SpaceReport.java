package dev.quorate.feature.admin.space;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.LeaseCount;
import java.util.List;
import java.util.Optional;

/**
 * What takes up the space in the databases of a cluster.
 *
 * @param members those that respond
 * @param silent names of the members that do not respond
 */
record SpaceReport(
        ClusterState state,
        List<MemberSpace> members,
        List<String> silent,
        KeySample keys,
        Optional<LeaseCount> leases,
        Optional<Growth> growth) {

    /** Percent of the quota. */
    private static final double NEARLY_FULL = 80;

    /** Lower, because the size of the keys is an estimate without the overhead of pages. */
    private static final double MOSTLY_KEYS = 70;

    private static final double FRAGMENTED = 40;
    private static final long WORTH_IT = 100_000_000;

    /** About what the database needs for one lease. */
    private static final long LEASE_BYTES = 60;

    /** An empty database takes some tens of kilobytes. */
    private static final long NOTICEABLE = 100_000;

    SpaceReport {
        members = List.copyOf(members);
        silent = List.copyOf(silent);
    }

    boolean exceeded() {
        return state.raised(Alarm.Type.NOSPACE);
    }

    static boolean nearlyFull(List<MemberSpace> members) {
        return members.stream().flatMap(member -> member.full().stream()).anyMatch(percent -> percent >= NEARLY_FULL);
    }

    /** About what the leases themselves take, if that is more than the keys do. */
    Optional<Long> leaseBytes() {
        return leases.map(count -> count.all() * LEASE_BYTES)
                .filter(bytes -> bytes > NOTICEABLE && bytes > keys.stored());
    }

    /** About what old revisions take, if that is most of what is in use. Pages of the database may be half empty. */
    Optional<Long> historyBytes() {
        return historyBytes(members, leases, keys.stored());
    }

    /** The keys that the old revisions probably belong to. Empty if the sample explains too little of their size. */
    Optional<KeyGroup> historySource() {
        return historyBytes().flatMap(bytes -> keys.maxHistory().filter(group -> group.rewritten() >= bytes / 10));
    }

    /** @param stored the approximate size of the current keys */
    static Optional<Long> historyBytes(List<MemberSpace> members, Optional<LeaseCount> leases, long stored) {
        long used = members.stream().mapToLong(MemberSpace::used).min().orElse(0);
        long withoutLeases =
                used - leases.map(count -> count.all() * LEASE_BYTES).orElse(0L);
        return withoutLeases > NOTICEABLE && withoutLeases / 3 > stored
                ? Optional.of(withoutLeases - stored)
                : Optional.empty();
    }

    /** What to do next; empty if there is enough room. */
    String next() {
        if (exceeded()) {
            return "the NOSPACE alarm is active and writes are refused; run space recover";
        }
        if (nearlyFull(members)
                && members.stream()
                        .flatMap(member -> member.quota().stream())
                        .anyMatch(quota -> keys.stored() >= quota * MOSTLY_KEYS / 100)) {
            return "the current keys fill most of the quota, so delete keys and run space recover, or increase quota-backend-bytes";
        }
        if (nearlyFull(members)) {
            return "to free space before etcd refuses writes, run: space recover";
        }
        boolean fragmented =
                members.stream().anyMatch(member -> member.fragmented() > FRAGMENTED && member.free() > WORTH_IT);
        return fragmented ? "to return free space to the file system, run: defrag --rolling" : "";
    }
}
