package dev.quorate.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The program's launcher, under the shells that may be sh, with a standard stream closed. */
class ClosedStreamsIT {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({
        "sh, <&-, Error: standard input is closed",
        "sh, >&-, Error: standard output is closed",
        "sh, 2>&-, ''",
        "bash, <&-, Error: standard input is closed",
        "bash, >&-, Error: standard output is closed",
        "bash, 2>&-, ''",
        "bash, <&- >&- 2>&-, ''",
    })
    void isRefusedBeforeAFileTakesItsPlace(String shell, String closing, String error) throws Exception {
        Path output = folder.resolve("output");
        Path errors = folder.resolve("errors");
        String line = "exec setsid " + shell + " scripts/quorate version " + closing;

        Process process = new ProcessBuilder("bash", "-c", line)
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile())
                .start();

        assertThat(process.waitFor()).isEqualTo(6);
        assertThat(output).isEmptyFile();
        assertThat(Files.readString(errors).strip()).isEqualTo(error);
    }
}
