package dev.quorate.adapter.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.CommandNotes;
import dev.quorate.testing.hosts.OpenSshServer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real servers that ask for a one-time code. With the second key exchange, only the system's ssh can log in. */
@Tag("hosts")
@Timeout(120)
class SecondFactorIT {

    private static final String USUAL = "KexAlgorithms curve25519-sha256";
    private static final String KEY_AND_CODE = "publickey,keyboard-interactive";

    @TempDir
    private Path home;

    @BeforeEach
    void requireRoot() {
        Assumptions.assumeTrue(OpenSshServer.isRoot(), "only a server that root runs may use PAM");
    }

    @ParameterizedTest
    @ValueSource(strings = {USUAL, SystemSshIT.POST_QUANTUM})
    void asksOnceForAHostUnderAllItsNames(String exchange) throws Exception {
        var operator = new Answers("wrong", "code1");
        try (var server = OpenSshServer.withCodes(home.resolve("server"), KEY_AND_CODE, exchange, "MaxSessions 1");
                var hosts = new LoopbackLogin(server, home).asking(operator)) {
            SshSettings settings = new LoopbackLogin(server, home).settings().named("etcd1");

            for (SshSettings each : List.of(settings, settings.named("other"), settings.withSudo(Sudo.AUTO))) {
                assertThat(echo(hosts, each)).isEqualTo("in\n");
            }

            String question = "etcd1 (root@%s): %s ".formatted(server.knownAs(), OpenSshServer.CODE_PROMPT);
            assertThat(operator.asked()).containsExactly(question, "Incorrect, try again. " + question);
        }
    }

    @Test
    void asksOnceForAJumpHostAndGivesItsCodeToNoOtherHost() throws Exception {
        var operator = new Answers("code1", "code2", "code3");
        try (var jump = OpenSshServer.withCodes(home.resolve("jump"), KEY_AND_CODE);
                var first = OpenSshServer.withCodes(home.resolve("first"), "keyboard-interactive,publickey");
                var second = OpenSshServer.withCodes(home.resolve("second"), KEY_AND_CODE, SystemSshIT.POST_QUANTUM);
                var hosts = new LoopbackLogin(jump, home).asking(operator)) {
            new LoopbackLogin(jump, home).settings();
            List<SshSettings> members = new ArrayList<>();
            for (OpenSshServer each : List.of(first, second)) {
                members.add(new LoopbackLogin(each, home)
                        .settings()
                        .withAcceptNew(true)
                        .withJump(Optional.of(jump.login())));
            }

            assertThat(new ParallelWork(2).all(members, each -> echo(hosts, each)))
                    .containsExactly("in\n", "in\n");
            assertThat(operator.asked()).hasSize(3).doesNotHaveDuplicates();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {USUAL, SystemSshIT.POST_QUANTUM})
    void afterWrongCodesOnlyTheNextCommandAsksAgain(String exchange) throws Exception {
        var operator = new Answers("a", "b", "c", "code1");
        try (var server = OpenSshServer.withCodes(home.resolve("server"), KEY_AND_CODE, exchange);
                var unattended = new LoopbackLogin(server, home).connections();
                var hosts = new LoopbackLogin(server, home).asking(operator)) {
            SshSettings settings = new LoopbackLogin(server, home).settings();

            assertThatThrownBy(() -> echo(unattended, settings)).hasMessageEndingWith("which needs a terminal");
            try (var _ = new CommandNotes(_ -> {})) {
                for (int step = 0; step < 2; step++) {
                    assertThatThrownBy(() -> echo(hosts, settings))
                            .isInstanceOfSatisfying(
                                    OperatorException.class,
                                    e -> assertThat(e.failure().hint()).startsWith("test the login"));
                }
            }
            try (var _ = new CommandNotes(_ -> {})) {
                assertThat(echo(hosts, settings)).isEqualTo("in\n");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {USUAL, SystemSshIT.POST_QUANTUM})
    void twoSessionsAreEnoughForRelaysAndCommands(String exchange) throws Exception {
        var operator = new Answers("code1");
        try (var server = OpenSshServer.withCodes(
                        home.resolve("server"), KEY_AND_CODE, exchange, "MaxSessions 2", "DisableForwarding yes");
                var member = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"));
                var hosts = new LoopbackLogin(server, home).asking(operator)) {
            SshSettings settings = new LoopbackLogin(server, home).settings();
            for (String name : List.of("one", "two", "three")) {
                hosts.ports(settings.named(name)).open("127.0.0.1", member.getLocalPort());
            }

            assertThat(new ParallelWork(2)
                            .all(
                                    List.of(3, 3),
                                    seconds -> hosts.host(settings)
                                            .run(ShellCommand.reads("sleep", seconds))
                                            .status()))
                    .containsExactly(0, 0);
            assertThat(operator.asked()).hasSize(1);
        }
    }

    private static String echo(SshHosts hosts, SshSettings settings) throws InterruptedException {
        return hosts.host(settings).run(ShellCommand.reads("echo", "in")).text();
    }
}
