package dev.quorate.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.etcd.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The built program in another directory than the one it was built in, where its cache of classes is of no use. */
class MovedProgramE2E {

    @TempDir
    private Path directory;

    @Test
    void runsWithoutAWordAboutItsCache() throws Exception {
        Files.createDirectory(directory.resolve("target"));
        Shell.run(directory, List.of("cp", "-r", absolute("scripts"), "."));
        Shell.run(directory, List.of("cp", "-r", absolute("target/quorate"), "target"));
        ProcessBuilder builder = new ProcessBuilder("scripts/quorate", "version")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("output").toFile());
        builder.environment().put("QUORATE_HOME", directory.resolve("home").toString());

        int status = builder.start().waitFor();

        assertThat(status).isZero();
        assertThat(directory.resolve("output"))
                .content()
                .startsWith("etcdctl version: ")
                .doesNotContain("[error]");
    }

    private static String absolute(String path) {
        return Path.of(path).toAbsolutePath().toString();
    }
}
