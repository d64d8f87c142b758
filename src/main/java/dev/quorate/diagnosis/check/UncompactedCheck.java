package dev.quorate.diagnosis.check;

import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.session.health.MemberQuotas;
import dev.quorate.session.health.Metrics;
import dev.quorate.session.health.MetricsPeriod;

/** Finds large databases that keep every old revision, which is etcd's default. */
final class UncompactedCheck implements MemberCheck {

    private static final long LARGE = 100L << 20;

    @Override
    public void check(MemberReadings member, Findings findings) {
        if (member.metrics()
                .map(MetricsPeriod::after)
                .filter(UncompactedCheck::keepsAll)
                .isPresent()) {
            findings.note(
                    member.name(),
                    "the history has never been compacted, so every write makes the database larger",
                    "run 'compaction --keep 1000' and 'defrag --rolling', and set auto-compaction-retention on all members");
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
}
