package dev.quorate.feature.observe.top;

import static org.assertj.core.api.Assertions.assertThat;

import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;

class MetricsHistoryTest {

    private static final long SECOND = 1_000_000_000;

    private final MetricsHistory history = new MetricsHistory();

    /** @param fast number of log syncs below 1 ms, and {@code slow} of those between 1 and 2 s */
    private static String page(int requests, int fast, int slow) {
        return """
                # HELP etcd_disk_wal_fsync_duration_seconds The latency
                etcd_disk_wal_fsync_duration_seconds_bucket{le="0.001"} %d
                etcd_disk_wal_fsync_duration_seconds_bucket{le="1"} %d
                etcd_disk_wal_fsync_duration_seconds_bucket{le="2"} %d
                etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"} %d
                grpc_server_msg_received_total{grpc_method="Range",grpc_type="unary"} %d
                grpc_server_msg_received_total{grpc_method="Status",grpc_type="unary"} 99999
                """.formatted(fast, fast, fast + slow, fast + slow, requests);
    }

    @Test
    void ratesAreDifferencesBetweenTwoReadings() {
        assertThat(history.add(page(1000, 0, 0), 0).perSecond(TopColumn.RECEIVED))
                .isEmpty();
        assertThat(history.add(page(1100, 0, 0), 2 * SECOND).perSecond(TopColumn.RECEIVED))
                .contains(50.0);
        assertThat(history.add(page(1100, 0, 0), 3 * SECOND).perSecond(TopColumn.RECEIVED))
                .contains(0.0);
    }

    @Test
    void timesForgetWhatIsOlderThanAMinute() {
        history.add(page(0, 100, 0), 0);
        assertThat(history.add(page(0, 100, 50), 10 * SECOND).slowest(TopColumn.FSYNC_TIME))
                .hasValueSatisfying(time -> assertThat(time).isCloseTo(1.99, Offset.offset(0.01)));

        RecentMetrics later = history.add(page(0, 100, 50), 60 * SECOND);
        for (int second = 61; second < 80; second++) {
            later = history.add(page(0, 100 + second, 50), second * SECOND);
        }

        assertThat(later.slowest(TopColumn.FSYNC_TIME))
                .hasValueSatisfying(time -> assertThat(time).isLessThan(0.001));
    }

    @Test
    void ignoresBucketsWithoutAValidBound() {
        String bucket = TopColumn.FSYNC_TIME + "_bucket";
        String invalid = "%s 5\n%s{le=\"%s\"} 5\n".formatted(bucket, bucket, "x".repeat(100_000));
        history.add(invalid + page(0, 100, 0), 0);

        assertThat(history.add(invalid + page(0, 200, 0), SECOND).slowest(TopColumn.FSYNC_TIME))
                .hasValueSatisfying(time -> assertThat(time).isLessThan(0.001));
    }

    @Test
    void beginsAgainWhenTheMemberWasRestarted() {
        history.add(page(5000, 100, 0), 0);
        history.add(page(20, 5, 0), SECOND);

        RecentMetrics later = history.add(page(30, 6, 0), 2 * SECOND);

        assertThat(later.perSecond(TopColumn.RECEIVED)).contains(10.0);
        assertThat(later.slowest(TopColumn.FSYNC_TIME))
                .hasValueSatisfying(time -> assertThat(time).isLessThan(0.001));
    }
}
