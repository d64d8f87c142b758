package dev.quorate.adapter.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.testing.TestPorts;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The real script on this machine. A session is one start of the local program. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PortRelayTest {

    private static final String LOOPBACK = "127.0.0.1";

    private final AtomicInteger sessions = new AtomicInteger();
    private final PortRelay relay = new PortRelay();
    private final Runner runner = new Runner(new ProgramTransport("etcd1", line -> {
        sessions.incrementAndGet();
        return new ProcessBuilder("sh", "-c", line);
    }));

    @AutoClose
    private final ServerSocket member;

    PortRelayTest() throws IOException {
        member = new ServerSocket(0, 0, InetAddress.ofLiteral(LOOPBACK));
    }

    private ForwardedConnection open() throws IOException, InterruptedException {
        return relay.open(runner, LOOPBACK, member.getLocalPort());
    }

    @Test
    void aConnectionThatIsNotReadLosesNothingAndHoldsUpNoOther() throws Exception {
        byte[] large = new byte[12 << 20];
        new Random(1).nextBytes(large);
        try (var slow = open();
                Socket ofSlow = member.accept();
                var other = open();
                Socket ofOther = member.accept()) {
            Thread.startVirtualThread(new FutureTask<>(() -> {
                ofSlow.getOutputStream().write(large);
                ofSlow.shutdownOutput();
                return true;
            }));

            for (int value = 0; value < 256; value++) {
                ofOther.getOutputStream().write(value);
                assertThat(other.input().read()).isEqualTo(value);
            }
            byte[] request = Arrays.copyOf(large, 100_000);
            other.output().write(request);

            assertThat(ofOther.getInputStream().readNBytes(request.length)).isEqualTo(request);
            assertThat(Arrays.mismatch(slow.input().readAllBytes(), large)).isNegative();
            assertThat(sessions).hasValue(1);
        }
    }

    @Test
    void theSessionOutlivesARefusalAndEndsWithItsLastConnection() throws Exception {
        ForwardedConnection first = open();
        ForwardedConnection last = open();
        try (Socket ofFirst = member.accept();
                Socket ofLast = member.accept()) {
            assertThatThrownBy(() -> relay.open(runner, LOOPBACK, TestPorts.next(LOOPBACK)))
                    .isInstanceOf(ConnectException.class);
            first.close();
            assertThat(ofFirst.getInputStream().read()).isNegative();
            ofLast.getOutputStream().write(7);
            assertThat(last.input().read()).isEqualTo(7);

            last.close();
            assertThat(ofLast.getInputStream().read()).isNegative();
        }
        open().close();
        assertThat(sessions).hasValue(2);
    }
}
