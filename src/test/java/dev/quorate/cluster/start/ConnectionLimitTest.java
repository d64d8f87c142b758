package dev.quorate.cluster.start;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.adapter.remote.local.LocalHost;
import dev.quorate.adapter.remote.local.Supervisor;
import dev.quorate.base.time.Sleeper;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.testing.FakeHost;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConnectionLimitTest {

    private final Host here = new LocalHost("this machine", new Supervisor(Map.of(), Sleeper.real()));

    @Test
    void findsAProcessWhoseSocketsLeaveOnlyTheReserve() throws Exception {
        assertThat(check(154).obstacles())
                .singleElement()
                .extracting(HostFact::what)
                .asString()
                .contains("it has 4 connections, and its limit of open files is 154");
        assertThat(check(155).obstacles()).isEmpty();
    }

    @Test
    void aProcessThatCannotBeInspectedIsUnknown() throws InterruptedException {
        FakeHost host = new FakeHost("etcd1")
                .answering(ShellScript.file("count-sockets", "count").reads(1L).line(), 2, "", "Permission denied");

        assertThat(ConnectionLimit.check(host, 1).unchecked())
                .singleElement()
                .asString()
                .contains("Permission denied");
    }

    private StartRequirements.Result check(int limit) throws Exception {
        try (var server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            String script =
                    "ulimit -n $1; for i in 3 4 5 6; do eval \"exec $i<>/dev/tcp/127.0.0.1/$2\"; done; echo; exec cat";
            Process process = new ProcessBuilder(
                            "bash",
                            "-c",
                            script,
                            "bash",
                            Integer.toString(limit),
                            Integer.toString(server.getLocalPort()))
                    .start();
            try {
                assertThat(process.getInputStream().read()).isEqualTo('\n');
                return ConnectionLimit.check(here, process.pid());
            } finally {
                process.destroyForcibly().onExit().join();
            }
        }
    }
}
