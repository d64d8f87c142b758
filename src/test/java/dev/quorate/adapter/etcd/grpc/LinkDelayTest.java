package dev.quorate.adapter.etcd.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class LinkDelayTest {

    @Test
    void theFastestConnectionDecidesAndALostPacketAddsLittle() {
        var delay = new LinkDelay();
        assertThat(delay.allowance()).isZero();

        delay.connected(Duration.ofMillis(1400));
        assertThat(delay.allowance()).hasSeconds(6);

        delay.connected(Duration.ofMillis(400));
        delay.connected(Duration.ofMillis(1400));
        assertThat(delay.allowance()).hasSeconds(4);

        delay.connected(Duration.ofMillis(2));
        assertThat(delay.allowance()).isZero();
    }
}
