package dev.quorate.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QuickstartTest {

    /** The scripts that build and start something are not in the directory: it would fail if it called one. */
    @ParameterizedTest
    @ValueSource(strings = {"-h", "--help"})
    void showsHelpAndDoesNothingElse(String flag, @TempDir Path directory) throws Exception {
        Path script = Files.copy(Path.of("scripts/quickstart"), directory.resolve("quickstart"));

        Process started = new ProcessBuilder("bash", script.toString(), flag)
                .redirectErrorStream(true)
                .start();
        String help = new String(started.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(started.waitFor()).as(help).isZero();
        assertThat(help).startsWith("Usage: ").contains("root", "sandbox down --purge");
    }
}
