package dev.quorate.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cluster.log.LogLine;
import dev.quorate.cluster.log.LogReason;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QuotedSecretsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"level\":\"warn\",\"msg\":\"failed to verify flags\",\"error\":\"invalid value \\\"new\\\\nAWS_KEY=hunter2\\\\n\\\" for X\"}",
                "invalid value \"new\\nA=1\\nAWS_KEY=hunter2\" for flag -x",
                "{\"level\":\"fatal\",\"msg\":\"invalid\",\"error\":\"Get http://ann:hunter2@discovery/1\"}",
                "panic: invalid ETCD_DISCOVERY_PASSWORD=hunter2"
            })
    void anErrorIsQuotedWithoutItsSecrets(String line) {
        assertThat(LogReason.of(List.of(line))).contains("invalid").doesNotContain("hunter2");
        assertThat(LogLine.of(line).text()).contains("invalid").doesNotContain("hunter2");
    }

    @Test
    void aReasonIsNotTakenForASecret() {
        String line = "panic: bad token: initial-cluster-token=a has expired";

        assertThat(LogReason.of(List.of(line))).isEqualTo(line);
    }

    @Test
    void aSecretIsRemovedBeforeTheLineIsShortened() {
        String text = "failed " + "x".repeat(262) + " https://admin:hunter2hunter2hunter2hunter2@example.com";
        String structured = "{\"level\":\"error\",\"msg\":\"%1$s\",\"error\":\"%1$s\"}".formatted(text);

        assertThat(LogLine.of(text).text()).doesNotContain("hunter").contains("(removed)");
        assertThat(LogLine.of(structured).text()).doesNotContain("hunter").contains("(removed)");
    }
}
