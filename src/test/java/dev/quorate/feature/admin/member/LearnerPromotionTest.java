package dev.quorate.feature.admin.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdVersion;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LearnerPromotionTest {

    @ParameterizedTest
    @CsvSource({
        "3.4.45, true",
        "3.5.9, true",
        "3.5.30, true",
        "3.5.31, false",
        "3.5.100, false",
        "3.6.0, true",
        "3.6.9, true",
        "3.6.11, true",
        "3.6.12, false",
        "3.6.16, false",
        "3.7.0, false",
        "3.10.0, false"
    })
    void versionsAreComparedAsVersions(String version, boolean promotes) {
        assertThat(LearnerPromotion.in(EtcdVersion.parse(version).orElseThrow()))
                .isEqualTo(promotes);
    }
}
