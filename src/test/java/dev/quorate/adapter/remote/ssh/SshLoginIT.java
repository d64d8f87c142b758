package dev.quorate.adapter.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.testing.LoggedProcess;
import dev.quorate.testing.Tools;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.Shell;
import dev.quorate.testing.hosts.OpenSshServer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Getting in to real servers on this machine, and being kept out for one clear reason. */
@Timeout(60)
class SshLoginIT {

    private static final String AGAIN = "Incorrect, try again. ";

    @TempDir
    private static Path directory;

    private static OpenSshServer server;
    private static OpenSshServer keysOnly;
    private static OpenSshServer third;

    @TempDir
    private Path home;

    private LoopbackLogin login;
    private @Nullable SshHosts connections;

    @BeforeAll
    static void start() throws Exception {
        server = OpenSshServer.start(directory.resolve("first"));
        keysOnly = OpenSshServer.start(
                directory.resolve("second"), "PasswordAuthentication no", "KbdInteractiveAuthentication no");
        third = OpenSshServer.start(directory.resolve("third"));
    }

    @AfterAll
    static void end() throws Exception {
        for (OpenSshServer each : new OpenSshServer[] {server, keysOnly, third}) {
            if (each != null) {
                each.close();
            }
        }
    }

    @BeforeEach
    void prepare() {
        login = new LoopbackLogin(server, home);
    }

    @AfterEach
    void disconnect() {
        if (connections != null) {
            connections.close();
        }
    }

    @ParameterizedTest
    @CsvSource({"ed25519,''", "ed25519,open sesame", "ecdsa,''", "ecdsa,open sesame", "rsa,''", "rsa,open sesame"})
    void letsInEveryKindOfKeyWithAndWithoutPassphrase(String type, String passphrase) throws Exception {
        Path key = login.authorized("key", type, passphrase);
        Answers operator = passphrase.isEmpty() ? new Answers() : new Answers("wrong", passphrase);

        assertThat(comesIn(operator, login.settings().withIdentities(List.of(key))))
                .isTrue();

        String question = "Passphrase for " + key + ": ";
        List<String> asked = passphrase.isEmpty() ? List.of() : List.of(question, AGAIN + question);
        assertThat(operator.asked()).containsExactlyElementsOf(asked);
    }

    @Test
    void asksForAPassphraseOnceForAllHosts() throws Exception {
        Path key = login.authorized("key", "ed25519", "open sesame");
        third.authorize(Path.of(key + ".pub"));
        Answers operator = new Answers("open sesame");
        SshSettings accepting = login.settings().withIdentities(List.of(key)).withAcceptNew(true);

        assertThat(comesIn(operator, accepting)).isTrue();
        assertThat(comesIn(accepting.withPort(OptionalInt.of(third.port())).named("third")))
                .isTrue();

        assertThat(operator.asked()).hasSize(1);
    }

    @Test
    void aKeyThatIsLockedIsNamedWhereNobodyKnowsItsPassphrase() throws Exception {
        Path key = login.authorized("key", "ed25519", "open sesame");
        SshSettings settings = login.settings().withIdentities(List.of(key));

        assertThatThrownBy(() -> comesIn(SshQuestions.nobody(), settings))
                .hasMessageContaining(key + ", which needs a passphrase");
        assertThatThrownBy(() -> comesIn(new Answers("a", "b", "c", ""), settings))
                .hasMessageContaining(key + ", whose passphrase was not entered");
    }

    @Test
    void takesKeysOfTheAgent() throws Exception {
        Path socket = home.resolve("agent");
        LoggedProcess agent = LoggedProcess.start(
                new ProcessBuilder(Tools.require("ssh-agent").toString(), "-D", "-a", socket.toString()),
                home.resolve("agent.log"));
        try {
            agent.await("the agent listens").until(() -> Files.exists(socket));
            Path stranger = login.key("stranger", "ecdsa", "");
            Path friend = login.authorized("friend", "rsa", "");
            String add = "SSH_AUTH_SOCK=" + socket;
            Shell.run(
                    home,
                    List.of(
                            "env",
                            add,
                            Tools.require("ssh-add").toString(),
                            "-q",
                            stranger.toString(),
                            friend.toString()));
            Map<String, String> environment = login.environment();
            environment.put("SSH_AUTH_SOCK", socket.toString());
            connections = new SshHosts(SshQuestions.nobody(), environment, LoopbackLogin.LIMITS);

            assertThat(comesIn(login.settings().withIdentities(List.of()))).isTrue();
        } finally {
            agent.process().destroy();
        }
    }

    @Test
    @Tag("hosts")
    void asksForAPasswordOnceForSeveralHosts() throws Exception {
        Assumptions.assumeTrue(OpenSshServer.isRoot(), "only a server that root runs may look at passwords");
        Answers operator = new Answers("guess", OpenSshServer.GUEST_PASSWORD);
        SshSettings first = guest(server).named("first");

        assertThat(comesIn(operator, first)).isTrue();
        assertThat(comesIn(guest(third).named("third"))).isTrue();

        String question = "SSH password for first (" + first.user().orElseThrow() + "@" + server.knownAs() + "): ";
        assertThat(operator.asked()).containsExactly(question, AGAIN + question);
    }

    private static SshSettings guest(OpenSshServer at) {
        return SshSettings.of(at.login(OpenSshServer.GUEST))
                .withIdentities(List.of())
                .withAcceptNew(true);
    }

    @Test
    void asksAServerWhetherItTakesAKeyWithoutHavingThePrivateOne() throws Exception {
        Path friend = login.authorized("friend", "rsa", "forgotten");
        String stranger = Files.readString(Path.of(login.key("stranger", "ed25519", "") + ".pub"));
        connections = login.connections();

        assertThat(connections.letsIn(login.settings(), Files.readString(Path.of(friend + ".pub"))))
                .isTrue();
        assertThat(connections.letsIn(login.settings(), stranger)).isFalse();
    }

    @Test
    void saysWhatWasTriedWhereNobodyIsLetIn() throws Exception {
        Path stranger = login.key("stranger", "ed25519", "");
        SshSettings settings = login.settings().withIdentities(List.of(stranger));

        assertThatThrownBy(() -> comesIn(SshQuestions.nobody(), settings))
                .hasMessageEndingWith(" rejected every login method that was tried: " + stranger);
        assertThatThrownBy(() -> comesIn(new Answers("a", "b", "c"), settings))
                .hasMessageEndingWith(" rejected every login method that was tried: " + stranger + ", a password");
        assertThatThrownBy(() -> comesIn(SshQuestions.nobody(), settings.withIdentities(List.of(Path.of("/no/key")))))
                .hasMessageStartingWith("the private key /no/key of host ")
                .hasMessageEndingWith(" cannot be read");
    }

    @Test
    void asksForNoPasswordWhereTheServerTakesNone() throws Exception {
        Answers operator = new Answers();
        SshSettings settings = SshSettings.of(keysOnly.login())
                .withIdentities(List.of(login.key("stranger", "ed25519", "")))
                .withAcceptNew(true);

        assertThatThrownBy(() -> comesIn(operator, settings))
                .hasMessageContaining("rejected every login method that was tried:");

        assertThat(operator.asked()).isEmpty();
    }

    @Test
    void goesThroughJumpHosts() throws Exception {
        Path key = login.authorized("key", "ed25519", "");
        keysOnly.authorize(Path.of(key + ".pub"));
        third.authorize(Path.of(key + ".pub"));
        connections = login.connections();

        assertThat(comesIn(SshSettings.of(third.login())
                        .withIdentities(List.of(key))
                        .withAcceptNew(true)
                        .withJump(Optional.of(server.login() + "," + keysOnly.login()))))
                .isTrue();

        assertThat(Files.readString(home.resolve(".ssh/known_hosts")))
                .contains(server.knownAs(), keysOnly.knownAs(), third.knownAs());
    }

    @Test
    void readsTheOperatorsConfig() throws Exception {
        Files.createDirectories(home.resolve(".ssh/more"));
        Files.writeString(home.resolve(".ssh/config"), """
            Include more/*.conf
            Host db-* !db-2
                User nobody
            Host db-?
                HostName 127.0.0.1
                Port %d
                User %s
                IdentityFile "%s"
                UserKnownHostsFile %s
            """.formatted(
                        server.port(),
                        System.getProperty("user.name"),
                        login.authorized("key", "rsa", ""),
                        login.knownHosts()));
        Files.writeString(home.resolve(".ssh/more/one.conf"), "Host db-3\n  Port = 1\n");

        assertThat(comesIn(SshQuestions.nobody(), SshSettings.of("db-2"))).isTrue();
        assertThatThrownBy(() -> comesIn(SshQuestions.nobody(), SshSettings.of("db-1")))
                .hasMessageContaining("nobody@");
        assertThatThrownBy(() -> comesIn(SshQuestions.nobody(), SshSettings.of("db-3")))
                .hasMessage("nothing is listening on [127.0.0.1]:1: connection refused");
    }

    @Test
    void asksBeforeItTrustsAKeyAndRemembersIt() throws Exception {
        Path known = home.resolve(".ssh/known_hosts");
        SshSettings settings =
                login.settings().withKnownHosts(Optional.of(known)).named("etcd1");

        assertThatThrownBy(() -> comesIn(SshQuestions.nobody(), settings))
                .hasMessageMatching("the host key of etcd1 \\(\\S+\\) is not known: ED25519 SHA256:\\S+");
        Answers operator = new Answers("yes");
        assertThat(comesIn(operator, settings)).isTrue();
        connections.close();
        assertThat(comesIn(SshQuestions.nobody(), settings)).isTrue();

        assertThat(operator.asked()).hasSize(1);
        assertThat(Shell.run(
                        home,
                        List.of(
                                Tools.require("ssh-keygen").toString(),
                                "-F",
                                server.knownAs(),
                                "-f",
                                known.toString())))
                .contains("ssh-ed25519");
    }

    @Test
    void knowsHashedHostsAndPrefersTheTypeOfKeyThatIsKnown() throws Exception {
        Path known = Files.writeString(home.resolve("known"), server.knownLine("ecdsa"));
        Shell.run(home, List.of(Tools.require("ssh-keygen").toString(), "-q", "-H", "-f", known.toString()));
        assertThat(Files.readString(known)).startsWith("|1|");

        assertThat(comesIn(SshQuestions.nobody(), login.settings().withKnownHosts(Optional.of(known))))
                .isTrue();
    }

    @Test
    void refusesAHostWhoseKeyHasChangedEvenWhereNewOnesAreAccepted() throws Exception {
        Path known = home.resolve("known");
        String other = third.knownLine("ed25519").replace(third.knownAs(), server.knownAs());
        Files.writeString(known, "# comment\n" + other);
        SshSettings settings =
                login.settings().withKnownHosts(Optional.of(known)).withAcceptNew(true);

        assertThatThrownBy(() -> comesIn(new Answers("yes"), settings))
                .isInstanceOfSatisfying(OperatorException.class, e -> {
                    assertThat(e.failure().what()).contains("has changed").contains("line 2 of " + known);
                    assertThat(e.failure().hint())
                            .contains("ssh-keygen -f " + known + " -R '" + server.knownAs() + "'");
                });
    }

    @Test
    void saysInOneLineWhyAHostCannotBeReached() throws Exception {
        assertThatThrownBy(() -> comesIn(SshQuestions.nobody(), SshSettings.of("no-such-host.invalid")))
                .hasMessage("cannot resolve the host name no-such-host.invalid");
        assertThatThrownBy(() -> comesIn(SshQuestions.nobody(), SshSettings.of("127.0.0.1:2")))
                .hasMessage("nothing is listening on [127.0.0.1]:2: connection refused");
        try (ServerSocket mute = new ServerSocket(0, 5, InetAddress.getByName("127.0.0.1"))) {
            String place = "127.0.0.1:" + mute.getLocalPort();

            assertThatThrownBy(() -> comesIn(SshQuestions.nobody(), SshSettings.of(place)))
                    .hasMessage("no response from [127.0.0.1]:%d within 5 s".formatted(mute.getLocalPort()));
        }
    }

    @Test
    void noticesAServerThatNoLongerAnswersDuringACommand() throws Exception {
        Tools.require("pgrep");
        connections = login.connections();
        Host host = connections.host(login.settings());
        CompletableFuture<Throwable> end = new CompletableFuture<>();
        Thread.ofVirtual().start(() -> {
            try {
                end.complete(new AssertionError("sleep exited: " + host.run(ShellCommand.reads("sleep", "4740"))));
            } catch (OperatorException | InterruptedException e) {
                end.complete(e);
            }
        });
        long sleeper = sleeper(end);
        ProcessHandle session = sessionOf(sleeper);

        Shell.run(home, List.of("sh", "-c", "kill -STOP " + session.pid()));

        assertThat(end.get()).hasMessageContaining("was lost during 'sleep 4740'");
        session.destroyForcibly();
        ProcessHandle.of(sleeper).ifPresent(ProcessHandle::destroyForcibly);
        assertThat(comesIn(login.settings())).isTrue();
    }

    private long sleeper(CompletableFuture<Throwable> end) {
        List<String> search = List.of("sh", "-c", "pgrep -fx 'sleep 4740' || true");
        return Long.parseLong(Waits.await("the command runs")
                .failFast(() -> assertThat(end).isNotDone())
                .until(() -> Shell.run(home, search).strip(), found -> !found.isEmpty()));
    }

    /** The server's process that talks to the client: the first above the command that is an sshd. */
    private static ProcessHandle sessionOf(long process) {
        return Stream.iterate(
                        ProcessHandle.of(process).orElseThrow(),
                        each -> each.parent().orElseThrow())
                .filter(each -> each.info().command().orElse("").endsWith("sshd"))
                .findFirst()
                .orElseThrow();
    }

    private boolean comesIn(SshQuestions questions, SshSettings settings) throws InterruptedException {
        connections = login.asking(questions);
        return comesIn(settings);
    }

    private boolean comesIn(SshSettings settings) throws InterruptedException {
        return connections.host(settings).run(ShellCommand.reads("true")).succeeded();
    }

    /** Since OpenSSH 9.8, each refused connection counts against the address. */
    @Test
    void aWrongKeyIsOfferedOnOneConnection() throws Exception {
        try (OpenSshServer own = OpenSshServer.start(
                home.resolve("own"),
                "PasswordAuthentication no",
                "KbdInteractiveAuthentication no",
                "LogLevel VERBOSE")) {
            SshSettings settings = login.settings()
                    .withIdentities(List.of(login.authorized("key", "ed25519", "")))
                    .withAcceptNew(true)
                    .withPort(OptionalInt.of(own.port()));
            long before = own.connections();

            assertThatThrownBy(() -> comesIn(SshQuestions.nobody(), settings))
                    .hasMessageContaining("rejected every login method");

            assertThat(own.connections()).as(own.log()).isEqualTo(before + 1);
        }
    }
}
