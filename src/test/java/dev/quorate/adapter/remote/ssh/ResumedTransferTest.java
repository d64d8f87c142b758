package dev.quorate.adapter.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.TransferRetry;
import dev.quorate.backup.snapshot.DownloadedSnapshot;
import dev.quorate.backup.snapshot.HostDownload;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Sleeper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Transfers through a local program that breaks. */
@Timeout(60)
class ResumedTransferTest {

    private static final String PLAIN = "exec sh -c \"$1\"";

    private final byte[] content = new byte[6 << 20];

    @TempDir
    private Path directory;

    private Path local;

    /** Half of the bits are random, so gzip halves the size. */
    @BeforeEach
    void writeFile() throws IOException {
        new Random(1).nextBytes(content);
        for (int index = 0; index < content.length; index++) {
            content[index] &= 0x0f;
        }
        local = Files.write(directory.resolve("local"), content);
    }

    /** The first line that contains {@code word} goes through the script {@code first}, later ones through {@code later}. */
    private ProgramHost breaking(String word, String first, String later) {
        var broken = new AtomicBoolean();
        return new ProgramHost("etcd1", line -> {
            String script = line.contains(word) ? broken.getAndSet(true) ? later : first : PLAIN;
            return new ProcessBuilder("sh", "-c", script, "sh", line).directory(directory.toFile());
        });
    }

    @Test
    void anUploadIsCompressedAndContinuesWhereItStopped() throws Exception {
        String cut = "head -c 2000000 | sh -c \"$1\"; exit 1";
        try (var program = breaking("seek_bytes", cut, "tee rest | sh -c \"$1\"")) {
            new FileUpload((SshHost) program.host(), local, directory.resolve("copy"))
                    .send(true)
                    .orThrow();
        }

        assertThat(directory.resolve("copy")).hasBinaryContent(content);
        assertThat(Files.size(directory.resolve("rest"))).isBetween(1L, content.length / 3L);
    }

    @Test
    void anUploadThatWasDamagedBetweenItsPartsFails() {
        String cut = "head -c 2000000 | sh -c \"$1\"; printf X 1<>$(ls -A | grep copy); exit 1";
        try (var program = breaking("seek_bytes", cut, PLAIN)) {
            assertThatThrownBy(
                            () -> program.host().files().upload(local, directory.resolve("copy"), FileAccess.PRIVATE))
                    .hasMessageContaining("damaged in transfer");
        }
        assertThat(directory.toFile().list()).containsExactly("local");
        try (var program = breaking("seek_bytes", cut, PLAIN)) {
            assertThatThrownBy(() -> program.host().files().uploadTemporary(local, directory.resolve("copy")))
                    .hasMessageContaining("damaged in transfer");
        }
    }

    @Test
    void aFileThatWasThereBeforeIsNotContinued() throws Exception {
        Path present = Files.writeString(directory.resolve("present"), "old");
        try (var program = breaking("", PLAIN, PLAIN)) {
            assertThatThrownBy(() -> program.host().files().uploadTemporary(local, present))
                    .hasMessageContaining("cannot write");
        }

        assertThat(present).hasContent("old");
    }

    @Test
    void aDownloadContinuesWhereItStopped() throws Exception {
        var copy = new ByteArrayOutputStream();
        try (var program = breaking("local", "sh -c \"$1\" | head -c 2000000; exit 1", PLAIN)) {
            HostDownload.copy(program.host(), local, copy);
        }

        assertThat(copy.toByteArray()).isEqualTo(content);
    }

    /** The cut is in the line after the mark, in the mark, and in the content. */
    @ParameterizedTest
    @ValueSource(ints = {3, 30, 70_000})
    void aDownloadThatIsSilentlyCutOffIsCompleted(int lost) throws Exception {
        var copy = new ByteArrayOutputStream();
        try (var program = breaking("cat --", "sh -c \"$1\" | head -c -" + lost, PLAIN)) {
            HostDownload.copy(program.host(), local, copy);
        }

        assertThat(Arrays.mismatch(copy.toByteArray(), content)).isEqualTo(-1);
    }

    @Test
    void aDownloadWithAGapIsNotContinued() {
        try (var program = breaking("cat --", "sh -c \"$1\" | tr -d '\\001'", PLAIN)) {
            assertThatThrownBy(() -> HostDownload.copy(program.host(), local, new ByteArrayOutputStream()))
                    .hasMessageMatching(".* was changed in transfer: \\d+ bytes were written.*");
        }
    }

    @Test
    void aSalvageKeepsNothingOfADownloadWithAGap() throws Exception {
        Path copy = Files.createFile(directory.resolve("copy"));
        try (var program = breaking("cat --", "sh -c \"$1\" | tr -d '\\001'", PLAIN);
                var target = FileChannel.open(copy, StandardOpenOption.WRITE)) {
            HostDownload.copyDamaged(program.host(), local, content.length, target);
        }

        assertThat(Files.mismatch(copy, local)).isEqualTo(-1);
    }

    @Test
    void outputThatIsCutOffIsReadAgainButAChangeIsNotRepeated() throws Exception {
        String cut = "sh -c \"$1\" | head -c -100";
        byte[] input = new byte[100_000];
        try (var reading = breaking("cat -u", cut, PLAIN);
                var changing = breaking("cat -u", cut, PLAIN)) {
            assertThat(reading.host()
                            .run(ShellCommand.reads("cat", "-u").withInput(input))
                            .output()
                            .length)
                    .isEqualTo(input.length);
            assertThatThrownBy(() -> changing.host()
                            .run(ShellCommand.changes("cat", "-u").withInput(input)))
                    .hasMessageStartingWith("the output of 'cat -u' on etcd1 was cut off after");
        }
    }

    @Test
    void aDatabaseThatIsChangedOnItsWayIsNotKept() {
        try (var program = breaking("cat --", "sh -c \"$1\" | tr '\\001' '\\002'", PLAIN)) {
            assertThatThrownBy(() -> DownloadedSnapshot.save(program.host(), local, directory.resolve("copy"), _ -> {}))
                    .hasMessageContaining("was changed in transfer");
        }
        assertThat(directory.toFile().list()).containsExactly("local");
    }

    @Test
    void aDatabaseThatIsChangedBeforeItsCompressionIsNotKept(@TempDir Path programs) throws Exception {
        try (var program =
                breaking("cat --", withGzip(programs, "tr '\\001' '\\002' | PATH=${PATH#*:} gzip -1"), PLAIN)) {
            assertThatThrownBy(() -> DownloadedSnapshot.save(program.host(), local, directory.resolve("copy"), _ -> {}))
                    .hasMessageContaining("another SHA-256 checksum");
        }
        assertThat(directory.toFile().list()).containsExactly("local");
    }

    @Test
    void aDownloadNeedsNoGzip(@TempDir Path programs) throws Exception {
        var copy = new ByteArrayOutputStream();
        try (var program = breaking("cat --", withGzip(programs, "exit 127"), PLAIN)) {
            HostDownload.copy(program.host(), local, copy);
        }

        assertThat(Arrays.mismatch(copy.toByteArray(), content)).isEqualTo(-1);
    }

    private static String withGzip(Path programs, String script) throws IOException {
        Path gzip = Files.writeString(programs.resolve("gzip"), "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(gzip, PosixFilePermissions.fromString("rwx------"));
        return "PATH=" + programs + ":$PATH sh -c \"$1\"";
    }

    @Test
    void aConnectionThatStaysAwayEndsTheTransferAfterAMinute() {
        var waited = new AtomicLong();
        var retry = new TransferRetry(new Sleeper() {
            @Override
            public void sleep(Duration duration) {
                waited.addAndGet(duration.toNanos());
            }

            @Override
            public long nanoTime() {
                return waited.get();
            }
        });
        var lost = new OperatorException(Failure.of(ExitCode.BAD_CONNECTION, "lost"), new IOException());
        TransferRetry.Attempt attempt = () -> {
            throw lost;
        };

        assertThatThrownBy(() -> retry.run(attempt, () -> 0)).isSameAs(lost);
        assertThat(waited).hasValue(0);
        assertThatThrownBy(() -> retry.run(attempt, () -> 1)).isSameAs(lost);
        assertThat(Duration.ofNanos(waited.get())).hasSeconds(61);
    }
}
