package dev.quorate.diagnosis.evidence;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.RangePages;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MetricsPeriod;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongPredicate;

/** Finds out whether a database is full of current keys, which no compaction removes. Its space in use does not show that, because it includes the history. */
public final class CurrentKeys {

    public static final String KEYS = "etcd_debugging_mvcc_keys_total";
    public static final String REVISION = "etcd_debugging_mvcc_current_revision";

    /** The default of max-request-bytes. */
    private static final long LARGEST_WRITE = 3L << 19;

    /** With this share of its quota in keys, a database is nearly full again after any compaction. */
    private static final double MOST = 0.75;

    /** The database needs at least this many bytes for a revision, besides the key and its value. */
    private static final int OVERHEAD = 40;

    private static final long LARGEST_READ = 250_000_000;
    private static final Duration READ_TIME = Duration.ofSeconds(5);

    private CurrentKeys() {}

    /** False also if that is not known. */
    public static boolean fillDatabase(ClusterEvidence evidence) {
        ServingEvidence serving = evidence.client().serving();
        double byMetrics = evidence.readings().members().stream()
                .flatMap(member -> withoutHistory(member).stream())
                .min(Double::compare)
                .orElse(0.0);
        return serving.quotas().values().stream()
                .anyMatch(quota -> byMetrics > MOST * quota || serving.currentBytes() > MOST * quota);
    }

    /** The space in use, less a large value for each revision that cannot have created one of the current keys. */
    private static Optional<Double> withoutHistory(MemberReadings member) {
        long inUse = member.status().map(EndpointStatus::dbSizeInUse).orElse(0L);
        return member.metrics()
                .map(MetricsPeriod::after)
                .flatMap(now -> now.value(KEYS)
                        .flatMap(keys -> now.value(REVISION).map(revision -> Math.abs(revision - 1 - keys))))
                .map(others -> inUse - others * LARGEST_WRITE);
    }

    /** What the current keys take at least. They are read only if writes are refused, and only from a small database. */
    static long read(EtcdClient client, ClusterState state) {
        if (!state.raised(Alarm.Type.NOSPACE) || state.statuses().anyMatch(status -> status.dbSize() > LARGEST_READ)) {
            return 0;
        }
        long end = System.nanoTime() + READ_TIME.toNanos();
        try {
            return sizeUntil(client, _ -> System.nanoTime() - end > 0);
        } catch (OperatorException _) {
            return 0; // the user may not read all keys
        }
    }

    /** Adds up the bytes that the current keys need in the database, until their sum is {@code enough}. */
    public static long sizeUntil(EtcdClient client, LongPredicate enough) {
        long size = 0;
        try (RangePages pages =
                client.keys().pages(RangeRequest.of(KeyRange.all()).withSerializable(true))) {
            for (KeyValue each : pages.keyValues()) {
                size += (long) each.key().length() + each.value().length() + OVERHEAD;
                if (enough.test(size)) {
                    break;
                }
            }
        }
        return size;
    }
}
