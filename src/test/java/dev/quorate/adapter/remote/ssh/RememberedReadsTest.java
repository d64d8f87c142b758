package dev.quorate.adapter.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.reading.ReadScope;
import dev.quorate.base.time.Polling;
import dev.quorate.base.time.Sleeper;
import dev.quorate.base.time.WorkingClock;
import dev.quorate.testing.Waits;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The host is a shell of this machine. */
class RememberedReadsTest {

    @TempDir
    Path directory;

    private final SshHost host = new SshHost(
            "etcd1",
            "a shell",
            new HostAccess(),
            () -> new HostAccess.Open(
                    new Runner(new ProgramTransport(
                            "etcd1", line -> new ProcessBuilder("setsid", "-w", "sh", "-c", line))),
                    new Elevation.None()),
            true);

    @AfterEach
    void close() {
        host.close();
    }

    /** Prints how often it has run. */
    private ShellCommand counter(String name) {
        return new ShellScript("count", "echo >>\"$1\"; wc -l <\"$1\"").reads(directory.resolve(name));
    }

    private int count(String name) throws InterruptedException {
        return Integer.parseInt(host.output(counter(name)).strip());
    }

    @Test
    void remembersOnlyWithinAScope() throws Exception {
        try (var _ = ReadScope.open()) {
            assertThat(ParallelWork.onHosts(List.of("a", "a", "a"), this::count))
                    .containsOnly(1);
        }
        assertThat(List.of(count("a"), count("a"))).containsExactly(2, 3);
    }

    @Test
    void forgetsAtAChangeAWaitAndAnAnswer() throws Exception {
        try (var _ = ReadScope.open()) {
            count("a");
            host.run(ShellCommand.changes("false"));
            assertThat(count("a")).isEqualTo(2);
            host.stream(ShellCommand.changes("true"), new CollectedOutput());
            assertThat(count("a")).isEqualTo(3);
            Sleeper.real().sleep(Duration.ZERO);
            assertThat(count("a")).isEqualTo(4);
            new WorkingClock(Clock.systemUTC()).during(() -> "yes");
            assertThat(count("a")).isEqualTo(5);
            host.run(ShellCommand.changes("true").renewing().unremembered());
            assertThat(count("a")).as("after the renewal of a lease").isEqualTo(5);
        }
    }

    @Test
    void pollsAndDoubleReadingsAskTheHost() throws Exception {
        try (var _ = ReadScope.open()) {
            count("a");
            assertThat(new Polling(_ -> {}, Duration.ZERO, Duration.ZERO).until(() -> count("a") == 2))
                    .isTrue();
            Pending.Work<List<Integer>> twice = () -> List.of(count("a"), count("a"));
            assertThat(host.once("twice", twice)).containsExactly(3, 4);
            assertThat(host.once("twice", twice)).containsExactly(3, 4);
        }
    }

    @Test
    void readsATopicAgainTogetherAndKeepsEachStatus() throws Exception {
        ShellCommand failing = new ShellScript("fail", "echo denied >&2; exit 7").reads();
        try (var _ = ReadScope.about("preview")) {
            count("a");
            host.run(failing);
            count("b");
            ReadScope.forget();

            assertThat(count("a")).isEqualTo(2);
            Waits.await("the read in the background").until(() -> Files.size(directory.resolve("b")) == 2);
            assertThat(count("b")).isEqualTo(2);
            assertThat(host.run(failing).status()).isEqualTo(7);
            assertThat(host.run(failing).errorText()).isEqualTo("denied\n");
        }
    }

    @Test
    void aReadThatHangsFailsAlone() throws Exception {
        Path hangs = directory.resolve("hangs");
        ShellCommand disk = new ShellScript("read the disk", "[ ! -e \"$1\" ] || sleep 60")
                .reads(hangs)
                .within(Duration.ofSeconds(3));
        try (var _ = ReadScope.about("preview")) {
            count("a");
            host.run(disk);
            count("b");
            Files.createFile(hangs);
            ReadScope.forget();

            assertThat(List.of(count("a"), count("b"))).containsOnly(2);
            assertThatThrownBy(() -> host.run(disk)).hasMessageContaining("did not finish within 3 s");
        }
    }

    @Test
    void keepsNoPrivateKey() throws Exception {
        Path key = Files.writeString(directory.resolve("key"), "-----END EC PRIVATE KEY-----");
        try (var _ = ReadScope.open()) {
            host.files().read(key);
            Files.writeString(key, "other");

            assertThat(host.files().read(key)).asString().isEqualTo("other");
        }
    }
}
