package dev.quorate.console.line;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackgroundLineTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "watch k",
                "watch k > out",
                "member list | head 1",
                "watch k | grep 'a &' 2>&1",
                "watch k | (a & b)",
                "!a && b"
            })
    void aLastAmpersandMakesAJobOfTheWholeLine(String text) {
        Lexed lexed = Lexer.lex(text + " & # why\nget k");

        assertThat(lexed.faults()).isEmpty();
        assertThat(lexed.lines()).extracting(SourceText::background).containsExactly(true, false);
        assertThat(lexed.lines().getFirst().text()).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "&",
                "put k a&",
                "put k a&b",
                "put k a & b",
                "del k & --prefix",
                "del k & &",
                "del k &&",
                "del k & | cat"
            })
    void anyOtherAmpersandIsAFault(String text) {
        assertThat(Lexer.lex(text).faults()).isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"del k &", "del k > out &", "del k | cat &", "del k | cat&"})
    void aScriptHasNoJobs(String text) {
        assertThat(Lexer.lex(text, new ScriptVariables(Map.of(), Map.of())).faults())
                .hasSize(1);
    }
}
