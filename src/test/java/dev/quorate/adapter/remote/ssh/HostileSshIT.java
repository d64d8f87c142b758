package dev.quorate.adapter.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.remote.CommandOutput;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.testing.TimeBounds;
import dev.quorate.testing.hosts.HostileSshServer;
import dev.quorate.testing.hosts.OpenSshServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Servers that are broken, or mean harm: each ends the command, soon, with one reason. */
@Timeout(60)
class HostileSshIT {

    private static final SshLimits LIMITS = new SshLimits(Duration.ofSeconds(1), Duration.ofSeconds(1));
    private static final Duration SOON = Duration.ofSeconds(5);

    @TempDir
    Path home;

    @ParameterizedTest
    @EnumSource
    void aHandshakeEndsWithAReason(HostileSshServer.Mode mode) throws Exception {
        try (HostileSshServer server = HostileSshServer.start(mode, 1);
                SshHosts hosts = new SshHosts(SshQuestions.nobody(), Map.of("HOME", home.toString()), LIMITS)) {
            SshSettings settings = SshSettings.of(server.login());
            long begin = System.nanoTime();

            assertThatThrownBy(() -> hosts.host(settings).run(ShellCommand.reads("true")))
                    .isInstanceOf(OperatorException.class)
                    .message()
                    .contains("127.0.0.1")
                    .doesNotContain("null");
            assertThatThrownBy(() -> hosts.hostKey(settings)).isInstanceOf(OperatorException.class);

            TimeBounds.measureSince("SSH gives up on a broken server", begin, SOON);
        }
    }

    @Test
    void aBannerWithoutEndIsCalledOne() throws Exception {
        try (HostileSshServer server = HostileSshServer.start(HostileSshServer.Mode.SLOW_BANNER, 1);
                SshHosts hosts = new SshHosts(SshQuestions.nobody(), Map.of("HOME", home.toString()), LIMITS)) {
            assertThatThrownBy(() -> hosts.host(SshSettings.of(server.login())).run(ShellCommand.reads("true")))
                    .message()
                    .endsWith(" accepted the connection, but the SSH handshake did not finish within 2 s");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"ENDLESS_BANNER", "ENDLESS_LINE"})
    void aBannerOfAnyLengthIsNotRead(HostileSshServer.Mode mode) throws Exception {
        var withLongTimeout = new SshLimits(Duration.ofSeconds(30), Duration.ofSeconds(30));
        try (HostileSshServer server = HostileSshServer.start(mode, 1);
                SshHosts hosts =
                        new SshHosts(SshQuestions.nobody(), Map.of("HOME", home.toString()), withLongTimeout)) {
            assertThatThrownBy(() -> hosts.host(SshSettings.of(server.login())).run(ShellCommand.reads("true")))
                    .message()
                    .endsWith(": the server sent too much text without an SSH version string");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "yes, wrote more than 16 MiB on etcd1 and was stopped",
        "yes >&2, wrote more than 16 MiB on etcd1 and was stopped",
        "cat /dev/zero, wrote more than 16 MiB on etcd1 and was stopped",
        "echo This account is locked, status 0: This account is locked",
        "kill -9 $PPID, was lost",
        "echo quorate-process-group 99999999999999999999 >&2; exit 3, status 3",
        "echo quorate-process-group -1 >&2; exit 3, status 3",
        "exec >&- 2>&-; sleep 9, was lost during",
    })
    void aCommandThatIsAnotherThanAskedForEnds(String forced, String reason) throws Exception {
        try (OpenSshServer server = OpenSshServer.start(home.resolve("server"), "ForceCommand " + forced)) {
            LoopbackLogin login = new LoopbackLogin(server, home);
            try (SshHosts hosts = login.connections()) {
                Host host = hosts.host(login.settings().named("etcd1"));

                assertThatThrownBy(() -> host.run(ShellCommand.reads("true")).orThrow())
                        .isInstanceOf(OperatorException.class)
                        .hasMessageContaining(reason);
            }
        }
    }

    @Test
    void endlessOutputIsToldAndItsCommandEndedOnTheHost() throws Exception {
        try (OpenSshServer server = OpenSshServer.start(home.resolve("server"))) {
            LoopbackLogin login = new LoopbackLogin(server, home);
            Path running = home.resolve("running");
            try (SshHosts hosts = login.connections()) {
                Host host = hosts.host(login.settings().named("etcd1"));
                ShellCommand endless = ShellCommand.reads("sh", "-c", "echo $$ >" + running + "; yes");

                assertThatThrownBy(() -> host.run(endless))
                        .hasMessage("'a shell script' wrote more than 16 MiB on etcd1 and was stopped");

                assertThat(Path.of("/proc", Files.readString(running).strip())).doesNotExist();
                assertThat(host.run(ShellCommand.reads("echo", "still there")).text())
                        .isEqualTo("still there\n");
            }
        }
    }

    @Test
    void whatIsPassedOnMayBeAnyAmount() throws Exception {
        try (OpenSshServer server = OpenSshServer.start(home.resolve("server"))) {
            LoopbackLogin login = new LoopbackLogin(server, home);
            var passed = new AtomicLong();
            try (SshHosts hosts = login.connections()) {
                Host host = hosts.host(login.settings());

                int status = host.stream(ShellCommand.reads("head", "-c", "40000000", "/dev/zero"), counting(passed));

                assertThat(status).isZero();
                assertThat(passed).hasValue(40_000_000);
            }
        }
    }

    private static CommandOutput counting(AtomicLong passed) {
        return new CommandOutput() {
            @Override
            public void output(byte[] bytes) {
                passed.addAndGet(bytes.length);
            }

            @Override
            public void errors(byte[] bytes) {
                throw new AssertionError("no errors were written");
            }
        };
    }

    @Test
    void aLongBannerBeforeTheLoginKeepsNobodyOut() throws Exception {
        Path banner = Files.writeString(home.resolve("banner"), "welcome\n".repeat(3_000));
        try (OpenSshServer server = OpenSshServer.start(home.resolve("server"), "Banner " + banner)) {
            LoopbackLogin login = new LoopbackLogin(server, home);
            try (SshHosts hosts = login.connections()) {
                assertThat(hosts.host(login.settings())
                                .run(ShellCommand.reads("echo", "in"))
                                .text())
                        .isEqualTo("in\n");
            }
        }
    }
}
