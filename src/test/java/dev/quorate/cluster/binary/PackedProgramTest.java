package dev.quorate.cluster.binary;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PackedProgramTest {

    @TempDir
    private Path directory;

    @Test
    void knowsTheArchitectureInEitherByteOrder() throws IOException {
        assertThat(architecture("7f454c46 02010100 0000000000000000 0200 3e00")).contains("amd64");
        assertThat(architecture("7f454c46 02010100 0000000000000000 0200 1500")).contains("ppc64le");
        assertThat(architecture("7f454c46 02020100 0000000000000000 0002 0016")).contains("s390x");
        assertThat(architecture("7f454c46 02020100 0000000000000000 0002 0015")).isEmpty();
        assertThat(architecture("7f454c46 02010100 0000000000000000 0200 3e")).isEmpty();
    }

    private Optional<String> architecture(String head) throws IOException {
        byte[] bytes = HexFormat.of().parseHex(head.replace(" ", ""));
        return new PackedProgram(Files.write(directory.resolve("etcd"), bytes), directory).architecture();
    }
}
