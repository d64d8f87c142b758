package dev.quorate.model.nodeconfig;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "grpc-keepalive-interval | 7200s   | 2h       | true",
                "grpc-keepalive-interval | 1h30m   | 90m      | true",
                "grpc-keepalive-interval | 0       | 0s       | true",
                "grpc-keepalive-interval | 7200s   | 7200ms   | false",
                "cipher-suites           | a,b     | b,a      | true",
                "cipher-suites           | a,b     | a        | false",
                "feature-gates           | A=true,B=false | B=false,A=true | true",
                "initial-cluster         | a=http://a:2380,b=http://b:2380 | b=http://b:2380,a=http://a:2380 | true",
                "auto-compaction-retention | 600s | 10m | true",
                "auto-compaction-retention | 1 | 1h | false",
                "name                    | 10m     | 600s     | false"
            })
    void meansTheSameInAnotherSpelling(String option, String one, String other, boolean same) {
        Setting setting = Setting.ofFlag(option).orElseThrow();

        assertThat(setting.meaning(one).equals(setting.meaning(other))).isEqualTo(same);
    }
}
