package dev.quorate.adapter.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.testing.LoggedProcess;
import dev.quorate.testing.Waits;
import dev.quorate.testing.hosts.OpenSshServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real servers that only the system's ssh can log in to, or an open ControlMaster. */
@Timeout(120)
class SystemSshIT {

    static final String POST_QUANTUM = "KexAlgorithms sntrup761x25519-sha512@openssh.com";

    @TempDir
    private static Path directory;

    private static OpenSshServer usual;
    private static OpenSshServer modern;

    @TempDir
    private Path home;

    private SshComparison ssh;
    private LoopbackLogin login;

    @BeforeAll
    static void start() throws Exception {
        usual = OpenSshServer.start(directory.resolve("usual"));
        modern = OpenSshServer.start(directory.resolve("modern"), POST_QUANTUM, "MaxSessions 2");
    }

    @AfterAll
    static void end() throws Exception {
        for (OpenSshServer each : new OpenSshServer[] {usual, modern}) {
            if (each != null) {
                each.close();
            }
        }
    }

    @BeforeEach
    void prepare() throws Exception {
        ssh = new SshComparison(home);
        login = new LoopbackLogin(modern, home);
        ssh.write("known", usual.knownLine("ed25519"), modern.knownLine("ecdsa"));
    }

    private SshHosts hosts(SshQuestions operator) {
        return new SshHosts(operator, ssh.environment(), SshLimits.DEFAULT);
    }

    @Test
    void oneConnectionCarriesEverythingAndLeavesNothingBehind() throws Exception {
        Path temporary = Files.createDirectory(home.resolve("t"));
        ssh.environment().put("TMPDIR", temporary.toString());
        SshSettings settings =
                login.settings().withIdentities(List.of(login.authorized("my key", "ed25519", "sesame")));
        byte[] data = new byte[3 << 20];
        new Random(1).nextBytes(data);
        long before = modern.logins();
        try (SshHosts hosts = hosts(new Answers("sesame"))) {
            Host host = hosts.host(settings);

            CommandResult result =
                    host.run(ShellCommand.reads("sh", "-c", "cat; exit 255").withInput(data));

            assertThat(Arrays.mismatch(result.output(), data)).isEqualTo(-1);
            assertThat(result.status()).isEqualTo(255);
            assertThat(new ParallelWork(4)
                            .all(
                                    List.of("a", "b", "c", "d"),
                                    name -> hosts.host(settings.named(name))
                                            .run(ShellCommand.reads("printf", name))
                                            .text()))
                    .containsExactly("a", "b", "c", "d");
            assertThat(modern.logins()).isEqualTo(before + 1);

            masters().forEach(ProcessHandle::destroyForcibly);
            assertThat(host.run(ShellCommand.reads("printf", "again")).text()).isEqualTo("again");
            assertThat(modern.logins()).isEqualTo(before + 2);
        }
        Waits.await("ssh is gone")
                .until(() -> masters().isEmpty() && temporary.toFile().list().length == 0);
    }

    private List<ProcessHandle> masters() {
        return ProcessHandle.current()
                .children()
                .filter(each -> each.info().commandLine().orElse("").contains(home + "/my key"))
                .toList();
    }

    @Test
    void checksTheHostKeyAsStrictly() throws Exception {
        login.authorized("key", "ed25519", "");
        ssh.config(modern.port(), POST_QUANTUM, "StrictHostKeyChecking no");
        long before = modern.logins();

        ssh.write("known", usual.knownLine("ed25519").replace(usual.knownAs(), modern.knownAs()));
        assertThat(ssh.refusal()).contains("has changed");
        ssh.write("known");
        assertThat(ssh.refusal()).contains("is not known");
        assertThat(ssh.refusalWithoutOpenSsh()).contains("install the OpenSSH client");
        assertThat(modern.logins()).isEqualTo(before);
        assertThat(ssh.refusal(SshSettings.of("target"), new Answers("yes"))).isEmpty();
    }

    @Test
    void refusesAnotherServerThanTheOneThatWasChecked() throws Exception {
        usual.authorize(Path.of(login.authorized("key", "ed25519", "") + ".pub"));
        Path relay = ssh.write(
                "relay",
                "echo >>$0.count; [ $(wc -l <$0.count) -le 2 ] && port=%d || port=%d"
                        .formatted(modern.port(), usual.port()),
                "exec ssh -F %s -p %d -W 127.0.0.1:$port relay".formatted(ssh.file(), usual.port()));
        ssh.config(modern.port(), "Host target", POST_QUANTUM, "StrictHostKeyChecking no", "ProxyCommand sh " + relay);

        assertThat(ssh.refusal()).contains("cannot log in", "Host key verification failed");
    }

    @Test
    void trustsAHostCertificate() throws Exception {
        Path authority = login.key("authority", "ed25519", "");
        ssh.keygen(
                "-q",
                "-s",
                authority,
                "-h",
                "-I",
                "host",
                "-n",
                "127.0.0.1",
                login.key("host_ed25519", "ed25519", "") + ".pub");
        ssh.write("known", "@cert-authority * " + SshComparison.publicKey(authority));
        try (var server =
                OpenSshServer.start(home, POST_QUANTUM, "HostCertificate " + home.resolve("host_ed25519-cert.pub"))) {
            new LoopbackLogin(server, home).authorized("key", "ed25519", "");
            ssh.config(server.port(), POST_QUANTUM);

            assertThat(ssh.refusal()).isEmpty();
        }
    }

    @Test
    void eachClientJumpsThroughTheOther() throws Exception {
        usual.authorize(Path.of(login.authorized("key", "ed25519", "") + ".pub"));
        ssh.config(
                usual.port(),
                "Host target",
                "ProxyJump first,second",
                "Host second",
                POST_QUANTUM,
                "Port " + modern.port());

        assertThat(ssh.refusal()).isEmpty();
    }

    @Test
    void logsInWithASignatureThatOnlySshMakesButWithNoOtherKeyThanTheNamedOne() throws Exception {
        try (var server = OpenSshServer.start(home.resolve("old"), "PubkeyAcceptedAlgorithms ssh-rsa")) {
            new LoopbackLogin(server, home).authorized("key", "rsa", "");
            ssh.write("known", server.knownLine("ed25519"));
            ssh.config(server.port(), "PubkeyAcceptedAlgorithms ssh-rsa");
            SshSettings named = SshSettings.of("target").withIdentities(List.of(login.key("stranger", "ed25519", "")));

            assertThat(ssh.refusalWithoutOpenSsh()).contains("rejected every login method");
            assertThat(ssh.refusal()).isEmpty();
            assertThat(ssh.refusal(named, SshQuestions.nobody())).contains("ssh failed too", "Permission denied");
        }
    }

    @Test
    void asksWhetherAKeyIsAccepted() throws Exception {
        try (SshHosts hosts = hosts(SshQuestions.nobody())) {
            assertThat(hosts.letsIn(
                            login.settings(), SshComparison.publicKey(login.authorized("friend", "ed25519", ""))))
                    .isTrue();
            assertThat(hosts.letsIn(login.settings(), SshComparison.publicKey(login.key("stranger", "ed25519", ""))))
                    .isFalse();
        }
    }

    @Test
    void usesAnOpenMasterAlsoToJumpButNotAfterARefusedHostKey() throws Exception {
        Path key = new LoopbackLogin(usual, home).authorized("key", "ed25519", "");
        String path = "ControlPath " + home.resolve("%n");
        ssh.config(usual.port(), path);
        LoggedProcess master = LoggedProcess.start(
                new ProcessBuilder("ssh", "-F", ssh.file().toString(), "-MN", "target"), home.resolve("master.log"));
        try {
            master.await("the master listens").until(() -> Files.exists(home.resolve("target")));
            Files.delete(key);
            ssh.config(
                    usual.port(),
                    path,
                    "Host member",
                    "ProxyJump target",
                    "IdentityFile " + new LoopbackLogin(usual, home).authorized("own", "ed25519", ""));

            assertThat(ssh.refusal()).isEmpty();
            assertThat(ssh.refusal(SshSettings.of("member"), SshQuestions.nobody()))
                    .isEmpty();
            assertThat(ssh.refusal(SshSettings.of("target").withJump(Optional.of("locked")), new Answers()))
                    .isEmpty();
            ssh.write("known", modern.knownLine("ed25519").replace(modern.knownAs(), usual.knownAs()));
            assertThat(ssh.refusal()).contains("has changed");
            assertThat(master.process().isAlive()).isTrue();
        } finally {
            master.process().destroy();
        }
    }
}
