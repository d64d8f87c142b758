package dev.quorate.adapter.etcd.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.Tunnels;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class EndpointProbeTest {

    /** A timeout of 0 ms would be none at all for a socket. */
    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void endsWithLessThanAMillisecondToWait() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Endpoint endpoint = new Endpoint("http://127.0.0.1:" + silent.getLocalPort());
            TransportSecurity security = new TransportSecurity(EtcdSettings.Tls.NONE, Tunnels.NONE);

            EndpointProblem problem =
                    new EndpointProbe(endpoint, security, Duration.ofNanos(1), Duration.ofMillis(7)).probe();

            assertThat(problem.cause()).isNotEmpty();
        }
    }
}
