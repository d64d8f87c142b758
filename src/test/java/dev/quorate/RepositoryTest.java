package dev.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RepositoryTest {

    /** Hidden entries belong to tools, {@code target} to the build, and {@code *.iml} to an editor. */
    @Test
    void theTopLevelHasOnlyTheKnownEntries() throws IOException {
        try (Stream<Path> entries = Files.list(Path.of("."))) {
            assertThat(entries.map(entry -> entry.getFileName().toString())
                            .filter(name -> !name.matches("\\..*|target|.*\\.iml")))
                    .containsExactlyInAnyOrder(
                            "CONTRIBUTING.md",
                            "LICENSE",
                            "README.md",
                            "SECURITY.md",
                            "completions",
                            "docs",
                            "pom.xml",
                            "scripts",
                            "src");
        }
    }
}
