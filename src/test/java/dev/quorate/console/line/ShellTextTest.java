package dev.quorate.console.line;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.console.line.Lexed.Unfinished;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The parts of a line that the system's shell reads: after {@code !} and behind {@code |}. */
class ShellTextTest {

    @Test
    void endsACommandForTheShellWhereTheShellWould() {
        String loop = "while read k; do case $k in a) echo \"$k;\";; esac; done # it's all";
        Lexed lexed = Lexer.lex("get a | " + loop + "\nget b | (cat; date); get c | cat \\; x; txn <<E | cat\n1\nE\n");

        assertThat(lexed.faults()).isEmpty();
        assertThat(lexed.lines())
                .extracting(line -> line.parts().getFirst().words().getFirst().text())
                .containsExactly(loop, "(cat; date)", "cat \\; x", "cat");
        assertThat(lexed.lines().getLast().input()).contains("1\n");
    }

    @Test
    void keepsABlankAfterABackslashAtTheEndOfALine() {
        Lexed lexed = Lexer.lex("get a\\ \nget b | cut -d\\  \n");

        assertThat(lexed.lines()).extracting(SourceText::text).containsExactly("get a\\ ", "get b | cut -d\\ ");
        assertThat(lexed.lines().getFirst().texts()).containsExactly("get", "a ");
        assertThat(lexed.lines().getLast().forShell()).extracting(Word::text).containsExactly("cut -d\\ ");
    }

    @Test
    void readsSubstitutionsInQuotesForTheShell() {
        Lexed lexed = Lexer.lex("get a | grep \"$(cat \"x; y\" | tr ')' \"\\\"\")\"; get b");

        assertThat(lexed.faults()).isEmpty();
        assertThat(lexed.lines())
                .extracting(SourceText::texts)
                .containsExactly(List.of("get", "a"), List.of("get", "b"));
    }

    @Test
    void givesACommandForTheShellTheTextsBelowIt() {
        String command = "cat <<'E F' - <<-G; date\na;b\nE F\nc\n\tG";
        Lexed lexed = Lexer.lex("!" + command + "\nget b\n");

        assertThat(lexed.faults()).isEmpty();
        assertThat(lexed.lines())
                .extracting(SourceText::texts)
                .containsExactly(List.of("!", command), List.of("get", "b"));
        assertThat(Lexer.lex("!cat > f <<E").unfinished()).contains(Unfinished.HERE_DOCUMENT);
        assertThat(Lexer.lex("!cat > f <<E\na\n").unfinished()).contains(Unfinished.HERE_DOCUMENT);
        assertThat(Lexer.lex("!cat <<<E\nget a\n").lines()).hasSize(2);
        assertThat(Lexer.lex("!echo $((1<<n))\nget a\n").lines()).hasSize(2);
    }

    @Test
    void goesOnTypingACommandForTheShellThatIsNotComplete() {
        assertThat(Lexer.lex("get a | grep 'b").unfinished()).contains(Unfinished.SINGLE_QUOTE);
        assertThat(Lexer.lex("!echo \"b").unfinished()).contains(Unfinished.DOUBLE_QUOTE);
        assertThat(Lexer.lex("get a | while read k; do").unfinished()).contains(Unfinished.BLOCK);
        assertThat(Lexer.lex("get a | cat \\").unfinished()).contains(Unfinished.ESCAPE);
        assertThat(Lexer.lex("get a | $(date").faults()).hasSize(1);
    }

    @Test
    void leavesVariablesOfTheShellToTheShell() {
        ScriptVariables variables = new ScriptVariables(Map.of("v", "a b"), Map.of());

        SourceText line =
                Lexer.lex("get ${v} | grep \"${v}$1\"", variables).lines().getFirst();

        assertThat(line.texts()).containsExactly("get", "a b");
        assertThat(line.parts().getFirst().words().getFirst().text()).isEqualTo("grep \"${v}$1\"");
        assertThat(Lexer.lex("get a > ${v}", variables)
                        .lines()
                        .getFirst()
                        .parts()
                        .getFirst()
                        .words())
                .extracting(Word::text)
                .containsExactly("a b");
    }
}
