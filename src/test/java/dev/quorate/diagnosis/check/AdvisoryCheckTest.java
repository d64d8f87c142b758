package dev.quorate.diagnosis.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.diagnosis.reading.Readings;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.testing.FakeCluster;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdvisoryCheckTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3.5.30 | upgrade to 3.7.5; if you must stay on 3.5, 3.5.37 fixes \\d+ of them, but not this one;.*
            3.5.1  | upgrade to 3.7.5; if you must stay on 3.5, 3.5.37 fixes \\d+ of them, including this one;.*
            3.7.0  | upgrade to 3.7.5; for details.*
            3.6.18 | upgrade to 3.7.5; for details.*
            """)
    void saysWhetherTheUpgradeFixesTheBugThatItNames(String version, String remedy) throws Exception {
        FakeCluster fake = new FakeCluster("a:2379")
                .member(1, "a", "a:2379")
                .running(version)
                .answering("a:2379", 1, 1, 9);
        assertThat(SampleReadings.outcome(
                                "known-bug",
                                ClusterProbe.require(fake, EtcdSettings.Timeouts.DEFAULT),
                                Readings.NONE,
                                Instant.EPOCH)
                        .findings())
                .singleElement()
                .extracting(Finding::remedy)
                .asString()
                .matches(remedy);
    }
}
