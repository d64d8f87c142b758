package dev.quorate.kernel.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestWordsTest {

    @Test
    void splitsAtSpaces() {
        assertThat(RequestWords.split("  put a\tb  --prev-kv ")).containsExactly("put", "a", "b", "--prev-kv");
    }

    @Test
    void takesAQuotedValueAsLargeAsEtcdAccepts() {
        assertThat(RequestWords.split("put a \"" + "x\\n".repeat(700_000) + "\""))
                .containsExactly("put", "a", "x\n".repeat(700_000));
    }

    @Test
    void takesQuotesAtTheBeginningOfAWordOnly() {
        assertThat(RequestWords.split("put 'a \"b' \"c 'd\" e\"f \"\""))
                .containsExactly("put", "a \"b", "c 'd", "e\"f", "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"del \"a b", "del 'a b", "put a b'' '", "del a \""})
    void refusesAQuoteThatIsNotClosed(String line) {
        assertThatThrownBy(() -> RequestWords.split(line)).hasMessageContaining("missing closing quote");
    }

    /** With the operator as a second key, {@code del} would take a range. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "del a >/dev/null",
                "del a 2>&1",
                "get a | head",
                "del a &",
                "watch a <f",
                "del a &>f",
                "del a ||"
            })
    void refusesOperatorsOfShellsOutsideQuotes(String line) {
        assertThatThrownBy(() -> RequestWords.split(line)).hasMessageContaining("is a shell operator");
    }

    @Test
    void takesThemAsDataWithinQuotesAndWords() {
        assertThat(RequestWords.split("put '>' \"|\" a=1&b=2 2 --x=<"))
                .containsExactly("put", ">", "|", "a=1&b=2", "2", "--x=<");
    }

    @Test
    void readsGoEscapesInDoubleQuotes() {
        assertThat(RequestWords.split("put \"a\\n\\\"b\\x41\" 'c\\n'")).containsExactly("put", "a\n\"bA", "c\\n");
    }

    @Test
    void carriesBytesThatAreNoText() {
        assertThat(RequestWords.split("put k \"\\xff\"")).containsExactly("put", "k", "\udcff");
    }

    @Test
    void refusesAnUnknownEscape() {
        assertThatThrownBy(() -> RequestWords.split("put k \"\\q\"")).hasMessage("invalid escape sequence in \"\\q\"");
    }
}
