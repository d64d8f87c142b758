package dev.quorate.adapter.remote.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.remote.CommandOutput;
import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.HostFiles;
import dev.quorate.adapter.remote.ReadOnlyHost;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.time.Polling;
import dev.quorate.base.time.Sleeper;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(30)
class LocalHostTest {

    private final Host host = new LocalHost("here", new Supervisor(Map.of(), Sleeper.real()));

    @TempDir
    private Path directory;

    @Test
    void aCommandGetsItsWordsUntouched() throws Exception {
        CommandResult result = host.run(ShellCommand.reads("printf", "%s|", "a b", "$HOME", "it's", "*"));

        assertThat(result.text()).isEqualTo("a b|$HOME|it's|*|");
    }

    @Test
    void ctrlCDuringAWriteIsNoFaultOfTheDisk() {
        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(() -> host.files().write(directory.resolve("file"), new byte[1], FileAccess.PRIVATE))
                    .isInstanceOf(Interruption.class);
        } finally {
            Thread.interrupted();
        }
    }

    @Test
    void keepsOutputErrorsAndStatusApart() throws Exception {
        CommandResult result = host.run(ShellCommand.reads("sh", "-c", "echo out; echo bad >&2; exit 3"));

        assertThat(result.text()).isEqualTo("out\n");
        assertThat(result.errorText()).isEqualTo("bad\n");
        assertThatThrownBy(result::orThrow).hasMessage("'a shell script' exited with status 3 on here: bad");
    }

    @Test
    void handsOnWhatAStreamedCommandWrites() throws Exception {
        var written = new StringBuilder();

        int status = host.stream(ShellCommand.reads("sh", "-c", "echo out; echo bad >&2; exit 3"), new CommandOutput() {
            @Override
            public void output(byte[] bytes) {
                written.append(new String(bytes, StandardCharsets.UTF_8));
            }

            @Override
            public void errors(byte[] bytes) {
                output(bytes);
            }
        });

        assertThat(written).hasToString("out\nbad\n");
        assertThat(status).isEqualTo(3);
    }

    @Test
    void uploadsAFileWithItsAccess() throws Exception {
        Path local = Files.writeString(directory.resolve("local"), "content");

        host.files().upload(local, directory.resolve("there"), FileAccess.PRIVATE);

        assertThat(directory.resolve("there")).hasContent("content");
        assertThat(host.files().stat(directory.resolve("there")))
                .hasValueSatisfying(facts -> assertThat(facts.mode()).isEqualTo(0600));
    }

    @Test
    void feedsStandardInput() throws Exception {
        byte[] input = "secret".getBytes(StandardCharsets.UTF_8);

        assertThat(host.run(ShellCommand.reads("cat").withInput(input)).text()).isEqualTo("secret");
    }

    @Test
    void aCommandThatIgnoresItsInputIsNoFailure() throws Exception {
        CommandResult result = host.run(ShellCommand.reads("true").withInput(new byte[1 << 20]));

        assertThat(result.succeeded()).isTrue();
    }

    @Test
    void aCommandThatClosesItsInputAndGoesOnIsNoFailure() throws Exception {
        ShellCommand closing =
                ShellCommand.reads("sh", "-c", "exec <&-; sleep 0.2").withInput(new byte[1 << 20]);

        assertThat(host.run(closing).succeeded()).isTrue();
    }

    @Test
    void aCommandThatDoesNotEndIsEnded() {
        ShellCommand endless = ShellCommand.reads("sleep", "60").within(Duration.ofMillis(1200));

        assertThatThrownBy(() -> host.run(endless)).hasMessage("'sleep 60' did not finish within 1 s on here");
    }

    @Test
    void anInterruptedCommandIsEndedWithItsChildren() throws Exception {
        var child = new StringBuilder();
        Thread waiting = Thread.currentThread();
        CommandOutput output = new CommandOutput() {
            @Override
            public void output(byte[] bytes) {
                child.append(new String(bytes, StandardCharsets.UTF_8).strip());
                waiting.interrupt();
            }

            @Override
            public void errors(byte[] bytes) {
                output(bytes);
            }
        };

        assertThatThrownBy(() -> host.stream(ShellCommand.reads("sh", "-c", "sleep 60 & echo $!; wait"), output))
                .isInstanceOf(InterruptedException.class);

        long pid = Long.parseLong(child.toString());
        Polling polling = new Polling(Sleeper.real(), Duration.ofSeconds(10), Duration.ofMillis(10));
        assertThat(polling.until(() -> !runs(pid))).isTrue();
    }

    /** Whether the process has a program: one that has ended has none, even if nobody has asked for its status. */
    private static boolean runs(long pid) {
        return ProcessHandle.of(pid)
                .flatMap(process -> process.info().command())
                .isPresent();
    }

    @Test
    void aMissingProgramIsNamed() {
        assertThatThrownBy(() -> host.run(ShellCommand.reads("no-such-program")))
                .hasMessageContaining("cannot run 'no-such-program' on here");
    }

    @Test
    void writesFilesWithTheirModeAndLeavesNothingBeside() throws Exception {
        Path file = directory.resolve("key.pem");
        Files.writeString(file, "old and world-readable");

        host.files().write(file, bytes("new"), FileAccess.PRIVATE);

        assertThat(file).hasContent("new");
        assertThat(host.files().stat(file).orElseThrow().mode()).isEqualTo(0600);
        assertThat(host.files().list(directory)).containsExactly("key.pem");
    }

    @Test
    void aWriteReplacesWhatAKilledOneLeft() throws Exception {
        String byALivingProcess = ".key.pem." + ProcessHandle.current().pid() + "-9999999.new";
        Files.writeString(directory.resolve(".key.pem.999999999-1.new"), "half");
        Files.writeString(directory.resolve(byALivingProcess), "half");

        host.files().write(directory.resolve("key.pem"), bytes("whole"), FileAccess.PRIVATE);

        assertThat(host.files().list(directory)).containsExactly(byALivingProcess, "key.pem");
    }

    @Test
    void looksWithoutFollowingLinks() throws Exception {
        Files.createSymbolicLink(directory.resolve("link"), Path.of("/nowhere"));

        assertThat(host.files().stat(directory.resolve("link"))).isPresent();
        assertThat(host.files().stat(directory.resolve("nothing"))).isEmpty();
    }

    @Test
    void hashesFiles() throws Exception {
        Files.writeString(directory.resolve("f"), "abc");

        assertThat(host.files().sha256(directory.resolve("f")))
                .isEqualTo("ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
    }

    @Test
    void renamesOverNothing() throws Exception {
        Path from = Files.writeString(directory.resolve("from"), "mine");
        Path to = Files.writeString(directory.resolve("to"), "precious");

        assertThatThrownBy(() -> host.files().rename(from, to)).hasMessageContaining(to + " already exists");
        assertThat(to).hasContent("precious");
    }

    @Test
    void deletesTreesButNotWhatTheyLinkTo() throws Exception {
        Path kept = Files.writeString(directory.resolve("kept"), "x");
        Path tree = Files.createDirectories(directory.resolve("tree/deep")).getParent();
        Files.createSymbolicLink(tree.resolve("link"), kept);

        host.files().delete(tree);

        assertThat(host.files().list(directory)).containsExactly("kept");
    }

    @Test
    void namesAMissingFileAndItsHost() {
        assertThatThrownBy(() -> host.files().read(Path.of("/no/such")))
                .hasMessage("cannot read /no/such on here: /no/such does not exist");
    }

    @Test
    void knowsWhatItIs() throws Exception {
        assertThat(host.facts().kernel()).isEqualTo("Linux");
        assertThat(host.facts().user()).isEqualTo(System.getProperty("user.name"));
    }

    @Test
    void aReadOnlyHostLooksButChangesNothing() throws Exception {
        Host readOnly = new ReadOnlyHost(host);
        Path file = directory.resolve("file");
        HostFiles files = readOnly.files();

        assertThat(readOnly.run(ShellCommand.reads("true")).succeeded()).isTrue();
        assertThatThrownBy(() -> readOnly.run(ShellCommand.changes("touch", file)))
                .hasMessage("a preview tried to run touch " + file + " on here");
        assertThatThrownBy(() -> files.write(file, bytes("x"), FileAccess.PRIVATE))
                .isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> files.makeDirectory(file, FileAccess.PRIVATE))
                .isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> files.delete(directory)).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> readOnly.services().start("etcd")).isInstanceOf(IllegalStateException.class);
        assertThat(files.list(directory)).isEmpty();
    }

    @Test
    void doesNotTakeAnUnreadableDirectoryForAMissingOne() throws Exception {
        Path loop = Files.createSymbolicLink(directory.resolve("loop"), Path.of("loop"));
        Path file = Files.createFile(directory.resolve("file"));

        assertThatThrownBy(() -> host.files().list(loop.resolve("wal"))).hasMessageStartingWith("cannot list " + loop);
        assertThat(List.of(directory.resolve("missing/wal"), file, file.resolve("wal")))
                .allSatisfy(path -> assertThat(host.files().list(path)).isEmpty());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
