package dev.quorate.adapter.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.base.failure.Failure;
import java.io.ByteArrayInputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class LoopbackTunnelTest {

    private final AtomicInteger opened = new AtomicInteger();

    private final LoopbackTunnel.FarEnd greeting = new LoopbackTunnel.FarEnd() {
        @Override
        public LoopbackTunnel.Link open() {
            opened.incrementAndGet();
            return new LoopbackTunnel.Link(
                    new ByteArrayInputStream(new byte[] {7}), OutputStream.nullOutputStream(), () -> {}, () -> false);
        }

        @Override
        public Optional<Failure> problem() {
            return Optional.empty();
        }
    };

    @Test
    void servesThisProcessAndNoOther() throws Exception {
        try (var tunnel = new LoopbackTunnel("member", greeting);
                var own = new Socket(
                        tunnel.entrance().getAddress(), tunnel.entrance().getPort())) {
            Process other = new ProcessBuilder("bash", "-c", "cat </dev/tcp/127.0.0.1/" + own.getPort()).start();

            assertThat(own.getInputStream().read()).isEqualTo(7);
            assertThat(other.getInputStream().readAllBytes()).isEmpty();
            assertThat(other.waitFor()).as("it has connected").isZero();
            assertThat(opened).hasValue(1);
        }
    }
}
