package dev.quorate.feature.admin.space;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.LeaseCount;
import java.util.Comparator;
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

    private static final double FRAGMENTED = 40;
    private static final long WORTH_IT = 100_000_000;

    SpaceReport {
        members = List.copyOf(members);
        silent = List.copyOf(silent);
    }

    boolean exceeded() {
        return exceeded(state);
    }

    static boolean exceeded(ClusterState state) {
        return state.alarms().stream().anyMatch(alarm -> alarm.type() == Alarm.Type.NOSPACE);
    }

    static boolean nearlyFull(List<MemberSpace> members) {
        return members.stream().flatMap(member -> member.full().stream()).anyMatch(percent -> percent >= NEARLY_FULL);
    }

    /** What to do next; empty if there is enough room. */
    String next() {
        if (exceeded()) {
            return "NOSPACE alarm, writes are refused: run space recover";
        }
        if (nearlyFull(members)) {
            return "make room before etcd refuses writes: space recover";
        }
        return members.stream()
                .filter(member -> member.fragmented() > FRAGMENTED && member.free() > WORTH_IT)
                .max(Comparator.comparingLong(MemberSpace::free))
                .map(member -> "give free space back to the disks: defrag --rolling")
                .orElse("");
    }
}
