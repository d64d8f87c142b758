package dev.quorate.adapter.remote.ssh;

import static dev.quorate.adapter.remote.ssh.SshComparison.publicKey;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.testing.LoggedProcess;
import dev.quorate.testing.TestPorts;
import dev.quorate.testing.Tools;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.Shell;
import dev.quorate.testing.hosts.OpenSshServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Routes and logins that {@code ~/.ssh/config} describes, compared with the real {@code ssh}. */
@Timeout(120)
class SshConfigIT {

    @TempDir
    private static Path directory;

    private static OpenSshServer server;

    @TempDir
    private Path home;

    private SshComparison ssh;
    private LoopbackLogin login;
    private int closedPort;
    private final List<Process> agents = new ArrayList<>();

    @BeforeAll
    static void start() throws Exception {
        server = OpenSshServer.start(directory);
    }

    @AfterAll
    static void end() throws Exception {
        if (server != null) {
            server.close();
        }
    }

    @BeforeEach
    void prepare() throws Exception {
        ssh = new SshComparison(home);
        login = new LoopbackLogin(server, home);
        closedPort = TestPorts.next("127.0.0.1");
        ssh.write("known", "* " + server.knownLine("ed25519").split(" ", 2)[1]);
    }

    @AfterEach
    void stopAgents() {
        agents.forEach(Process::destroy);
    }

    @Test
    void skipsAnIdentityFileThatIsMissingOrNotAKey() throws Exception {
        Path junk = ssh.write("junk", "not a key");
        ssh.config(server.port(), "Host *", "IdentityFile " + home.resolve("gone"), "IdentityFile " + junk);
        ssh.allAreRefused(home.resolve("gone") + ", which does not exist");

        login.authorized("key", "ed25519", "");
        ssh.allGetIn();
    }

    @ParameterizedTest
    @CsvSource({"held.pub, held", "held, held", "held, held.pub"})
    void findsTheAgentsKeyByItsPublicHalf(String named, String deleted) throws Exception {
        Path held = login.authorized("held", "ed25519", "");
        ssh.environment().put("SSH_AUTH_SOCK", agent(held).toString());
        ssh.keygen("-q", "-p", "-N", "locked now", "-f", held);
        Files.delete(home.resolve(deleted));
        ssh.config(server.port(), "IdentitiesOnly yes", "IdentityFile " + home.resolve(named));

        ssh.allGetIn();
    }

    @Test
    void offersOnlyTheNamedKeysOfTheAgent() throws Exception {
        ssh.environment()
                .put(
                        "SSH_AUTH_SOCK",
                        agent(login.authorized("held", "ed25519", "")).toString());

        ssh.config(server.port());
        ssh.allGetIn();
        ssh.config(server.port(), "IdentitiesOnly yes");
        ssh.allAreRefused("IdentitiesOnly yes");
        ssh.config(server.port(), "IdentityAgent none");
        ssh.allAreRefused("rejected every login method");
    }

    @Test
    void usesTheAgentThatIsNamed() throws Exception {
        Path socket = agent(login.authorized("held", "ed25519", ""));
        ssh.environment().put("OTHER", socket.toString());

        for (String word : List.of('"' + socket.toString() + '"', "$OTHER", "${OTHER}")) {
            ssh.config(server.port(), "IdentityAgent " + word);
            ssh.allGetIn();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ed25519", "ecdsa", "rsa"})
    void logsInWithACertificate(String type) throws Exception {
        Path authority = login.key("authority", "ed25519", "");
        server.authorize(ssh.write("line", "cert-authority " + publicKey(authority)));
        Path key = home.resolve("key");
        ssh.keygen("-q", "-t", type, "-b", type.equals("rsa") ? 2048 : 256, "-N", "", "-f", key);
        ssh.keygen("-q", "-s", authority, "-I", "me", "-n", SshTokens.localUser(), key + ".pub");
        ssh.config(server.port());
        ssh.allGetIn();

        Path elsewhere = Files.move(home.resolve("key-cert.pub"), home.resolve("target.cert"));
        ssh.allAreRefused("rejected every login method");
        ssh.config(server.port(), "CertificateFile " + home.resolve("%n.cert"));
        ssh.allGetIn();

        Files.move(elsewhere, home.resolve("key-cert.pub"));
        ssh.environment().put("SSH_AUTH_SOCK", agent(key).toString());
        for (String name : List.of("key", "key.pub", "key-cert.pub")) {
            Files.delete(home.resolve(name));
        }
        ssh.config(server.port());
        ssh.allGetIn();
    }

    @Test
    void offersTheKeyItselfIfItsCertificateIsRefused() throws Exception {
        Path key = login.authorized("key", "ed25519", "");
        ssh.keygen("-q", "-s", login.key("stranger", "ed25519", ""), "-I", "me", key + ".pub");
        ssh.config(server.port());

        ssh.allGetIn();
    }

    @ParameterizedTest
    @CsvSource({
        "PubkeyAuthentication no, PubkeyAuthentication no",
        "PreferredAuthentications password, PreferredAuthentications password",
        "PubkeyAcceptedAlgorithms -ssh-ed25519, PubkeyAcceptedAlgorithms does not allow",
        "AddressFamily inet6, AddressFamily",
        "BindInterface no-such-if, BindInterface no-such-if cannot be used",
        "ProxyCommand /bin/sh -c 'echo tunnel to %n is down >&2', through its ProxyCommand: tunnel to target is down"
    })
    void namesTheSettingThatKeepsItOut(String line, String reason) throws Exception {
        login.authorized("key", "ed25519", "");
        ssh.config(server.port(), line);

        ssh.allAreRefused(reason);
    }

    @Test
    void asksForNoPasswordWhereTheConfigForbidsIt() throws Exception {
        ssh.config(server.port(), "PasswordAuthentication no", "KbdInteractiveAuthentication no");

        assertThat(ssh.refusal(SshSettings.of("target"), new Answers())).contains("PasswordAuthentication no");
    }

    @Test
    void connectsFromTheAddressThatIsNamed() throws Exception {
        server.authorize(ssh.write("line", "from=\"127.0.0.2\" " + publicKey(login.key("key", "ed25519", ""))));

        ssh.config(server.port());
        ssh.allAreRefused("rejected every login method");
        ssh.config(server.port(), "BindAddress 127.0.0.2");
        ssh.allGetIn();
    }

    @Test
    void goesThroughTheProxyCommandAndEndsIt() throws Exception {
        login.authorized("key", "ed25519", "");
        ssh.config(
                closedPort, "Host target", proxyCommand(), "ProxyJump ignored", "Host relay", "Port " + server.port());

        ssh.allGetIn();

        Waits.await("the proxy commands end")
                .until(() -> ProcessHandle.current()
                        .descendants()
                        .noneMatch(each -> each.info()
                                .commandLine()
                                .orElse("")
                                .contains(ssh.file().toString())));
    }

    @Test
    void carriesMuchDataThroughTheProxyCommand() throws Exception {
        login.authorized("key", "ed25519", "");
        ssh.config(closedPort, "Host target", proxyCommand(), "Host relay", "Port " + server.port());
        byte[] data = new byte[3 << 20];
        new Random(1).nextBytes(data);

        try (SshHosts hosts = new SshHosts(SshQuestions.nobody(), ssh.environment(), SshLimits.DEFAULT)) {
            var echoed = hosts.host(SshSettings.of("target"))
                    .run(ShellCommand.reads("cat").withInput(data));

            assertThat(echoed.output()).isEqualTo(data);
        }
    }

    @Test
    void givesUpOnAProxyCommandThatNeverAnswers() throws Exception {
        ssh.config(server.port(), "ProxyCommand sleep 4741");
        var brief = new SshLimits(Duration.ofMillis(300), Duration.ofSeconds(1));

        try (SshHosts hosts = new SshHosts(SshQuestions.nobody(), ssh.environment(), brief)) {
            assertThatThrownBy(() -> hosts.hostKey(SshSettings.of("target")))
                    .hasMessageEndingWith("through its ProxyCommand: the connection timed out");
        }

        Waits.await("the command ends")
                .until(() -> ProcessHandle.current()
                        .descendants()
                        .noneMatch(each -> each.info().commandLine().orElse("").endsWith("sleep 4741")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"me@-oProxyCommand=x", "a;b", "$(x)@target", "`x`"})
    void givesNoOddNameToACommand(String word) throws Exception {
        Path mark = home.resolve("ran");
        ssh.config(server.port(), "ProxyCommand touch " + mark + " %n %r", "Match exec \"touch " + mark + "\"");

        assertThat(ssh.refusal(SshSettings.of(word), SshQuestions.nobody()))
                .contains("cannot be passed to the ProxyCommand");
        assertThat(mark).doesNotExist();
    }

    @Test
    void runsNoCommandOfAFileThatOthersCanChange() throws Exception {
        Path mark = home.resolve("ran");
        ssh.config(server.port(), "ProxyCommand touch " + mark);
        Files.setPosixFilePermissions(ssh.file(), PosixFilePermissions.fromString("rw-rw-rw-"));

        assertThat(ssh.refusal()).contains("other users can modify that file");
        assertThat(mark).doesNotExist();
    }

    @Test
    void jumpsAlongAChainWhoseFirstHostHasAProxyCommand() throws Exception {
        login.authorized("key", "ed25519", "");
        ssh.config(
                server.port(),
                "Host target",
                "ProxyJump first,ssh://second:" + server.port(),
                "Host first",
                "Port " + closedPort,
                proxyCommand(),
                "Host second",
                "ProxyCommand false",
                "Port " + closedPort);

        ssh.allGetIn();
    }

    @Test
    void aJumpHostKeepsItsOwnKeyWhenTheOperatorNamesOne() throws Exception {
        Path named = login.key("named", "ed25519", "");
        server.authorize(ssh.write("line", "from=\"127.0.0.1\" " + publicKey(named)));
        ssh.config(
                server.port(),
                "Host bastion",
                "BindAddress 127.0.0.2",
                "IdentityFile " + login.authorized("own", "ed25519", ""));
        SshSettings settings =
                SshSettings.of("target").withIdentities(List.of(named)).withJump(Optional.of("bastion"));

        assertThat(ssh.refusal(settings, SshQuestions.nobody())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"originalhost other,targ?t", "host 127.0.0.1 !user nobody", "localuser * originalhost *"})
    void appliesAMatchBlock(String criteria) throws Exception {
        login.authorized("key", "ed25519", "");
        ssh.config(
                closedPort,
                "HostName 127.0.0.1",
                "Match originalhost other exec true",
                "Port " + closedPort,
                "Match " + criteria,
                "Port " + server.port());

        ssh.allGetIn();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Match exec \"test %n = target\"", "Match final all", "CanonicalizeHostname yes"})
    void leavesToSshWhatOnlyItCanEvaluate(String line) throws Exception {
        server.authorize(ssh.write("line", "from=\"127.0.0.2\" " + publicKey(login.key("bound", "ed25519", ""))));
        ssh.config(server.port(), "IdentityFile " + home.resolve("bound"), line, "BindAddress 127.0.0.2");

        ssh.getInWithOpenSsh();
        assertThat(ssh.refusalWithoutOpenSsh())
                .contains("'" + line + "' in line 2 of " + ssh.file(), "OpenSSH is not installed");
    }

    @Test
    void includesFilesAndReplacesTokens() throws Exception {
        Files.createDirectories(home.resolve(".ssh/teams/one"));
        ssh.environment().put("KEYS", home.toString());
        login.authorized("target 127.0.0.1-%d-%s".formatted(server.port(), SshTokens.localUser()), "ed25519", "");
        ssh.write(".ssh/teams/one/config", "Port " + server.port(), "IdentityFile \"${KEYS}/%n %h-%p-%r\"");
        ssh.config(closedPort, "Include " + home.resolve(".ssh/teams/*/config"));

        ssh.allGetIn();
    }

    @Test
    void readsAConfigThatThisSshRefuses() throws Exception {
        login.authorized("key", "ed25519", "");
        ssh.config(server.port(), "OptionOfAnotherSystem yes");

        assertThat(ssh.refusalOfSsh()).contains("Bad configuration option");
        assertThat(ssh.refusal()).isEmpty();
    }

    @Test
    void namesProxyUseFdpass() throws Exception {
        ssh.config(server.port(), "ProxyCommand true", "ProxyUseFdpass yes");

        assertThat(ssh.refusal()).contains("ProxyUseFdpass, which is not supported");
    }

    private String proxyCommand() {
        Path program = Tools.require("ssh");
        return "ProxyCommand %s -F %s -W %%h:%d relay".formatted(program, ssh.file(), server.port());
    }

    /** The socket of a new agent that has a key. */
    private Path agent(Path key) throws IOException {
        Path socket = home.resolve("agent " + agents.size());
        LoggedProcess agent = LoggedProcess.start(
                new ProcessBuilder(Tools.require("ssh-agent").toString(), "-D", "-a", socket.toString()),
                Path.of(socket + ".log"));
        agents.add(agent.process());
        agent.await("the agent listens").until(() -> Files.exists(socket));
        Shell.run(
                home,
                List.of(
                        "env",
                        "SSH_AUTH_SOCK=" + socket,
                        Tools.require("ssh-add").toString(),
                        "-q",
                        key.toString()));
        return socket;
    }
}
