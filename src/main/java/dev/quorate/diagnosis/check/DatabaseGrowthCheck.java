package dev.quorate.diagnosis.check;

import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.session.health.MetricsPeriod;
import java.time.Duration;
import java.util.Optional;

/** Finds databases that will be full within four hours (alert {@code etcdExcessiveDatabaseGrowth}). */
final class DatabaseGrowthCheck implements DoctorCheck {

    private static final Duration OUTLOOK = Duration.ofHours(4);
    private static final Duration MIN_TREND = Duration.ofMinutes(10);

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        for (MemberReadings member : cluster.members()) {
            double size = member.status().map(EndpointStatus::dbSizeInUse).orElse(0L);
            double perSecond = recordedGrowth(cluster, size)
                    .or(() -> member.metrics().map(DatabaseGrowthCheck::growthPerSecond))
                    .orElse(0.0);
            double quota = member.quota().orElse(Long.MAX_VALUE);
            if (perSecond > 0 && size + perSecond * OUTLOOK.toSeconds() > quota) {
                findings.warning(
                        member.name(),
                        "at the current rate, the database will be full in "
                                + Duration.ofSeconds((long) (Math.max(0, quota - size) / perSecond))
                                        .toMinutes() + " minutes",
                        "run 'space' to see what uses the space, or 'compaction --keep 1000' to free some; unless a client compacts, set auto-compaction-retention");
            }
        }
    }

    /** Bytes per second since an earlier check. A few seconds of metrics do not show what compactions remove. */
    private static Optional<Double> recordedGrowth(ExaminedCluster cluster, double size) {
        return cluster.evidence().past().seen().stream()
                .filter(entry -> entry.time().isAfter(cluster.time().minus(OUTLOOK)))
                .filter(entry -> entry.time().isBefore(cluster.time().minus(MIN_TREND)))
                .findFirst()
                .map(entry -> (size - entry.inUse())
                        / Duration.between(entry.time(), cluster.time()).toSeconds());
    }

    private static double growthPerSecond(MetricsPeriod period) {
        String inUse = "etcd_mvcc_db_total_size_in_use_in_bytes";
        double grown = period.after().value(inUse).orElse(0.0)
                - period.before().value(inUse).orElse(0.0);
        return grown / (period.length().toMillis() / 1e3);
    }
}
