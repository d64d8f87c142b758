package dev.quorate.adapter.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.testing.Tools;
import dev.quorate.testing.Waits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands in long-lived shells of this machine. A session is one start of the local program. */
@Timeout(60)
class CommandShellTest {

    private final AtomicInteger sessions = new AtomicInteger();

    @TempDir
    private Path directory;

    private ProgramHost program;

    private Host hostWith(String shell) throws IOException {
        Files.copy(Tools.require(shell), directory.resolve("sh"));
        program = new ProgramHost("etcd1", line -> {
            sessions.incrementAndGet();
            return new ProcessBuilder(
                    "sh", "-c", "echo welcome; PATH=$0:$PATH; exec sh -c \"$1\"", directory.toString(), line);
        });
        return program.host();
    }

    @AfterEach
    void close() {
        program.close();
    }

    private static ShellCommand script(String text) {
        return ShellCommand.reads("sh", "-c", text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"dash", "bash", "busybox"})
    void oneSessionCarriesAnyBytesAndStatus(String shell) throws Exception {
        Host host = hostWith(shell);
        byte[] input = new byte[20_000];
        new Random(1).nextBytes(input);
        input[0] = '-';

        assertThat(host.run(ShellCommand.reads("cat").withInput(input)).output())
                .isEqualTo(input);
        assertThat(host.run(script("cat >&2").withInput(input)).errors()).isEqualTo(input);
        assertThat(host.run(script("exit 255").withInput(input)).status()).isEqualTo(255);
        assertThat(host.run(ShellCommand.reads("printf", "%s|", "it's\n}", "größe", ""))
                        .text())
                .isEqualTo("it's\n}|größe||");
        CommandResult killed = host.run(script("kill -9 0"));
        assertThat(killed.status()).isEqualTo(137);
        assertThat(killed.errors()).isEmpty();
        assertThat(host.run(ShellCommand.reads("cat")).output()).isEmpty();
        assertThat(sessions).hasValue(1);
    }

    @Test
    void aWordWithANulIsRefused() throws Exception {
        Host host = hostWith("dash");

        assertThatThrownBy(() -> host.run(ShellCommand.reads("echo", "a\0b"))).hasMessageContaining("NUL character");
    }

    @Test
    void lateOutputBelongsToItsOwnCommand() throws Exception {
        Host host = hostWith("dash");

        assertThat(host.run(script("(sleep 0.2; echo late) &")).text()).isEqualTo("late\n");
        assertThat(host.run(script("sleep 5 >/dev/null 2>&1 &").within(Duration.ofSeconds(4)))
                        .status())
                .isZero();
        assertThat(host.run(script("echo next")).text()).isEqualTo("next\n");
    }

    @Test
    void theInputIsInNoArgumentAndNoEnvironment() throws Exception {
        byte[] secret = MarkedStream.randomMark().getBytes(StandardCharsets.US_ASCII);
        ShellCommand list = script("cat /proc/[0-9]*/cmdline; env").withInput(secret);

        assertThat(hostWith("dash").run(list).text())
                .contains("cmdline; env")
                .doesNotContain(new String(secret, StandardCharsets.US_ASCII));
    }

    @Test
    void aReadIsRepeatedIfItsShellHadExited() throws Exception {
        Host host = hostWith("dash");
        killShell(host);

        assertThat(host.run(script("echo again")).text()).isEqualTo("again\n");
    }

    @Test
    void aChangeRunsOnceIfItsShellExitedLongBefore() throws Exception {
        Host host = hostWith("dash");
        Path runs = directory.resolve("runs");
        killShell(host);
        Thread.sleep(1100);

        host.run(ShellCommand.changes("sh", "-c", "echo run >>\"$0\"", runs)).orThrow();

        assertThat(runs).hasContent("run");
    }

    @Test
    void aChangeWhoseShellIsLostIsNotRepeated() throws Exception {
        Host host = hostWith("dash");
        Path runs = directory.resolve("runs");
        ShellCommand change =
                ShellCommand.changes("sh", "-c", "echo run >>\"$0\"; kill -9 -$1", runs, shellGroup(host));

        assertThatThrownBy(() -> host.run(change))
                .isInstanceOfSatisfying(
                        OperatorException.class,
                        lost -> assertThat(lost.failure().hint())
                                .startsWith("the operation may or may not have finished"));
        assertThat(runs).hasContent("run");
    }

    /** The exit status still arrives, because it is on standard error. */
    @Test
    void outputThatIsCutOffIsNeverAResult() {
        program = new ProgramHost("etcd1", line -> {
            sessions.incrementAndGet();
            return new ProcessBuilder(
                    "bash", "-c", "exec sh -c \"$0\" > >(sed -u /second/Q; exec cat >/dev/null)", line);
        });

        assertThatThrownBy(() -> program.host().run(ShellCommand.changes("printf", "first\\nsecond\\n")))
                .hasMessageContaining("closed before the command finished");
        assertThat(sessions).hasValue(1);
    }

    @Test
    void closingEndsTheShell() throws Exception {
        long group = shellGroup(hostWith("dash"));

        program.close();

        awaitExit(group);
    }

    private static void killShell(Host host) throws Exception {
        long group = shellGroup(host);
        ProcessHandle.of(group).orElseThrow().destroyForcibly();
        awaitExit(group);
    }

    /** The shell leads its own process group. */
    private static long shellGroup(Host host) throws InterruptedException {
        return Long.parseLong(
                host.run(script("cut -d' ' -f5 /proc/$PPID/stat")).text().strip());
    }

    private static void awaitExit(long process) {
        Waits.await("the shell has exited").until(() -> !Files.exists(Path.of("/proc/" + process, "exe")));
    }
}
