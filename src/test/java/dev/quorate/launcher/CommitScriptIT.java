package dev.quorate.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.Tools;
import dev.quorate.testing.etcd.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code scripts/lib/commit} in a repository of its own, with the real git. */
class CommitScriptIT {

    private static final String SCRIPT = "scripts/lib/commit";

    @TempDir
    private Path clone;

    private String commit;

    @BeforeEach
    void commitTheScript() throws IOException {
        Tools.require("git");
        // In a source archive, git has already filled in the text that it replaces.
        String script = Files.readString(Path.of(SCRIPT)).replaceFirst("\\p{XDigit}{40} \\d+", "\\$Format:%H %ct\\$");
        Files.createDirectories(clone.resolve(SCRIPT).getParent());
        Files.writeString(clone.resolve(SCRIPT), script);
        Files.copy(Path.of(".gitattributes"), clone.resolve(".gitattributes"));
        shell("git init -q && git add . && GIT_COMMITTER_DATE='@1800000000 +0000'"
                + " git -c user.name=Ann -c user.email=ann@example.org commit -qm first");
        commit = shell("git rev-parse HEAD").substring(0, 12);
    }

    @Test
    void aCloneAndItsArchiveHaveTheSameCommit() {
        shell("mkdir unpacked && git archive HEAD | tar -x -C unpacked");

        assertThat(shell("sh " + SCRIPT)).isEqualTo(commit + " 1800000000\n");
        assertThat(shell("sh unpacked/" + SCRIPT)).isEqualTo(commit + " 1800000000\n");
    }

    @Test
    void aSourceFileThatIsNotCommittedIsAModification() {
        shell("mkdir -p src/main && touch src/main/New.java");

        assertThat(shell("sh " + SCRIPT)).isEqualTo(commit + "-modified 1800000000\n");
    }

    @Test
    void aCopyDoesNotTakeTheCommitOfARepositoryAroundIt() {
        shell("mkdir copy && cp -r scripts copy");

        assertThat(shell("sh copy/" + SCRIPT)).isEmpty();
    }

    @Test
    void aRepositoryThatGitCannotReadHasNoCommit() {
        shell("rm -rf .git && echo 'gitdir: gone' >.git");

        assertThat(shell("sh " + SCRIPT + " 2>&1")).isEmpty();
    }

    /** The user's own settings of git, such as signing, must not apply. */
    private String shell(String command) {
        return Shell.run(clone, List.of("env", "GIT_CONFIG_GLOBAL=/dev/null", "sh", "-c", command));
    }
}
