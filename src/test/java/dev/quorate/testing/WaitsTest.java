package dev.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WaitsTest {

    @Test
    void stopsWaitingWhenTheChildHasExited() throws Exception {
        Process child = new ProcessBuilder("sh", "-c", "exit 7").start();

        assertThatThrownBy(() -> Waits.await("a file", child).until(() -> false))
                .hasMessageContaining("waited for a file, but the child exited with status 7");
    }

    @Test
    void acceptsWhatTheChildDidJustBeforeItExited(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("done");
        Process child = new ProcessBuilder("touch", file.toString()).start();
        child.waitFor();

        assertThat(Waits.await(child).until(() -> file, Files::exists)).exists();
    }
}
