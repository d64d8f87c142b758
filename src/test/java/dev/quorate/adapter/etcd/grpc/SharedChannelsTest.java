package dev.quorate.adapter.etcd.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.CachedClients;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.base.reading.ReadScope;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SharedChannelsTest {

    @Test
    void aPreviewAndARunUseOneConnectionWhichEndsWithTheCommand() throws IOException {
        try (var member = new ServerSocket(0, 5, InetAddress.ofLiteral("127.0.0.1"))) {
            member.setSoTimeout(30_000);
            var endpoints = List.of(new Endpoint("http://127.0.0.1:" + member.getLocalPort()));
            var settings = new EtcdSettings(
                    endpoints,
                    EtcdSettings.Tls.NONE,
                    Optional.empty(),
                    EtcdSettings.Timeouts.DEFAULT,
                    EtcdSettings.KeepAlive.DEFAULT);
            var clients = new GrpcClients();
            Socket first;

            try (var _ = ReadScope.open();
                    var run = new CachedClients(clients)) {
                try (var preview = CachedClients.forDryRun(clients)) {
                    preview.connect(settings).connectInAdvance(endpoints);
                    first = member.accept();
                }
                run.connect(settings).connectInAdvance(endpoints);

                member.setSoTimeout(500);
                assertThatThrownBy(member::accept).isInstanceOf(SocketTimeoutException.class);
            }
            try (first) {
                first.setSoTimeout(30_000);
                first.getInputStream().readAllBytes();
                assertThat(first.getInputStream().read()).isNegative();
            }
        }
    }
}
