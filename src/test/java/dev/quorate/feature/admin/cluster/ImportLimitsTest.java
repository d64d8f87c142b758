package dev.quorate.feature.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.base.failure.OperatorException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImportLimitsTest {

    @TempDir
    private Path home;

    @TempDir
    private Path source;

    @Test
    void refusesADirectoryByTheSizeOfItsFilesBeforeItReadsThem() throws Exception {
        for (int number = 0; number < 17; number++) {
            try (var file = new RandomAccessFile(source.resolve("file" + number).toFile(), "rw")) {
                file.setLength(1 << 20);
            }
        }

        assertThatThrownBy(() -> importing(source))
                .hasMessage(source + " has more than 16 MiB in files that could configure a member");
    }

    @Test
    void refusesLongYamlAtTheLineWhereTheLimitIsReached() throws Exception {
        Path file =
                Files.writeString(source.resolve("hosts.yaml"), "all:\n  hosts:\n" + "    etcd1:\n".repeat(300_000));

        assertThatThrownBy(() -> importing(file))
                .hasMessage(file + ":285977:1: the YAML is longer than the maximum of 3,145,728 characters");
    }

    @Test
    void saysThatTheNameComesFirstIfOnlyAFileIsNamed() {
        assertThatThrownBy(() -> new ClusterConsole(home).run("cluster", "import", "pom.xml"))
                .isInstanceOfSatisfying(
                        OperatorException.class,
                        refusal -> assertThat(refusal.failure().hint()).endsWith("cluster import NAME pom.xml"));
    }

    private void importing(Path path) throws Exception {
        new ClusterConsole(home).run("cluster", "import", "prod", path.toString());
    }
}
