package dev.quorate.diagnosis.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.diagnosis.reading.Readings;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.V2Keys;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientSetupChecksTest {

    private static final String URL = "https://10.0.0.1:2379";

    @Test
    void warnsOfV2Keys() {
        CheckOutcome outcome = run("v2-keys", URL, new V2Keys(List.of("/service"), Optional.empty()));

        assertThat(outcome.findings())
                .singleElement()
                .extracting(Finding::message)
                .asString()
                .contains("v2 API (/service)");
    }

    @Test
    void v2KeysThatCannotBeReadAreUnknown() {
        CheckOutcome outcome =
                run("v2-keys", URL, new V2Keys(List.of(), Optional.of(Failure.of(ExitCode.ERROR, "status 401"))));

        assertThat(outcome.gaps()).containsExactly(CheckGap.unknown("", "status 401"));
    }

    @ParameterizedTest
    @CsvSource({"https://0.0.0.0:2379, 1", "https://[::]:2379, 1", "https://10.0.0.0:2379, 0", "https://[::1]:2379, 0"})
    void warnsOfAWildcardAddressInAClientUrl(String url, int warnings) {
        assertThat(run("wildcard-client-url", url, V2Keys.NONE).findings()).hasSize(warnings);
    }

    private static CheckOutcome run(String id, String clientUrl, V2Keys keys) {
        var member = new MemberState(
                new Member(1, "etcd1", List.of(), List.of(clientUrl), false),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Duration.ZERO);
        var store = new Readings.Store(Optional.empty(), Optional.empty(), keys, Readings.Store.NONE.applications());
        return SampleReadings.outcome(
                id,
                new ClusterState(1, List.of(member), Optional.empty()),
                SampleReadings.of(store, Readings.Backups.NONE, Readings.Hosts.NONE),
                Instant.EPOCH);
    }
}
