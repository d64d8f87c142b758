package dev.quorate.diagnosis.check;

import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.session.health.MetricsPeriod;
import java.time.Duration;
import java.util.Locale;

/** Finds frequent elections (alert {@code etcdHighNumberOfLeaderChanges}). */
final class LeaderChangesCheck implements DoctorCheck {

    private static final String COUNTER = "etcd_server_leader_changes_seen_total";
    private static final double LEADER_CHANGES = 4;

    private static final Duration LEADER_CHANGES_WITHIN = Duration.ofMinutes(15);

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        for (MemberReadings member : cluster.members()) {
            double changes = member.metrics()
                    .map(period -> leaderChanges(period, cluster))
                    .orElse(0.0);
            if (changes >= LEADER_CHANGES) {
                findings.warning(
                        member.name(),
                        String.format(
                                Locale.ROOT,
                                "the leader changed about %.0f times in %d minutes",
                                changes,
                                LEADER_CHANGES_WITHIN.toMinutes()),
                        "check the other findings for a slow disk or network, and the hosts for a lack of CPU time; if there is none, increase election-timeout");
            }
        }
    }

    /** The number of leader changes in 15 minutes: the average since the member started, or those just seen. */
    private static double leaderChanges(MetricsPeriod period, ExaminedCluster cluster) {
        double changes = period.after().value(COUNTER).orElse(0.0);
        double started = period.after().value("process_start_time_seconds").orElse((double)
                cluster.time().getEpochSecond());
        double quarter = LEADER_CHANGES_WITHIN.toSeconds();
        double uptime = Math.max(cluster.time().getEpochSecond() - started, quarter);
        return Math.max(changes * quarter / uptime, period.rise(COUNTER, _ -> true));
    }
}
