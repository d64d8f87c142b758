package dev.quorate.change.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdVersion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RevisionBumpTest {

    @ParameterizedTest
    @CsvSource({"3.4.26, 4", "3.4.27, 1016", "3.5.9, 4", "3.5.10, 1016", "3.6.0, 1016"})
    void addsToTheHighestRevisionOrWarns(String version, long expected) {
        var bump = new RevisionBump(1000, 16, EtcdVersion.parse(version).orElseThrow());

        assertThat(bump.raised(4)).isEqualTo(expected);
        assertThat(bump.warning().isPresent()).isEqualTo(expected == 4);
        assertThat(bump.outcome(4)).contains(expected == 4 ? "cannot raise" : "raised to 1016");
        assertThat(bump.text().startsWith("without")).isEqualTo(expected == 4);
    }

    @Test
    void neverOverflows() {
        long half = Long.MAX_VALUE / 2;

        assertThat(new RevisionBump(half, half + 9, new EtcdVersion(3, 6, 0)).raised(4))
                .isGreaterThan(half + 9);
    }
}
