package dev.quorate.adapter.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.testing.hosts.TestHosts;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What only whole hosts have: sudo, and a power switch. */
@Tag("hosts")
@Timeout(600)
class RealHostIT {

    private static TestHosts hosts;

    @TempDir
    private Path home;

    private SshFixture fixture;
    private @Nullable SshHosts connections;

    @BeforeAll
    static void boot() {
        hosts = TestHosts.fresh(3);
    }

    @BeforeEach
    void prepare() {
        fixture = new SshFixture(hosts, home);
    }

    @AfterEach
    void disconnect() {
        if (connections != null) {
            connections.close();
        }
    }

    @Test
    void becomesRootWithAndWithoutPassword() throws Exception {
        Answers operator = new Answers("wrong", "ops-password");

        assertThat(userOf(operator, ops().withSudo(Sudo.AUTO))).isEqualTo("root");
        assertThat(operator.asked()).hasSize(2);
        assertThat(operator.asked().get(0)).startsWith("sudo password for etcd1 (ops@");
        assertThat(operator.asked().get(1)).startsWith("Incorrect, try again. sudo password for etcd1 (ops@");
        connections.close();
        assertThat(userOf(
                        SshQuestions.nobody(),
                        fixture.settings("etcd1", "deploy").withSudo(Sudo.AUTO)))
                .isEqualTo("root");
        assertThatThrownBy(() -> userOf(SshQuestions.nobody(), ops().withSudo(Sudo.AUTO)))
                .hasMessageStartingWith("sudo needs a password for etcd1 (ops@");
        assertThatThrownBy(() -> userOf(new Answers("a", "b", "c"), ops().withSudo(Sudo.AUTO)))
                .hasMessageStartingWith("sudo rejected the password of etcd1 (ops@");
    }

    @Test
    void findsProgramsThatTheSecurePathOfSudoOmits() throws Exception {
        connections = fixture.connections();
        Host host = connections.host(fixture.settings("etcd1", "deploy").withSudo(Sudo.AUTO));
        try {
            hosts.run(
                    "etcd1",
                    "sh",
                    "-c",
                    "echo 'Defaults secure_path=/sbin:/bin:/usr/sbin:/usr/bin' >/etc/sudoers.d/path");
            hosts.run("etcd1", "cp", "/usr/bin/whoami", "/usr/local/bin/kubeadm");

            assertThat(host.run(ShellCommand.reads("kubeadm")).orThrow().text()).isEqualTo("root\n");
        } finally {
            hosts.run("etcd1", "rm", "-f", "/etc/sudoers.d/path", "/usr/local/bin/kubeadm");
        }
    }

    @Test
    void namesWhatKeepsSudoFromWorkingAndAsksForNoPassword() throws Exception {
        SshSettings deploy = fixture.settings("etcd1", "deploy").withSudo(Sudo.AUTO);
        try {
            hosts.run("etcd1", "sh", "-c", "echo 'Defaults requiretty' >/etc/sudoers.d/tty");
            for (SshSettings user : List.of(deploy, ops().withSudo(Sudo.AUTO))) {
                assertThatThrownBy(() -> userOf(new Answers(), user)).hasMessageEndingWith("sudoers sets requiretty");
            }
            hosts.run("etcd1", "sh", "-c", "echo 'Defaults:deploy !requiretty' >>/etc/sudoers.d/tty");
            assertThat(userOf(new Answers(), deploy)).isEqualTo("root");
            hosts.run("etcd1", "chmod", "u-s", "/usr/bin/sudo");
            assertThatThrownBy(() -> userOf(new Answers(), deploy))
                    .hasMessageStartingWith("sudo fails for etcd1 (deploy@")
                    .hasMessageContaining("setuid bit");
        } finally {
            hosts.run("etcd1", "sh", "-c", "rm -f /etc/sudoers.d/tty; chmod u+s /usr/bin/sudo");
        }
    }

    @Test
    void takesThePasswordThatALineGivesAndAsksNobody() throws Exception {
        connections = fixture.connections();
        SudoPasswords passwords = connections.sudoPasswords();
        Host host = connections.host(ops().withSudo(Sudo.AUTO));

        assertThatThrownBy(() -> passwords.during(given("wrong"), () -> user(host)))
                .hasMessageMatching("sudo for etcd1 \\(ops@.*\\) rejected the password from a file");
        passwords.during(given("ops-password"), () -> assertThat(user(host)).isEqualTo("root"));
        connections.close();
        assertThatThrownBy(() -> user(connections.host(ops().withSudo(Sudo.AUTO))))
                .hasMessageStartingWith("sudo needs a password for etcd1 (ops@");
    }

    /** etcd1 has sudo, and etcd2 has sudo-rs. */
    @ParameterizedTest
    @ValueSource(strings = {"etcd1", "etcd2"})
    void aWrongPasswordIsOneAttemptOnOneHostForAllLines(String name) throws Exception {
        connections = fixture.connections();
        SudoPasswords passwords = connections.sudoPasswords();
        List<String> names = List.of(name, "etcd3");
        List<Host> both = names.stream()
                .map(each -> connections.host(fixture.settings(each, "ops").withSudo(Sudo.AUTO)))
                .toList();
        names.forEach(this::countAttempts);
        try {
            for (int line = 0; line < 2; line++) {
                passwords.during(
                        given("wrong"),
                        () -> both.forEach(host -> assertThatThrownBy(() -> user(host))
                                .hasMessageMatching("sudo for " + name + " .* rejected the password from a file")));
            }

            assertThat(names.stream().map(this::attempts)).containsExactly(1L, 0L);
            passwords.during(
                    given("ops-password"),
                    () -> assertThat(user(both.getFirst())).isEqualTo("root"));

            hosts.run(name, "sh", "-c", "echo ops:changed | chpasswd");
            for (int session = 0; session < 3; session++) {
                assertThatThrownBy(() ->
                                both.getFirst().run(ShellCommand.reads("cat").withInput(new byte[100_000])))
                        .hasMessageMatching(".*(rejected the|needs a) password.*");
            }
            assertThat(attempts(name)).isEqualTo(1);
        } finally {
            names.forEach(each ->
                    hosts.run(each, "sh", "-c", "mv /etc/common-auth /etc/pam.d; echo ops:ops-password | chpasswd"));
        }
    }

    private void countAttempts(String name) {
        hosts.run(name, "sh", "-c", """
                cp /etc/pam.d/common-auth /etc; faillock --user ops --reset
                printf 'auth %s\\n' 'required pam_faillock.so preauth' '[success=1 default=bad] pam_unix.so' \\
                    '[default=die] pam_faillock.so authfail' 'sufficient pam_faillock.so authsucc' >/etc/pam.d/common-auth
                """);
    }

    private long attempts(String name) {
        return hosts.run(name, "faillock", "--user", "ops")
                .lines()
                .filter(line -> line.endsWith(" V"))
                .count();
    }

    @Test
    void whoeverGaveUpOnOneHostIsNotAskedOnTheNext() {
        Answers operator = new Answers("a", "b", "c");
        connections = fixture.asking(operator);

        assertThatThrownBy(() -> user(connections.host(ops().withSudo(Sudo.AUTO))))
                .hasMessageStartingWith("sudo rejected the password of etcd1");
        assertThatThrownBy(() ->
                        user(connections.host(fixture.settings("etcd2", "ops").withSudo(Sudo.AUTO))))
                .hasMessageStartingWith("no sudo password was entered for etcd2");
        assertThat(operator.asked()).hasSize(3);
    }

    private static Optional<SudoPasswords.Given> given(String password) {
        return Optional.of(new SudoPasswords.Given(password.toCharArray(), "a file"));
    }

    /** One has sudo-rs, the other tcsh and a greeting. */
    @ParameterizedTest
    @ValueSource(strings = {"etcd2", "etcd3"})
    void transfersUnderSudoWithAPasswordOnOtherKindsOfHost(String name) throws Exception {
        connections = fixture.asking(new Answers("wrong", "ops-password"));
        Host host = connections.host(fixture.settings(name, "ops").withSudo(Sudo.AUTO));
        byte[] content = new byte[200_000];
        new Random(1).nextBytes(content);

        assertThat(user(host)).isEqualTo("root");
        assertThat(Arrays.mismatch(
                        host.run(ShellCommand.reads("cat").withInput(content)).output(), content))
                .isEqualTo(-1);
    }

    @Test
    void inputReachesACommandUnderSudoWithoutThePassword() throws Exception {
        connections = fixture.asking(new Answers("ops-password"));
        Host host = connections.host(ops().withSudo(Sudo.PASSWORD));
        byte[] secret = "not the password\nsecond\n".getBytes(StandardCharsets.UTF_8);

        assertThat(host.run(ShellCommand.reads("cat").withInput(secret)).output())
                .isEqualTo(secret);
        hosts.run("etcd1", "sh", "-c", "echo 'ops ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/zz");
        try {
            assertThat(host.run(ShellCommand.reads("cat").withInput(secret)).output())
                    .isEqualTo(secret);
        } finally {
            hosts.run("etcd1", "rm", "/etc/sudoers.d/zz");
        }
        host.files().write(Path.of("/etc/secret"), secret, FileAccess.PRIVATE);
        assertThat(hosts.run("etcd1", "stat", "-c", "%U %a", "/etc/secret").strip())
                .isEqualTo("root 600");
    }

    @Test
    void noSecretStandsAmongTheWordsOfAProcess() throws Exception {
        connections = fixture.asking(new Answers("ops-password"));
        Host host = connections.host(ops().withSudo(Sudo.PASSWORD));

        String processes = host.run(ShellCommand.reads("sh", "-c", "ps -eo args; cat")
                        .withInput("hidden-input".getBytes(StandardCharsets.UTF_8)))
                .text();

        assertThat(processes).contains("sudo -k -S").doesNotContain("ops-password");
        assertThat(processes.split("hidden-input", -1)).hasSize(2);
    }

    @Test
    void anInterruptionEndsWhatRunsAsRoot() throws Exception {
        connections = fixture.asking(new Answers("ops-password"));
        Host host = connections.host(ops().withSudo(Sudo.PASSWORD));

        assertThatThrownBy(() -> host.run(
                        ShellCommand.reads("sh", "-c", "sleep 4720 | cat").within(Duration.ofSeconds(1))))
                .hasMessageContaining("was stopped");

        assertThat(hosts.run("etcd1", "sh", "-c", "pgrep -fx 'sleep 4720' || true"))
                .isBlank();
    }

    @Test
    void saysInOneLineThatAHostIsOff() {
        hosts.powerOff("etcd3");
        try {
            assertThatThrownBy(() -> userOf(SshQuestions.nobody(), fixture.settings("etcd3", "root")))
                    .hasMessageMatching("no (route to|response from) .*");
        } finally {
            hosts.powerOn("etcd3");
        }
    }

    @Test
    void tellsOfAHostThatWasCutOffSinceAndComesBackWhenItDoes() throws Exception {
        connections = fixture.connections();
        Host host = connections.host(fixture.settings("etcd2", "root"));
        assertThat(user(host)).isEqualTo("root");

        hosts.cut("etcd2");
        try {
            assertThatThrownBy(() -> user(host)).hasMessageMatching("no (route to|response from) .*");
        } finally {
            hosts.repair("etcd2");
        }

        assertThat(user(host)).isEqualTo("root");
    }

    @Test
    void connectsAgainToAHostThatWasBootedMeanwhile() throws Exception {
        SshLimits withLongTimeout = new SshLimits(SshFixture.LIMITS.connect(), Duration.ofMinutes(2));
        connections = new SshHosts(SshQuestions.nobody(), fixture.environment(), withLongTimeout);
        Host host = connections.host(fixture.settings("etcd2", "root"));
        assertThat(user(host)).isEqualTo("root");

        hosts.powerOff("etcd2");
        hosts.powerOn("etcd2");

        assertThat(user(host)).isEqualTo("root");
    }

    private SshSettings ops() {
        return fixture.settings("etcd1", "ops");
    }

    private String userOf(SshQuestions questions, SshSettings settings) throws InterruptedException {
        connections = fixture.asking(questions);
        return user(connections.host(settings));
    }

    private static String user(Host host) throws InterruptedException {
        return host.run(ShellCommand.reads("id", "-un")).orThrow().text().strip();
    }
}
