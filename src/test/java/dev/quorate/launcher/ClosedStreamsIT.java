package dev.quorate.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.IndependentClient;
import dev.quorate.testing.etcd.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The program's launcher, under the shells that may be sh, with a standard stream closed. */
class ClosedStreamsIT {

    @TempDir
    private Path directory;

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
        Path output = directory.resolve("output");
        Path errors = directory.resolve("errors");
        String line = "exec setsid " + shell + " scripts/quorate version " + closing;

        Process process = new ProcessBuilder("bash", "-c", line)
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile())
                .start();

        assertThat(process.waitFor()).isEqualTo(6);
        assertThat(output).isEmptyFile();
        assertThat(Files.readString(errors).strip()).isEqualTo(error);
    }

    /** etcdctl takes a closed stream for /dev/null. */
    @Test
    void doesNotStopAWriteUnderTheNameEtcdctl() throws Exception {
        Path etcdctl = Files.createSymbolicLink(
                directory.resolve("etcdctl"), Path.of("scripts/quorate").toAbsolutePath());
        List<String> closings = List.of("sh $0 >&-", "sh $0 2>&-", "bash $0 <&- >&- 2>&-");
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_5).start()) {
            for (String closing : closings) {
                String line = "QUORATE_HOME=home setsid -w " + closing
                        + " $1 --dial-timeout=20s --command-timeout=60s put \"$2\" 1";
                Shell.run(
                        directory,
                        List.of(
                                "bash",
                                "-c",
                                line,
                                etcdctl.toString(),
                                etcd.etcdctlFlags().getFirst(),
                                closing));
            }

            assertThat(IndependentClient.missing(etcd.longTimeoutSettings(), closings))
                    .isEmpty();
        }
    }
}
