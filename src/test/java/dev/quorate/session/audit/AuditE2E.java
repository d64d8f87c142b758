package dev.quorate.session.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.BuiltProgram;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Several processes share one audit log. */
class AuditE2E {

    @Test
    void consolesThatWriteAtTheSameTimeKeepOneChain(@TempDir Path home) throws Exception {
        BuiltProgram program = new BuiltProgram(home);

        BuiltProgram.Result result = program.script("""
                mkdir "$QUORATE_HOME"
                seq 500 | sed 's/.*/context list --command-timeout &s/' > "$HOME/lines"
                for _ in 1 2 3; do "$QUORATE" run "$HOME/lines" >/dev/null & done
                wait
                "$QUORATE" audit verify
                """, Map.of(), List.of());

        assertThat(result.output()).as(result.error()).startsWith("intact entries: 1503\n");
    }
}
