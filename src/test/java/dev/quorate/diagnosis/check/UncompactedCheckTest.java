package dev.quorate.diagnosis.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.session.health.Metrics;
import dev.quorate.session.health.MetricsPeriod;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UncompactedCheckTest {

    @ParameterizedTest
    @CsvSource({"-1, 2e8, true", "50, 2e8, false", "-1, 2e6, false"})
    void reportsOnlyALargeDatabaseThatWasNeverCompacted(String compacted, String size, boolean reported) {
        Metrics metrics = Metrics.parse(
                "etcd_debugging_mvcc_compact_revision " + compacted + "\netcd_mvcc_db_total_size_in_bytes " + size);

        assertThat(DatabaseChecks.keepsAll(metrics)).isEqualTo(reported);
    }

    @Test
    void aSmallQuotaMakesASmallDatabaseLarge() {
        assertThat(
                        DatabaseChecks.keepsAll(
                                Metrics.parse(
                                        "etcd_debugging_mvcc_compact_revision -1\netcd_mvcc_db_total_size_in_bytes 2e7\netcd_server_quota_backend_bytes 4e7")))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({"100, 0", "60000, 100000"})
    void pagesCountAsGrowthOnlyIfWritesExplainThem(long written, double perSecond) {
        String page = "etcd_mvcc_db_total_size_in_use_in_bytes %d\netcd_debugging_mvcc_total_put_size_in_bytes %d";
        var period = new MetricsPeriod(
                Metrics.parse(page.formatted(0, 0)),
                Metrics.parse(page.formatted(100_000, written)),
                Duration.ofSeconds(1));

        assertThat(DatabaseChecks.growthPerSecond(period, 15e6)).isEqualTo(perSecond);
    }
}
