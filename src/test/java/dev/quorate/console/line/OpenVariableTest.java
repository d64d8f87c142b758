package dev.quorate.console.line;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.kernel.finding.Position;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OpenVariableTest {

    @Test
    void leavesVariablesOpenThatTheScriptSets() {
        ScriptVariables none = new ScriptVariables(Map.of(), Map.of());
        SourceText line = Lexer.lex("txn a$x-${y} --z=\"$x\" $5 <<E\nv $y\nE", none)
                .lines()
                .getFirst();

        SourceText filled = line.filled(Map.of("x", "1 2", "y", "--b"));

        assertThat(line.open()).extracting(OpenVariable::name).containsExactly("x", "y", "x", "y");
        assertThat(line.open().getFirst().position()).isEqualTo(new Position(1, 6));
        assertThat(filled.texts()).containsExactly("txn", "a1 2---b", "--z=1 2", "$5");
        assertThat(filled.input()).contains("v --b\n");
        assertThat(filled.open()).isEmpty();
    }
}
