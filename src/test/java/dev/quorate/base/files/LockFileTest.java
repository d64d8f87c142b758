package dev.quorate.base.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LockFileTest {

    @TempDir
    private Path home;

    @Test
    void oneHoldsItAndSaysWhoItIs() throws Exception {
        Path file = home.resolve("cluster/lock");

        try (LockFile held = LockFile.tryTake(file).orElseThrow()) {
            held.sign("cluster up of anna");

            assertThat(LockFile.tryTake(file)).isEmpty();
            assertThat(LockFile.holder(file)).isEqualTo("cluster up of anna");
        }

        assertThat(LockFile.holder(file)).isEmpty();
        try (LockFile next = LockFile.take(file)) {
            assertThat(next).isNotNull();
        }
    }

    @Test
    void anInterruptedHolderLiftsIt() throws Exception {
        Path file = home.resolve("lock");
        LockFile held = LockFile.tryTake(file).orElseThrow();
        Thread.currentThread().interrupt();

        held.close();

        assertThat(Thread.interrupted()).isTrue();
        assertThat(Files.exists(file)).isTrue();
        assertThat(LockFile.tryTake(file)).isPresent().get().satisfies(LockFile::close);
    }

    @Test
    void aSecondAttemptOfTheSameProcessLeavesItLockedInTheKernel() throws Exception {
        Path file = home.resolve("lock");
        try (LockFile _ = LockFile.take(file)) {
            assertThat(LockFile.tryTake(file)).isEmpty();
            assertThat(LockFile.holder(file)).isEmpty();

            assertThat(Files.readAllLines(Path.of("/proc/locks")).toString())
                    .contains(":" + Files.getAttribute(file, "unix:ino") + " ");
        }
    }
}
