package dev.quorate.diagnosis.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostEvidenceTest {

    @ParameterizedTest
    @CsvSource({"100, 0", "108, 0", "168, 60", "40, -60"})
    void aSlowAnswerIsNotAWrongClock(long onHost, long ahead) {
        assertThat(HostEvidence.ahead(
                        Instant.ofEpochSecond(onHost), Instant.ofEpochSecond(100), Instant.ofEpochSecond(108)))
                .hasSeconds(ahead);
    }
}
