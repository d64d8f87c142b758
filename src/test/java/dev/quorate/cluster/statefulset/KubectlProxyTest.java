package dev.quorate.cluster.statefulset;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.kubernetes.Kubectl;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The pod has the UID {@code direct} for {@code kubectl get}. */
class KubectlProxyTest {

    @TempDir
    private Path directory;

    private ServerSocketChannel server;
    private Kubectl kubectl;
    private volatile String response = "200 OK\r\n\r\n{\"uid\":\"proxied\"}\n";

    @BeforeEach
    void startProxy() throws Exception {
        server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                .bind(UnixDomainSocketAddress.of(directory.resolve("api")));
        Thread.startVirtualThread(this::serve);
        new FakeKubectl(directory).with("config", "first").with("kubectl", """
        #!/bin/sh
        if [ "$4" = proxy ]; then echo "$*" >"${0%/*}/arguments"; echo "Starting to serve on ${0%/*}/api"; else echo '{"uid":"direct"}'; fi
        """);
        kubectl = new Kubectl(
                directory.resolve("kubectl").toString(), Optional.of(directory.resolve("config")), "prod", "shop");
        assertThat(uid("pod")).isEqualTo("direct");
    }

    @AfterEach
    void stopProxy() throws IOException {
        server.close();
    }

    @Test
    void isNotUsedForSecretsOrAfterTheKubeconfigHasChanged() throws Exception {
        assertThat(uid("pod")).isEqualTo("proxied");
        assertThat(uid("secret")).isEqualTo("direct");

        Files.writeString(directory.resolve("config"), "another Kubernetes");

        assertThat(uid("pod")).isEqualTo("direct");
    }

    @Test
    void keepsThePathOfTheServer() throws Exception {
        assertThat(uid("pod")).isEqualTo("proxied");

        assertThat(directory.resolve("arguments")).content().contains("--append-server-path");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        404 | {"reason":"NotFound","details":{"name":"etcd-0"}} | missing
        404 | {"message":"no such route"}                       | direct
        403 | {"reason":"Forbidden"}                            | direct
        200 | {"uid":"cut off                                   | direct
        """)
    void leavesEveryUnclearResponseToKubectl(int status, String body, String expected) throws Exception {
        response = status + " Text\r\n\r\n" + body + "\n";

        assertThat(uid("pod")).isEqualTo(expected);
    }

    private String uid(String kind) throws InterruptedException {
        return kubectl.get(kind, "etcd-0").map(found -> found.text("uid")).orElse("missing");
    }

    private void serve() {
        while (server.isOpen()) {
            try (SocketChannel client = server.accept()) {
                client.read(ByteBuffer.allocate(4096));
                client.write(StandardCharsets.UTF_8.encode("HTTP/1.0 " + response));
            } catch (IOException _) {
                // the test has ended
            }
        }
    }
}
