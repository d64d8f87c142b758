package dev.quorate.adapter.remote.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.FileChange;
import dev.quorate.adapter.remote.FileFacts;
import dev.quorate.adapter.remote.HostFiles;
import dev.quorate.adapter.remote.NewFile;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.files.Sha256;
import dev.quorate.testing.Tools;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A host behind a local program. The program is a shell script, which gets the line as {@code $1}. */
@Timeout(60)
class ProgramHostTest {

    @TempDir
    private Path directory;

    private static ProgramHost through(String script) {
        return new ProgramHost("pod", line -> new ProcessBuilder("sh", "-c", script, "sh", line));
    }

    private ProgramHost busybox() throws IOException {
        Path programs = Files.createDirectory(directory.resolve("bin"));
        Path busybox = Files.copy(Tools.require("busybox"), directory.resolve("busybox"));
        Shell.run(directory, List.of(busybox.toString(), "--install", programs.toString()));
        return through("PATH=%s; exec sh -c \"$1\"".formatted(programs));
    }

    @Test
    void changesSeveralFilesInOrder() throws Exception {
        Path first = directory.resolve("it's $(new)");
        Path second = directory.resolve("second");
        List<FileChange> changes =
                new ArrayList<>(List.of(new FileChange.MakeDirectory(first, FileAccess.PRIVATE_DIRECTORY)));
        for (int number = 0; number < 20; number++) {
            byte[] content = number < 2 ? new byte[] {(byte) ('a' + number)} : new byte[0];
            changes.add(new FileChange.Write(new NewFile(first.resolve("f" + number), content, FileAccess.PRIVATE)));
        }
        changes.add(new FileChange.Rename(first, second));
        changes.add(new FileChange.Delete(second.resolve("f9")));
        changes.add(new FileChange.Run(ShellCommand.changes("cat", second.resolve("f0"), second.resolve("f1"))));

        try (var pod = busybox()) {
            assertThat(pod.host().changeFiles(changes)).isEqualTo("ab");
            assertThat(pod.host().files().list(second)).hasSize(19);
        }
    }

    @Test
    void writesNoReceiptAfterAChangeThatHasFailed() {
        Path taken = directory.resolve("taken");
        Path receipt = directory.resolve("receipt");
        List<FileChange> changes = List.of(
                new FileChange.MakeDirectory(taken, FileAccess.PRIVATE_DIRECTORY),
                new FileChange.Rename(directory.resolve("member"), taken),
                new FileChange.Write(new NewFile(receipt, new byte[0], FileAccess.PRIVATE)));

        try (var pod = through("exec sh -c \"$1\"")) {
            assertThatThrownBy(() -> pod.host().changeFiles(changes))
                    .hasMessage("cannot rename %s/member on pod: %s already exists", directory, taken);
        }
        assertThat(receipt).doesNotExist();
    }

    @Test
    void messagesOfTheProgramAreNotErrorsOfTheCommand() throws Exception {
        try (var pod = through("echo Defaulted container >&2; sh -c \"$1\" || echo command terminated >&2")) {
            CommandResult result = pod.host().run(ShellCommand.reads("sh", "-c", "printf out; printf bad >&2; exit 3"));

            assertThat(result.text()).isEqualTo("out");
            assertThat(result.errorText()).isEqualTo("bad");
            assertThat(result.status()).isEqualTo(3);
        }
    }

    @Test
    void aProgramThatFailsIsNoExitStatusOfTheCommand() {
        try (var pod = through("echo 'pod not found' >&2; exit 1")) {
            assertThatThrownBy(() -> pod.host().run(ShellCommand.changes("true")))
                    .hasMessage("the connection to pod was lost before 'true': pod not found");
        }
    }

    @Test
    void aProgramThatExitsEarlyWithSuccessIsALostConnection() {
        try (var pod = through("exec 3>&1; sh -c \"$1\" 2>&1 >&3 | head -n 1 >&2")) {
            assertThatThrownBy(() -> pod.host().run(ShellCommand.changes("true")))
                    .hasMessageContaining("the connection to pod was lost");
        }
    }

    @Test
    void anUploadWhoseEndIsLostFails() throws Exception {
        byte[] content = new byte[1 << 20];
        new Random(1).nextBytes(content);
        Path local = Files.write(directory.resolve("local"), content);
        try (var pod = through("dd bs=1 count=9000 status=none | sh -c \"$1\"")) {
            HostFiles files = pod.host().files();

            assertThatThrownBy(() -> files.upload(local, directory.resolve("copy"), FileAccess.PRIVATE))
                    .hasMessageContaining("damaged in transfer");
            assertThatThrownBy(() -> files.uploadTemporary(local, directory.resolve("temporary")))
                    .hasMessageContaining("arrived incomplete");
            assertThat(directory.resolve("copy")).doesNotExist();
        }
    }

    @Test
    void busyboxIsEnoughForFiles() throws Exception {
        byte[] content = new byte[3000];
        new Random(1).nextBytes(content);
        Path target = directory.resolve("files");
        try (var pod = busybox()) {
            HostFiles files = pod.host().files();

            files.makeDirectory(target, FileAccess.PROGRAM);
            files.writeAll(List.of(
                    new NewFile(target.resolve("a"), content, FileAccess.PRIVATE),
                    new NewFile(target.resolve("empty"), new byte[0], FileAccess.PRIVATE),
                    new NewFile(target.resolve(".b"), "b".getBytes(UTF_8), FileAccess.PUBLIC)));
            files.upload(
                    Files.write(directory.resolve("large"), new byte[2 << 20]),
                    directory.resolve("copy"),
                    FileAccess.PRIVATE);
            files.rename(target.resolve("a"), target.resolve("c"));

            assertThat(files.list(target)).containsExactly(".b", "c", "empty");
            assertThat(files.present(target.resolve("c")).orElseThrow().content())
                    .isEqualTo(content);
            assertThat(directory.resolve("copy")).hasSize(2 << 20);
            assertThat(files.summed(List.of(target.resolve("a"), target.resolve("c"))))
                    .containsOnlyKeys(target.resolve("c"))
                    .allSatisfy((_, file) -> assertThat(file.sha256()).contains(Sha256.of(content)));
            assertThat(files.sha256(target.resolve("empty"))).startsWith("e3b0c442");
        }
    }

    /** Unlike a mode, a loop of links stops root too. */
    @Test
    void doesNotTakeAnUnreadableDirectoryForAMissingOne() throws Exception {
        Path loop = Files.createSymbolicLink(directory.resolve("loop"), Path.of("loop"));
        Path file = Files.createFile(directory.resolve("file"));
        try (var pod = busybox()) {
            HostFiles files = pod.host().files();

            assertThatThrownBy(() -> files.list(loop.resolve("wal"))).hasMessageStartingWith("cannot list " + loop);
            assertThat(List.of(directory.resolve("missing/wal"), file, file.resolve("wal")))
                    .allSatisfy(path -> assertThat(files.list(path)).isEmpty());
        }
    }

    @Test
    void doesNotTakeASilentFailureForAMissingFile() throws Exception {
        Path programs = Files.createDirectory(directory.resolve("bin"));
        Path stat = Files.writeString(programs.resolve("stat"), "#!/bin/sh\nexit 137\n");
        assertThat(stat.toFile().setExecutable(true)).isTrue();
        try (var pod = through("PATH=%s:$PATH; exec sh -c \"$1\"".formatted(programs))) {
            HostFiles files = pod.host().files();

            assertThatThrownBy(() -> files.stat(stat)).hasMessageStartingWith("cannot inspect " + stat);
            assertThatThrownBy(() -> files.present(stat)).hasMessageStartingWith("cannot read " + stat);
        }
    }

    @Test
    void aCommandThatTakesTooLongIsEndedWithItsChildren() throws Exception {
        Path child = directory.resolve("child");
        try (var pod = busybox()) {
            ShellCommand slow = ShellCommand.reads("sh", "-c", "sleep 600 & echo $! >\"$0\"; wait", child);

            assertThatThrownBy(() -> pod.host().run(slow.within(Duration.ofSeconds(2))))
                    .hasMessageContaining("did not finish within 2 s on pod");

            Path program = Path.of("/proc", Files.readString(child).strip(), "exe");
            Waits.await("the child has exited").until(() -> !Files.exists(program));
        }
    }

    @Test
    void writesAPrivateFileTogetherWithItsDirectory() throws Exception {
        Path file = directory.resolve("run/a b/record");
        try (var pod = busybox()) {
            HostFiles files = pod.host().files();

            files.writePrivate(file, "first".getBytes(UTF_8));
            files.writePrivate(file, "second".getBytes(UTF_8));

            assertThat(file).hasContent("second");
            assertThat(files.stats(List.of(directory.resolve("run"), file.getParent(), file))
                            .values())
                    .extracting(FileFacts::mode)
                    .containsExactly(0755, 0700, 0600);
            assertThatThrownBy(() -> files.writePrivate(file.resolve("below"), new byte[1]))
                    .hasMessageStartingWith("cannot create directory " + file);
        }
    }
}
