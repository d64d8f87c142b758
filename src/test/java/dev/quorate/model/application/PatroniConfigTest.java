package dev.quorate.model.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PatroniConfigTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"pause": true, "ttl": 45}      | true  | 45
        {"pause": "On", "ttl": "20"}    | true  | 20
        {"pause": 1, "ttl": "soon"}     | true  | 30
        {"pause": "off", "ttl": -5}     | false | 30
        {}                              | false | 30
        """)
    void isReadAsPatroniReadsIt(String json, boolean paused, long ttl) {
        PatroniConfig config = parse(json).orElseThrow();

        assertThat(config.paused()).isEqualTo(paused);
        assertThat(config.ttl()).hasSeconds(ttl);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "[]", "{} {}", "pause"})
    void isOneObject(String text) {
        assertThat(parse(text)).isEmpty();
    }

    private static Optional<PatroniConfig> parse(String text) {
        return PatroniConfig.parse(text.getBytes(StandardCharsets.UTF_8));
    }
}
