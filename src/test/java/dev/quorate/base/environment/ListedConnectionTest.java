package dev.quorate.base.environment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.Tools;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Test;

class ListedConnectionTest {

    @Test
    void listsTheConnectionsOfThisProcessAndNoOthers() throws IOException {
        Tools.require("lsof");
        try (var server = new ServerSocket(0, 2, InetAddress.ofLiteral("127.0.0.1"));
                var own = new Socket("127.0.0.1", server.getLocalPort());
                var _ = server.accept()) {
            new ProcessBuilder("bash", "-c", "cat </dev/tcp/127.0.0.1/" + own.getPort()).start();

            try (Socket foreign = server.accept()) {
                assertThat(ListedConnection.all())
                        .contains(onLoopback(own.getLocalPort(), own.getPort()))
                        .doesNotContain(onLoopback(foreign.getPort(), own.getPort()));
            }
        }
    }

    @Test
    void readsTheAddressesOfMacOs() {
        assertThat(ListedConnection.parse("p7\nf8\nn*:80\nf9\nn[::127.0.0.1]:50001->[::127.0.0.1]:80\n"))
                .containsExactly(onLoopback(50001, 80));
    }

    private static ListedConnection onLoopback(int local, int remote) {
        return new ListedConnection(
                new InetSocketAddress("127.0.0.1", local), new InetSocketAddress("127.0.0.1", remote));
    }
}
