package dev.quorate.console.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Variables, conditions and loops at the prompt. */
class StatementsIT extends SharedConsole {

    @Test
    void aVariableLastsFromLineToLineAndStaysOneWord() throws Exception {
        console.enter("let words = 'a b'");
        console.enter("let words = \"$words; c\"");
        console.enter("let said = echo $words");
        console.enter("echo $said ${words}!");

        assertThat(console.await("c!]").text()).contains("[[a b; c]][a b; c!]");
    }

    @Test
    void aDollarSignIsOrdinaryUnlessTheLineNamesAVariable() throws Exception {
        console.enter("let known = 1");
        console.enter("echo $HOME").await("[$HOME]");
        console.enter("echo $known $unset");

        assertThat(console.await("unknown variable ${unset}").text()).doesNotContain("[1]");
    }

    @Test
    void aBlockRunsWhenItsEndIsTyped() throws Exception {
        console.enter("for n in 1 2 3").awaitCursorLine("…");
        console.enter("if $n != 2").enter("echo $n").enter("end").enter("end");

        assertThat(console.await("[3]").text()).contains("[1]\n[3]");
    }

    @Test
    void aBlockWithAnErrorDoesNotBegin() throws Exception {
        console.enter("for n in 1 2; echo $n; nonsense; end");

        assertThat(console.await("nothing was run").text())
                .contains("unknown command")
                .doesNotContain("[1]");
    }

    @Test
    void aLetThatFailsLeavesNoOldValue() throws Exception {
        console.enter("let gone = 'old'");
        console.enter("let gone = login").await("wrong password");
        console.enter("echo first").await("[first]");
        console.enter("echo x$gone");

        assertThat(console.await("unknown variable ${gone}").text()).doesNotContain("[xold]");
    }

    @Test
    void aRecordingKeepsVariablesAndLeavesOutLiveViews(@TempDir Path directory) throws Exception {
        Path script = directory.resolve("recorded");
        console.enter("record start " + script);
        console.enter("let v = 7");
        console.enter("echo $v").await("[7]");
        console.enter("every 1s count").await("runs so far");
        console.type("q")
                .await(
                        "the prompt",
                        screen -> screen.contains("RECORDING")
                                && screen.cursorLine().endsWith("›"));
        console.enter("record stop");
        console.enter("echo over").await("[over]");

        assertThat(script)
                .content()
                .endsWith("let v = 7\necho $v\n# Ran until it was stopped from the keyboard:\n#   every 1s count\n");
    }
}
