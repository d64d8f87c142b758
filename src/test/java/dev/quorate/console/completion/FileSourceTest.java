package dev.quorate.console.completion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.kernel.command.CompletionKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileSourceTest {

    @TempDir
    Path directory;

    @BeforeEach
    void makeFiles() throws IOException {
        Files.createDirectory(directory.resolve("backups"));
        Files.write(directory.resolve("backup.db"), new byte[1024 + 32]);
        Files.write(directory.resolve("backup.txt"), new byte[1000]);
        Files.write(directory.resolve(".backup.db"), new byte[32]);
    }

    @Test
    void proposesWhatCanBeMeant() {
        assertThat(proposed(CompletionKind.FILE, "back")).containsExactly("backup.db", "backup.txt", "backups/");
        assertThat(proposed(CompletionKind.SNAPSHOT, "back")).containsExactly("backup.db", "backups/");
        assertThat(proposed(CompletionKind.DIRECTORY, "back")).containsExactly("backups/");
    }

    @Test
    void proposesHiddenFilesOnceADotIsTyped() {
        assertThat(proposed(CompletionKind.SNAPSHOT, "")).doesNotContain(".backup.db");
        assertThat(proposed(CompletionKind.SNAPSHOT, ".b")).containsExactly(".backup.db");
    }

    @Test
    void proposesNothingWhereThereIsNoDirectory() {
        assertThat(proposed(CompletionKind.SNAPSHOT, "none/back")).isEmpty();
    }

    @Test
    void findsFilesAmongManyOthers() throws IOException {
        for (int number = 0; number < 1001; number++) {
            Files.createFile(directory.resolve("a" + number));
            Files.createFile(directory.resolve("c" + number));
        }

        assertThat(proposed(CompletionKind.FILE, "a")).hasSize(1001);
        assertThat(proposed(CompletionKind.FILE, "c")).hasSize(1001);
        FileSource source = new FileSource(CompletionKind.FILE);
        assertThat(source.propose(directory + "/a").all()).isTrue();
        assertThat(source.propose(directory + "/").all()).isFalse();
    }

    private List<String> proposed(CompletionKind kind, String typed) {
        String start = directory + "/";
        return new FileSource(kind)
                .propose(start + typed).list().stream()
                        .map(proposal -> proposal.value().substring(start.length()))
                        .toList();
    }
}
