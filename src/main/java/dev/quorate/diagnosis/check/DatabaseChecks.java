package dev.quorate.diagnosis.check;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.diagnosis.evidence.CurrentKeys;
import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.kernel.finding.Severity;
import dev.quorate.kernel.output.ByteSize;
import dev.quorate.session.health.MemberQuotas;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.Metrics;
import dev.quorate.session.health.MetricsPeriod;
import dev.quorate.session.health.QuotaUse;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Checks of the size and the content of the databases. */
public final class DatabaseChecks {

    private static final Duration OUTLOOK = Duration.ofHours(4);
    private static final Duration MIN_TREND = Duration.ofMinutes(10);

    /** A database grows by whole pages, so a short measurement supports a forecast of only so many times its length. */
    private static final int MAX_EXTRAPOLATION = 200;

    /** How many times its own size a small write can take in the database. */
    private static final int MAX_OVERHEAD = 20;

    private static final long WORTH_DEFRAGMENTING = 100L << 20;

    private static final long LARGE = 100L << 20;

    private static final int MANY_LEASES = 1000;

    private DatabaseChecks() {}

    /** Finds databases that are nearly full (alert {@code etcdDatabaseQuotaLowSpace}). */
    public static void quota(ExaminedCluster cluster, Findings findings) {
        Map<Endpoint, Long> quotas = new HashMap<>(cluster.evidence().readings().quotas());
        quotas.putAll(cluster.evidence().client().serving().quotas());
        String remedy = CurrentKeys.fillDatabase(cluster.evidence())
                ? "delete keys, or increase quota-backend-bytes; 'recover' shows how"
                : "run 'space recover', or increase quota-backend-bytes";
        for (MemberState member : cluster.state().members()) {
            QuotaUse.of(member, member.endpoint().map(quotas::get))
                    .ifPresent(use -> use.severity()
                            .ifPresent(severity -> findings.add(severity, member.name(), use.text(), remedy)));
        }
    }

    /** Finds databases that will be full within four hours (alert {@code etcdExcessiveDatabaseGrowth}). */
    public static void databaseGrowth(ExaminedCluster cluster, Findings findings) {
        for (MemberReadings member : cluster.members()) {
            double size = member.status().map(EndpointStatus::dbSizeInUse).orElse(0L);
            double quota = member.quota().orElse(Long.MAX_VALUE);
            double perSecond = recordedGrowth(cluster, size)
                    .or(() -> member.metrics().map(period -> growthPerSecond(period, quota - size)))
                    .orElse(0.0);
            if (perSecond > 0 && size + perSecond * OUTLOOK.toSeconds() > quota) {
                long minutes = (long) (Math.max(0, quota - size) / perSecond / 60);
                findings.warning(
                        member.name(),
                        "at the current rate, the database will be full in " + (minutes < 2 ? "less than 2" : minutes)
                                + " minutes",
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

    static double growthPerSecond(MetricsPeriod period, double room) {
        String inUse = "etcd_mvcc_db_total_size_in_use_in_bytes";
        double grown = period.after().value(inUse).orElse(0.0)
                - period.before().value(inUse).orElse(0.0);
        // The pages in use also jump without writes, as after a start.
        String puts = "etcd_debugging_mvcc_total_put_size_in_bytes";
        boolean unwritten =
                period.after().value(puts).isPresent() && period.rise(puts, _ -> true) * MAX_OVERHEAD < grown;
        return grown * MAX_EXTRAPOLATION < room || unwritten
                ? 0
                : grown / (period.length().toMillis() / 1e3);
    }

    /** Finds large databases that are mostly free pages (alert {@code etcdDatabaseHighFragmentationRatio}). */
    public static void fragmentation(MemberReadings member, Findings findings) {
        member.status()
                .filter(status -> status.dbSizeInUse() > 0
                        && status.dbSize() - status.dbSizeInUse() > WORTH_DEFRAGMENTING
                        && status.dbSizeInUse() * 2 < status.dbSize())
                .ifPresent(status -> findings.add(
                        status.dbSizeInUse() > WORTH_DEFRAGMENTING ? Severity.WARNING : Severity.NOTE,
                        member.name(),
                        "the database is fragmented: only " + ByteSize.text(status.dbSizeInUse()) + " of "
                                + ByteSize.text(status.dbSize()) + " is in use",
                        "run 'defrag --rolling' at a time with few writes"));
    }

    /** Finds large databases that keep every old revision, which is etcd's default. */
    public static void uncompacted(MemberReadings member, Findings findings) {
        if (member.metrics()
                .map(MetricsPeriod::after)
                .filter(DatabaseChecks::keepsAll)
                .isPresent()) {
            findings.note(
                    member.name(),
                    "the history has never been compacted, so every write makes the database larger",
                    "run 'compaction --keep 1000' and 'defrag --rolling', and set auto-compaction-retention on all members, unless it is set already");
        }
    }

    static boolean keepsAll(Metrics now) {
        return now.value("etcd_debugging_mvcc_compact_revision").orElse(1.0) <= 0
                && now.value("etcd_mvcc_db_total_size_in_bytes").orElse(0.0)
                        > Math.min(
                                (double) LARGE,
                                now.value(MemberQuotas.METRIC)
                                                .filter(quota -> quota > 0)
                                                .orElse(Double.MAX_VALUE)
                                        / 4);
    }

    /** Finds clients that grant leases without using or revoking them. */
    public static void unusedLeases(ExaminedCluster cluster, Findings findings) {
        cluster.store()
                .leases()
                .filter(leases -> leases.all() >= MANY_LEASES && 2 * leases.unused() > leases.looked())
                .ifPresent(leases -> findings.warning(
                        "there are " + leases.text(),
                        "find the client that creates the leases; to see them, run lease list"));
    }
}
