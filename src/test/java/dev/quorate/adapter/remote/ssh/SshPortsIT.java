package dev.quorate.adapter.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.testing.TestPorts;
import dev.quorate.testing.hosts.OpenSshServer;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class SshPortsIT {

    private static final String LOOPBACK = "127.0.0.1";

    @ParameterizedTest
    @ValueSource(strings = {"no", "yes"})
    void carriesMoreConnectionsThanSshdAllowsSessions(String disabled, @TempDir Path home) throws Exception {
        try (var server =
                        OpenSshServer.start(home.resolve("server"), "DisableForwarding " + disabled, "MaxSessions 1");
                var member = new ServerSocket(0, 0, InetAddress.ofLiteral(LOOPBACK))) {
            var login = new LoopbackLogin(server, home);
            try (SshHosts hosts = login.connections()) {
                HostPorts ports = hosts.ports(login.settings());
                ForwardedConnection one = ports.open(LOOPBACK, member.getLocalPort());
                Socket ofOne = member.accept();
                ForwardedConnection two = ports.open(LOOPBACK, member.getLocalPort());
                Socket ofTwo = member.accept();

                assertExchanges(one, ofOne);
                assertExchanges(two, ofTwo);
                assertThat(hosts.host(login.settings()).output(ShellCommand.reads("echo", "room")))
                        .contains("room");
                assertThatThrownBy(() -> ports.probe(LOOPBACK, TestPorts.next(LOOPBACK)))
                        .isInstanceOf(ConnectException.class);

                one.close();
                ofTwo.close();
                assertThat(ofOne.getInputStream().read()).isNegative();
                assertThat(two.input().read()).isNegative();
            }
        }
    }

    private static void assertExchanges(ForwardedConnection client, Socket server) throws IOException {
        byte[] bytes = {0, -1, '\r', '\n', 4};
        client.output().write(bytes);
        client.output().flush();
        server.getOutputStream().write(server.getInputStream().readNBytes(bytes.length));

        // readNBytes(int) ends with a read of no bytes, on which sshj blocks.
        byte[] echoed = new byte[bytes.length];
        client.input().readNBytes(echoed, 0, echoed.length);
        assertThat(echoed).isEqualTo(bytes);
    }
}
