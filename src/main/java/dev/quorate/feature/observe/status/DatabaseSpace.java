package dev.quorate.feature.observe.status;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.kernel.output.ByteSize;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The revision of a cluster and how full its databases are.
 *
 * @param revision the highest that any member reports
 * @param fullest the fullest database among the members whose quota is known
 * @param unknown names of the members that do not report their quota
 * @param exceeded whether the NOSPACE alarm is raised
 */
record DatabaseSpace(long revision, Optional<Fill> fullest, List<String> unknown, boolean exceeded) {

    private static final long NEARLY_FULL = 80;

    /**
     * How full the database of one member is. etcd counts the whole file against the quota, not only the space in use.
     */
    record Fill(String member, long size, long quota) {
        long percent() {
            return Math.round(100.0 * size / quota);
        }
    }

    /** Empty if no member answers. */
    static Optional<DatabaseSpace> of(MembersReport report) {
        ClusterState state = report.state();
        List<MemberState> answering = state.members().stream()
                .filter(member -> member.status().isPresent())
                .toList();
        Optional<Fill> fullest = answering.stream()
                .flatMap(member -> fill(member, report).stream())
                .max(Comparator.comparingDouble(fill -> (double) fill.size() / fill.quota()));
        List<String> unknown = answering.stream()
                .filter(member -> report.quota(member).isEmpty())
                .map(MemberState::name)
                .toList();
        boolean exceeded = state.alarms().stream().anyMatch(alarm -> alarm.type() == Alarm.Type.NOSPACE);
        return answering.stream()
                .flatMap(member -> member.status().stream())
                .map(status -> status.header().revision())
                .max(Comparator.naturalOrder())
                .map(revision -> new DatabaseSpace(revision, fullest, unknown, exceeded));
    }

    private static Optional<Fill> fill(MemberState member, MembersReport report) {
        Optional<Long> size = member.status().map(EndpointStatus::dbSize);
        return report.quota(member).flatMap(quota -> size.map(bytes -> new Fill(member.name(), bytes, quota)));
    }

    /** What to do before the quota is reached; empty while there is enough space. */
    String next() {
        return fullest.filter(fill -> fill.percent() >= NEARLY_FULL)
                .map(fill -> "free space before etcd refuses writes: space recover")
                .orElse("");
    }

    String text() {
        return "revision " + revision + "; " + fullest.map(this::known).orElseGet(this::nothingKnown);
    }

    private String known(Fill fill) {
        String others = unknown.isEmpty() ? "" : "; quota of " + String.join(", ", unknown) + " unknown";
        return "database %d %% full (%s of %s at %s)%s"
                .formatted(
                        fill.percent(), ByteSize.text(fill.size()), ByteSize.text(fill.quota()), fill.member(), others);
    }

    private String nothingKnown() {
        return exceeded ? "quota unknown, but reached: NOSPACE is raised" : "quota unknown: no member reports it";
    }
}
