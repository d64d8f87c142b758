package dev.quorate.diagnosis.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnexplainedWorkTest {
    @ParameterizedTest
    @CsvSource({
        "etcd_debugging_mvcc_watcher_total 9, BACKGROUND_WORK",
        "etcd_debugging_mvcc_watcher_total 2000, WATCHES",
        "etcd_debugging_mvcc_current_revision 500, ''",
        "grpc_server_msg_received_total 500, ''"
    })
    void cpuTimeWithoutRequestsOrWritesIsASign(String metric, String topics) {
        Traffic traffic = SampleTraffic.of("process_cpu_seconds_total 0.5", metric);
        var load = new MemberLoad(
                "etcd1", false, traffic, Optional.empty(), SlowLog.NONE, Optional.empty(), Optional.empty());

        assertThat(load.findings().stream().map(Bottleneck::topic).collect(Collectors.joining(" ")))
                .isEqualTo(topics);
        assertThat(traffic.strained()).isEqualTo(!topics.isEmpty());
    }
}
