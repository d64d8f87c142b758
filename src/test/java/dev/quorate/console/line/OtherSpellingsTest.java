package dev.quorate.console.line;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Words that operators know from other consoles. */
class OtherSpellingsTest {

    @TempDir
    private Path home;

    @Test
    void theTranscriptHasTheLinesOfAScript() throws IOException {
        Path script = Files.writeString(home.resolve("lines"), "quorum table\n");

        assertThat(new Program(home).run("run", script.toString()).status()).isZero();

        assertThat(new Program(home).run("transcript").output())
                .startsWith("# Timeline")
                .contains("ran `quorum table`");
    }

    @Test
    void aRunbookIsFoundByASimilarName() {
        assertThat(new Program(home).run("runbook", "quorum-loss").output())
                .isNotEmpty()
                .isEqualTo(new Program(home).run("runbook", "quorum-lost").output());
    }

    @Test
    void onlyThePromptStartsAWatchInTheBackground() {
        assertThat(new Program(home).run("watch", "-b", "a").error())
                .contains("Error: --background works only in the interactive console");
    }
}
