package dev.quorate.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** From a clone to an answer on a machine that has only curl and CA certificates: no Java, no Maven, no etcd, no root. */
@Tag("hosts")
@Tag("long")
class FreshMachineE2E {

    /** The JDK must then come from Debian's packages. {@link FetchJdkTest} covers the download. */
    private static final String NO_TEMURIN = "QUORATE_JDK_RELEASES=file:///nowhere";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"bookworm", "trixie"})
    void getsAllItNeedsAndOutlivesTheCacheAndTheClone(String release) throws Exception {
        Result result = runOn(release, "env", NO_TEMURIN, "QUORATE_ETCD_RELEASES=none", "sh", "-ec", """
                scripts/quickstart put a b
                scripts/install >&2
                cd && rm -rf source .cache .m2
                .local/bin/quorate get a
                """);

        assertThat(result.status()).as(result.error()).isZero();
        assertThat(result.output()).isEqualTo("OK\na\nb\n");
        assertThat(result.error())
                .containsPattern("No JDK 25 found: unpacking openjdk-25\\S+ openjdk-25\\S+ \\(\\d+ MB\\) into ")
                .containsPattern("No Maven 3.10 or newer found: unpacking Maven \\S+ \\(\\d+ MB\\) into ")
                .containsPattern("No etcd found: unpacked etcd 3\\.")
                .contains("sandbox up: done")
                .doesNotContain("No runtime could be made");
    }

    private Result runOn(String release, String... command) throws Exception {
        Result able = run(Path.of("scripts", "dev", "testhosts"), "able");
        assumeTrue(able.status() == 0, () -> "no fresh machine here: " + able.error());
        List<String> words = new ArrayList<>(List.of(release));
        words.addAll(List.of(command));
        return run(Path.of("scripts", "dev", "fresh-machine"), words.toArray(String[]::new));
    }

    private record Result(int status, String output, String error) {}

    private Result run(Path script, String... arguments) throws IOException, InterruptedException {
        Path output = directory.resolve("output");
        Path error = directory.resolve("error");
        ProcessBuilder builder = new ProcessBuilder(script.toAbsolutePath().toString());
        builder.command().addAll(List.of(arguments));
        int status = builder.redirectOutput(output.toFile())
                .redirectError(error.toFile())
                .start()
                .waitFor();
        return new Result(status, Files.readString(output), Files.readString(error));
    }
}
