package dev.quorate.adapter.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.HostFiles;
import dev.quorate.adapter.remote.NewFile;
import dev.quorate.adapter.remote.PresentFile;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.SummedFile;
import dev.quorate.backup.snapshot.HostDownload;
import dev.quorate.testing.Tools;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.Shell;
import dev.quorate.testing.hosts.OpenSshServer;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands and files of a host, over a real server on this machine. */
@Timeout(60)
class SshHostIT {

    @TempDir
    private static Path directory;

    private static OpenSshServer server;

    @TempDir
    private Path home;

    private SshHosts connections;
    private Host host;

    @BeforeAll
    static void start() throws Exception {
        server = OpenSshServer.start(directory.resolve("server"));
    }

    @AfterAll
    static void end() throws Exception {
        if (server != null) {
            server.close();
        }
    }

    @BeforeEach
    void connect() throws Exception {
        LoopbackLogin login = new LoopbackLogin(server, home);
        connections = login.connections();
        host = connections.host(login.settings().named("etcd1"));
    }

    @AfterEach
    void disconnect() {
        connections.close();
    }

    @Test
    void aCommandGetsItsWordsUntouched() throws Exception {
        CommandResult result = host.run(ShellCommand.reads("printf", "%s|", "a b", "$HOME", "it's", "*", ""));

        assertThat(result.text()).isEqualTo("a b|$HOME|it's|*||");
        assertThat(result.errorText()).isEmpty();
    }

    @Test
    void keepsOutputErrorsAndStatusApart() throws Exception {
        CommandResult result = host.run(ShellCommand.reads("sh", "-c", "echo out; echo bad >&2; exit 3"));

        assertThat(result.text()).isEqualTo("out\n");
        assertThat(result.errorText()).isEqualTo("bad\n");
        assertThat(result.status()).isEqualTo(3);
    }

    @Test
    void theLastPieceOfInputArrivesThoughTheServerHasNoRoomForItYet() throws Exception {
        byte[] input = new byte[(4 << 20) + 8192];

        for (int round = 0; round < 10; round++) {
            ShellCommand count =
                    ShellCommand.reads("sh", "-c", "sleep 0.1; wc -c").withInput(input);

            assertThat(host.run(count).text().strip()).isEqualTo(Integer.toString(input.length));
        }
    }

    @Test
    void tellsOfACommandThatIsNotThereByItsStatus() throws Exception {
        CommandResult result = host.run(ShellCommand.reads("nosuchprogram"));

        assertThat(result.status()).isEqualTo(127);
        assertThat(result.errorText()).contains("nosuchprogram: not found");
    }

    @Test
    void carriesMuchOnAllThreeStreamsAtOnce() throws Exception {
        byte[] input = new byte[4 << 20];
        new Random(1).nextBytes(input);

        String both = "cat; head -c 4194304 /dev/zero >&2 & head -c 4194304 /dev/zero; wait";
        CommandResult result = host.run(ShellCommand.reads("sh", "-c", both).withInput(input));

        assertThat(Arrays.copyOf(result.output(), input.length)).isEqualTo(input);
        assertThat(result.output()).hasSize(2 * input.length);
        assertThat(result.errors()).hasSize(input.length);
    }

    @Test
    void endsWhatDoesNotEndInTimeWithAllItHasStarted() {
        ShellCommand slow =
                ShellCommand.reads("sh", "-c", "sleep 4711 & sleep 4711").within(Duration.ofSeconds(1));

        assertThatThrownBy(() -> host.run(slow))
                .hasMessageContaining("did not finish within 1 s on etcd1 and was stopped");

        assertThat(processes("sleep 4711")).isEmpty();
    }

    @Test
    void anInterruptionEndsTheProcessGroupOnTheHost() throws Exception {
        Tools.require("pgrep");
        var command = new FutureTask<>(() -> host.run(ShellCommand.reads("sh", "-c", "sleep 4712 | cat")));
        Thread running = Thread.ofVirtual().start(command);
        Waits.await("sleep runs")
                .failFast(() -> {
                    if (command.isDone()) {
                        throw new AssertionError("the command exited: " + command.get());
                    }
                })
                .until(() -> !processes("sleep 4712").isEmpty());

        running.interrupt();
        running.join(Duration.ofSeconds(10));

        assertThat(processes("sleep 4712")).isEmpty();
        assertThat(host.run(ShellCommand.reads("true")).succeeded()).isTrue();
    }

    @Test
    void manyCommandsAtOnceAreMoreThanTheServersSessionsButAllRun() throws Exception {
        var fan = new dev.quorate.base.concurrent.ParallelWork(30);

        var statuses = fan.all(
                java.util.stream.IntStream.range(0, 30).boxed().toList(),
                index -> host.run(ShellCommand.reads("echo", index)).text());

        assertThat(statuses).hasSize(30).startsWith("0\n", "1\n").endsWith("29\n");
    }

    @Test
    void commandsShareOneSessionAndGiveItUpIfTheServerAllowsNoSecond() throws Exception {
        Path logins = home.resolve("logins");
        String counting = "ForceCommand echo login >>%s; eval \"$SSH_ORIGINAL_COMMAND\"".formatted(logins);
        try (var strict = OpenSshServer.start(home.resolve("strict"), "MaxSessions 1", counting)) {
            Host limited = connections.host(new LoopbackLogin(strict, home).settings());
            ShellCommand large = ShellCommand.reads("wc", "-c").withInput(new byte[100_000]);

            limited.files().write(home.resolve("small"), bytes("x"), FileAccess.PRIVATE);
            assertThat(limited.files().read(home.resolve("small"))).isEqualTo(bytes("x"));
            assertThat(logins).hasContent("login");

            assertThat(limited.run(large).text()).isEqualTo("100000\n");
            assertThat(limited.run(ShellCommand.reads("echo", "again")).text()).isEqualTo("again\n");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"tcsh", "fish", "zsh"})
    void theLoginShellSeesOneLineAndWhatItPrintsIsIgnored(String shell) throws Exception {
        Path lines = home.resolve("lines");
        String login =
                "ForceCommand echo \"$SSH_ORIGINAL_COMMAND\" >>%s; printf Welcome; echo Warning >&2; HOME=%s %s -c \"$SSH_ORIGINAL_COMMAND\"; echo Bye"
                        .formatted(lines, home, Tools.require(shell));
        byte[] content = new byte[2 << 20];
        new Random(1).nextBytes(content);
        Path far = home.resolve("it's \\\\ far!");
        var copy = new ByteArrayOutputStream();
        try (var greeting = OpenSshServer.start(home.resolve("greeting"), login)) {
            Host other = connections.host(new LoopbackLogin(greeting, home).settings());

            other.files().upload(Files.write(home.resolve("near"), content), far, FileAccess.PRIVATE);
            HostDownload.copy(other, far, copy);
            CommandResult result = other.run(ShellCommand.reads("sh", "-c", "wc -c\necho größe >&2; exit 255")
                    .withInput(content));

            assertThat(Arrays.mismatch(copy.toByteArray(), content)).isEqualTo(-1);
            assertThat(result.text()).isEqualTo(content.length + "\n");
            assertThat(result.errorText()).isEqualTo("größe\n");
            assertThat(result.status()).isEqualTo(255);
            assertThat(Files.readAllLines(lines).stream().distinct()).hasSize(1);
        }
    }

    @Test
    void writesSeveralFilesAtOnceEachWithItsContentAndAccess() throws Exception {
        byte[] secret = new byte[70_000];
        new Random(1).nextBytes(secret);
        Path key = home.resolve("several.key");
        Path empty = home.resolve("several empty");
        Path text = home.resolve("several.crt");

        host.files()
                .writeAll(List.of(
                        new NewFile(key, secret, FileAccess.PRIVATE),
                        new NewFile(empty, new byte[0], FileAccess.PUBLIC),
                        new NewFile(text, bytes("a\nb"), FileAccess.PUBLIC)));

        PresentFile found = host.files().present(key).orElseThrow();
        assertThat(found.content()).isEqualTo(secret);
        assertThat(found.facts().mode()).isEqualTo(0600);
        assertThat(host.files().present(empty).orElseThrow().content()).isEmpty();
        assertThat(host.files().present(text).orElseThrow().content()).isEqualTo(bytes("a\nb"));
        assertThat(host.files().present(home.resolve("several.none"))).isEmpty();
    }

    @Test
    void whatCannotBeWrittenAmongSeveralIsNamedAndThoseBeforeItStay() throws Exception {
        NewFile first = new NewFile(home.resolve("first"), bytes("1"), FileAccess.PUBLIC);
        NewFile second = new NewFile(Path.of("/proc/second"), bytes("2"), FileAccess.PUBLIC);

        assertThatThrownBy(() -> host.files().writeAll(List.of(first, second)))
                .hasMessageContaining("cannot write /proc/second");
        assertThat(host.files().present(first.path())).isPresent();
    }

    @Test
    void renamesButNeverOntoSomething() throws Exception {
        HostFiles files = host.files();
        files.write(home.resolve("here"), bytes("x"), FileAccess.PRIVATE);

        files.rename(home.resolve("here"), home.resolve("there"));
        files.write(home.resolve("here"), bytes("y"), FileAccess.PRIVATE);

        assertThatThrownBy(() -> files.rename(home.resolve("here"), home.resolve("there")))
                .hasMessage("cannot rename %1$s/here on etcd1: %1$s/there already exists".formatted(home));
        assertThat(files.stat(Path.of("/nothing/at/all"))).isEmpty();
        assertThat(files.list(Path.of("/nothing"))).isEmpty();
    }

    @Test
    void listsADirectoryBehindASymbolicLink() throws Exception {
        Files.createDirectories(home.resolve("real/member"));
        Files.createSymbolicLink(home.resolve("link"), home.resolve("real"));

        assertThat(host.files().list(home.resolve("link"))).containsExactly("member");
    }

    @Test
    void uploadsALargeFileFast() throws Exception {
        Path local = home.resolve("large");
        byte[] content = new byte[64 << 20];
        new Random(1).nextBytes(content);
        Files.write(local, content);

        Files.createDirectory(home.resolve("far"));
        host.files().upload(local, home.resolve("far/large"), FileAccess.PROGRAM);

        assertThat(host.files().stat(home.resolve("far/large")))
                .hasValueSatisfying(facts -> assertThat(facts.mode()).isEqualTo(0755));
        assertThat(host.files().sha256(home.resolve("far/large")))
                .isEqualTo(
                        Shell.run(home, List.of("sha256sum", local.toString())).split(" ")[0]);
    }

    @Test
    void aTemporaryUploadIsPrivateAndReplacesNothing() throws Exception {
        Path local = Files.writeString(home.resolve("snapshot"), "new");
        Path present = Files.writeString(home.resolve("present"), "old");
        Path copy = home.resolve("a $(copy)");

        host.files().uploadTemporary(local, copy);

        assertThat(copy).hasContent("new");
        assertThat(host.files().stat(copy).orElseThrow().mode()).isEqualTo(0600);
        assertThatThrownBy(() -> host.files().uploadTemporary(local, present)).hasMessageContaining("cannot write");
        assertThat(present).hasContent("old");
    }

    @Test
    void checksumsBelongToTheirFilesWhateverTheyAreCalled() throws Exception {
        Path odd = Files.writeString(home.resolve("two\nlines\\  here"), "");
        Path plain = Files.writeString(home.resolve("abc"), "abc");

        Map<Path, SummedFile> found = host.files().summed(List.of(odd, home.resolve("absent"), home, plain));

        assertThat(found).containsOnlyKeys(odd, home, plain);
        assertThat(found.get(home).sha256()).isEmpty();
        assertThat(found.get(odd).sha256().orElseThrow()).startsWith("e3b0c442").hasSize(64);
        assertThat(found.get(plain).sha256().orElseThrow()).startsWith("ba7816bf");
        assertThatThrownBy(() -> host.files().sha256(home.resolve("absent"))).hasMessageContaining("absent");
    }

    private static String processes(String words) {
        Tools.require("pgrep");
        return Shell.run(Path.of("/"), List.of("sh", "-c", "pgrep -fx '" + words + "' || true"))
                .strip();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
