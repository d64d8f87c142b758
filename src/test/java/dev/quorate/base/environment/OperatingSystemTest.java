package dev.quorate.base.environment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.ImitatedMachine;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OperatingSystemTest {

    @TempDir
    private Path home;

    @ParameterizedTest
    @ValueSource(strings = {"setsid", "perl"})
    void aDetachedProgramLeadsItsOwnSession(String helper) throws Exception {
        assertThat(detached(helper, "read -r id _ _ _ _ session _ </proc/$$/stat; echo $id $session"))
                .matches("(\\d+) \\1\n");
    }

    @Test
    void withoutAHelperItStillSurvivesTheTerminal() throws Exception {
        assertThat(detached("sh", "kill -HUP $$; kill -INT $$; echo alive")).isEqualTo("alive\n");
    }

    private String detached(String available, String script) throws Exception {
        List<String> command = OperatingSystem.detached(List.of("/bin/sh", "-c", script));
        return ImitatedMachine.with(home, available)
                .run(Map.of(), command.toArray(String[]::new))
                .output();
    }
}
