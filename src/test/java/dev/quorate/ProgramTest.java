package dev.quorate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Many tests rely on the assertions in {@link Program}, so each must be able to fail. */
class ProgramTest {

    @TempDir
    private Path home;

    @Test
    void succeedsAndFailsRejectTheOtherStatus() {
        Program program = new Program(home);

        assertThat(program.succeeds("--version").output()).startsWith("quorate ");
        assertThat(program.fails("nonsense").errorText()).contains("nonsense");
        assertThatThrownBy(() -> program.succeeds("nonsense")).isInstanceOf(AssertionError.class);
        assertThatThrownBy(() -> program.fails("--version")).hasMessageContaining("quorate ");
    }

    @Test
    void aWaitFailsWithTheResultOfARunThatHasExited() {
        Program.Running running = new Program(home).start("nonsense");

        assertThatThrownBy(() -> running.await("output").until(() -> false))
                .hasMessageContainingAll("exited with status", "nonsense");
    }
}
