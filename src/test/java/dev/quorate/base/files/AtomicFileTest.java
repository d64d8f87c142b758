package dev.quorate.base.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AtomicFileTest {

    @TempDir
    private Path home;

    @Test
    void leavesCtrlCToTheCaller() throws Exception {
        Path file = home.resolve("context");
        boolean interrupted;

        Thread.currentThread().interrupt();
        try {
            AtomicFile.write(file, "whole");
        } finally {
            interrupted = Thread.interrupted();
        }

        assertThat(file).hasContent("whole");
        assertThat(interrupted).isTrue();
    }

    @Test
    void writesForTheOwnerAlone() throws Exception {
        Path file = home.resolve("deep/er/context");

        AtomicFile.write(file, "first");
        AtomicFile.write(file, "second");

        assertThat(file).hasContent("second");
        assertThat(permissions(file)).isEqualTo("rw-------");
        assertThat(permissions(file.getParent())).isEqualTo("rwx------");
        assertThat(file.getParent())
                .isDirectoryContaining(file::equals)
                .isDirectoryNotContaining(other -> !other.equals(file));
    }

    @Test
    void leavesTheOldFileAloneWhereTheNewOneCannotBeMade() throws Exception {
        Path file = Files.writeString(home.resolve("unit"), "old");

        assertThatThrownBy(() -> AtomicFile.write(file, "new".getBytes(), _ -> {
                    throw new IOException("no such user");
                }))
                .hasMessage("no such user");

        assertThat(file).hasContent("old");
        assertThat(home).isDirectoryNotContaining(other -> !other.equals(file));
    }

    @Test
    void replacesTheDraftOfAKilledProcessThatHadTheSameId() throws Exception {
        long process = ProcessHandle.current().pid();
        long thread = Thread.currentThread().threadId();
        Files.writeString(home.resolve(".unit.%d-%d.new".formatted(process, thread)), "half");

        AtomicFile.write(home.resolve("unit"), "whole");

        assertThat(home.resolve("unit")).hasContent("whole");
        assertThat(home).isDirectoryNotContaining(other -> !other.endsWith("unit"));
    }

    private static String permissions(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }
}
