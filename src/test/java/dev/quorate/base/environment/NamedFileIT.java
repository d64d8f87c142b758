package dev.quorate.base.environment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(30)
class NamedFileIT {

    @TempDir
    Path directory;

    @Test
    void aPipeThatNobodyWritesToIsRefused() throws Exception {
        Path pipe = pipe();

        assertThatThrownBy(() -> SmallFile.read(pipe)).hasMessage("the file is a pipe that no process writes to");
    }

    @Test
    void aPipeWithAWriterIsRead() throws Exception {
        Path pipe = pipe();
        Process writer = new ProcessBuilder("sh", "-c", "echo hello > \"$0\"", pipe.toString()).start();

        assertThat(SmallFile.read(pipe)).asString().isEqualTo("hello\n");

        assertThat(writer.waitFor()).isZero();
    }

    @Test
    void aDeviceIsReadAtOnce() throws Exception {
        try (InputStream nothing = NamedFile.open(Path.of("/dev/null"))) {
            assertThat(nothing.read()).isNegative();
        }
    }

    private Path pipe() throws Exception {
        Path pipe = directory.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        assertThat(Files.exists(pipe)).isTrue();
        return pipe;
    }
}
