package dev.quorate.console.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.console.run.DebugLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FenceTest {

    @TempDir
    private Path directory;

    @Test
    void whatHelpThrowsIsNotedWithoutWhatWasTyped() throws IOException {
        Path file = directory.resolve("home/debug.log");
        Fence fence = new Fence(new DebugLog(file, Clock.systemUTC()));

        String answer = fence.guard(
                () -> {
                    throw new StackOverflowError("hunter2");
                },
                "instead");

        assertThat(answer).isEqualTo("instead");
        assertThat(Files.readString(file))
                .contains("java.lang.StackOverflowError", "FenceTest")
                .doesNotContain("hunter2");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    void whereTheLogCannotBeKeptTheLineStaysAllTheSame() throws IOException {
        Path file = Files.createFile(directory.resolve("file")).resolve("debug.log");

        assertThat(new Fence(new DebugLog(file, Clock.systemUTC())).guard(() -> Integer.parseInt("x"), 7))
                .isEqualTo(7);
    }
}
