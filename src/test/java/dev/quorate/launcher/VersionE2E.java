package dev.quorate.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.BuiltProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("core")
class VersionE2E {

    @TempDir
    private Path home;

    @Test
    void theOptionPrintsTheReleaseAndTheCommitThatWasBuilt() throws Exception {
        String recorded = Files.readString(Path.of("target/commit"));
        String commit = recorded.isEmpty() ? "unknown" : recorded.substring(0, recorded.indexOf(' '));

        assertThat(new BuiltProgram(home).run("--version").output())
                .matches("quorate \\d+\\.\\d+\\.\\d+ \\(commit " + commit + "\\)\n");
    }

    @Test
    void theCommandPrintsTheSameAsEtcdctl() throws Exception {
        assertThat(new BuiltProgram(home).run("version").output())
                .isEqualTo("etcdctl version: 3.5.30\nAPI version: 3.5\n");
    }
}
