package dev.quorate.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.quorate.base.files.Sha256;
import dev.quorate.testing.ImitatedMachine;
import dev.quorate.testing.ImitatedMachine.Result;
import dev.quorate.testing.etcd.Shell;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A machine without apt gets a JDK from a mirror on loopback. A copy of the scripts has the checksum of the mirror's archive. */
class FetchJdkTest {

    private enum Fault {
        UNAVAILABLE,
        TRUNCATED,
        MISSING
    }

    private final Queue<Fault> faults = new ConcurrentLinkedQueue<>();
    private final Queue<String> requests = new ConcurrentLinkedQueue<>();

    @TempDir
    private Path home;

    private ImitatedMachine machine;
    private HttpServer mirror;

    @BeforeEach
    void prepare() throws IOException {
        machine = ImitatedMachine.with(home, "bash curl cut dirname grep gzip mkdir mktemp mv rm sha256sum tar");
        machine.script("bin/sleep", "");
        machine.script("bin/uname", "echo Linux x86_64");
        Shell.run(
                home,
                List.of("cp", "-R", Path.of("scripts/lib").toAbsolutePath().toString(), "lib"));
        mirror = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", this::respond);
        mirror.start();
    }

    @AfterEach
    void stop() {
        mirror.stop(0);
    }

    @ParameterizedTest
    @CsvSource({
        "Linux x86_64, x64_linux, bin",
        "Linux aarch64, aarch64_linux, bin",
        "Darwin x86_64, x64_mac, Contents/Home/bin",
        "Darwin arm64, aarch64_mac, Contents/Home/bin"
    })
    void unpacksTheArchiveForThisMachine(String system, String platform, String programs) throws Exception {
        machine.script("bin/uname", "echo " + system);
        publish(programs, "exit 0");
        pin(platform);

        Result result = fetch();

        assertThat(result.status()).as(result.error()).isZero();
        assertThat(Path.of(result.output().strip())).hasParent(cache());
        assertThat(Path.of(result.output().strip(), "bin/java")).isExecutable();
        assertThat(requests.remove())
                .matches("/jdk-(25[.\\d]+)%2B(\\d+)/OpenJDK25U-jdk_" + platform + "_hotspot_\\1_\\2\\.tar\\.gz");
    }

    @Test
    void neverRunsAnArchiveWithAnotherChecksum() throws Exception {
        publish("bin", ": >\"$HOME/ran\"");

        assertFails("does not have the expected checksum");
        assertThat(home.resolve("ran")).doesNotExist();
    }

    @Test
    void keepsNoJdkThatDoesNotRun() throws Exception {
        publish("bin", "exit 127");
        pin("x64_linux");

        assertFails("does not run on this machine");
    }

    @Test
    void triesAgainAfterPassingErrors() throws Exception {
        publish("bin", "exit 0");
        pin("x64_linux");
        faults.addAll(List.of(Fault.UNAVAILABLE, Fault.TRUNCATED));

        assertThat(fetch().status()).isZero();
        assertThat(requests).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource({"UNAVAILABLE, 4", "TRUNCATED, 4", "MISSING, 1"})
    void givesUpIfTheErrorStays(Fault fault, int attempts) throws Exception {
        publish("bin", "exit 0");
        faults.addAll(Collections.nCopies(10, fault));

        assertFails("cannot download OpenJDK25U");
        assertThat(requests).hasSize(attempts);
    }

    private void assertFails(String reason) throws Exception {
        Result result = fetch();

        assertThat(result.status()).isNotZero();
        assertThat(result.error()).contains(reason);
        assertThat(cache()).isEmptyDirectory();
    }

    private void publish(String programs, String java) throws IOException {
        machine.script("jdk/" + programs + "/java", java);
        Shell.run(home, List.of("tar", "-czf", "archive", "jdk"));
    }

    private void pin(String platform) throws IOException {
        Path pins = home.resolve("lib/jdk-checksums");
        String sum = Sha256.of(Files.readAllBytes(home.resolve("archive")));
        Files.writeString(pins, Files.readString(pins).replaceFirst("\\b[0-9a-f]{64}(?= .*" + platform + ")", sum));
    }

    private Result fetch() throws Exception {
        String url = "http://127.0.0.1:" + mirror.getAddress().getPort();
        return machine.run(Map.of("QUORATE_JDK_RELEASES", url), home + "/lib/fetch-jdk");
    }

    private Path cache() {
        return home.resolve(".cache/quorate/jdk");
    }

    private void respond(HttpExchange exchange) throws IOException {
        requests.add(exchange.getRequestURI().getRawPath());
        byte[] archive = Files.readAllBytes(home.resolve("archive"));
        Fault fault = faults.poll();
        try (exchange) {
            if (fault == Fault.UNAVAILABLE || fault == Fault.MISSING) {
                exchange.sendResponseHeaders(fault == Fault.MISSING ? 404 : 503, -1);
                return;
            }
            exchange.sendResponseHeaders(200, archive.length);
            exchange.getResponseBody().write(archive, 0, fault == null ? archive.length : archive.length / 2);
            exchange.getResponseBody().flush();
        }
    }
}
