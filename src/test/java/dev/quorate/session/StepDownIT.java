package dev.quorate.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.Program.Result;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member of a TLS cluster is advertised at a plain URL where somebody listens in. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StepDownIT {

    @TempDir
    private Path home;

    private final ByteArrayOutputStream heard = new ByteArrayOutputStream();
    private ServerSocket spy;
    private EtcdCluster etcd;

    @BeforeAll
    void start(@TempDir Path first) throws IOException {
        home = first;
        spy = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
        Thread.ofVirtual().start(this::listen);
        etcd = EtcdCluster.of(EtcdBinaries.V3_5)
                .serverTls()
                .with("--advertise-client-urls=http://127.0.0.1:" + spy.getLocalPort())
                .start();
        program().run("user", "add", "root", "--new-user-password=hunter2");
        program().run("user", "grant-role", "root", "root");
        program().run("auth", "enable");
        assertThat(heard.size()).isZero();
    }

    @BeforeEach
    void forgetWhatWasHeard() {
        heard.reset();
    }

    @AfterAll
    void stop() throws IOException {
        etcd.close();
        spy.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "status",
                "endpoint status --cluster",
                "endpoint health --cluster",
                "endpoint hashkv --cluster",
                "defrag --cluster",
                "alarm list",
                "@etcd1 get k",
                "@cluster get k",
                "@cluster endpoint status",
                "--at etcd1 put k v",
            })
    void nothingIsSentThere(String line) {
        Result result = program()
                .run(Stream.concat(Stream.of("--user=root:hunter2"), Stream.of(line.split(" ")))
                        .toArray(String[]::new));

        assertThat(heard.toString(StandardCharsets.ISO_8859_1)).isEmpty();
        assertThat(String.join("\n", result.error())).doesNotContain("internal error", "hunter2");
    }

    /** What is said to the listener needs no password to be worth hearing. */
    @Test
    void norWithoutALogin() {
        Result result = program().run("@etcd1", "put", "k", "v");

        assertThat(heard.size()).isZero();
        assertThat(result.status()).isNotZero();
    }

    @Test
    void anEndpointGivenInTheClearNextToOthersGetsNoPasswordEither() {
        String plain = "http://127.0.0.1:" + spy.getLocalPort();
        String both = plain + "," + etcd.endpoints().getFirst().text();

        Result got = new Program(home)
                .run(
                        "--endpoints=" + both,
                        "--cacert=" + etcd.certificates().authority(),
                        "--user=root:hunter2",
                        "get",
                        "k");

        assertThat(got.error()).isEmpty();
        assertThat(got.status()).isZero();
        assertThat(heard.size()).isZero();
    }

    private Program program() {
        return new Program(home).withLeadingOptions(etcd.etcdctlFlags());
    }

    private void listen() {
        while (!spy.isClosed()) {
            try (Socket client = spy.accept()) {
                client.setSoTimeout(500);
                client.getInputStream().transferTo(heard);
            } catch (IOException clientHasGone) {
                // the next one may come
            }
        }
    }
}
