package dev.quorate.console.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.base.time.Sleeper;
import dev.quorate.testing.Tools;
import dev.quorate.testing.terminal.Key;
import dev.quorate.testing.terminal.TerminalDriver;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pipes, shell commands and the pager, which share the terminal with the console. */
class PipesIT extends SharedConsole {

    @Test
    void passesOutputThroughTheShell() throws Exception {
        assertThat(output("echo a b | tr a-z A-Z")).isEqualTo("[A][B]");
    }

    @Test
    void runsACommandOfTheShell() throws Exception {
        assertThat(output("!echo \"$((6 * 7))\"")).isEqualTo("42");
    }

    @Test
    void wrapsTheErrorOfALineThatCannotBeParsedBetweenWords() throws Exception {
        assertThat(output("echo abc 2> errors")).contains("redirection is not\nsupported here");
    }

    @Test
    void showsAFilteredTable() throws Exception {
        assertThat(output("numbers | where last>8 | sort number desc | head 1"))
                .contains("LAST DIGIT", "no99")
                .doesNotContain("no89");
    }

    @Test
    void showsPageByPageWhatDoesNotFitTheScreen() throws Exception {
        Tools.require("less");
        console.enter("numbers");
        console.await(
                "first page",
                screen -> screen.contains("no5 ") && screen.cursorLine().startsWith("Press q to quit"));

        console.type("G").await("no100");
        console.type("q").awaitCursorLine(PROMPT);

        assertThat(screenAfter("echo after")).contains("[after]");
    }

    @ParameterizedTest
    @CsvSource({"tr a-z A-Z | grep NO77, NO77", "'', no100", "not-installed -x, no5"})
    void usesThePagerOfTheEnvironmentIfItIsInstalled(String pager, String shown) throws Exception {
        if (pager.startsWith("not-installed")) {
            Tools.require("less");
        }
        try (TerminalDriver own = console(home).environment("PAGER", pager).start()) {
            own.awaitCursorLine(PROMPT);

            own.enter("numbers").await(shown);
        }
    }

    @ParameterizedTest
    @CsvSource({"less, ''", "less -S, -M", "more, ''"})
    void whatIsTypedIntoThePagerWritesNoFileAndRunsNothing(String pager, String options, @TempDir Path files)
            throws Exception {
        Tools.require("less");
        try (TerminalDriver own = console(home)
                .directory(files)
                .environment("PAGER", pager)
                .environment("LESS", options)
                .environment("LESSHISTFILE", files.resolve("history").toString())
                .start()) {
            own.awaitCursorLine(PROMPT);
            own.enter("numbers").await("no5 ");

            Stream.of("status", "-oo", "!>ran", "|.>ran", "v", "/no7")
                    .forEach(typed -> own.enter(typed).press(Key.ENTER));
            own.type("G").await("no100");
            own.type("q").awaitCursorLine(PROMPT);
        }
        assertThat(files).isEmptyDirectory();
    }

    @Test
    void ctrlCEndsThePagerAndNotTheConsole() throws Exception {
        Tools.require("less");
        console.enter("numbers");
        console.await("first page", screen -> screen.cursorLine().startsWith("Press q to quit"));

        console.press(Key.CTRL_C).awaitCursorLine(PROMPT);

        assertThat(screenAfter("echo after")).contains("[after]");
    }

    @Test
    void ctrlCEndsEveryPartOfAPipe() throws Exception {
        console.enter("flood | (echo begun; sleep 1000)");
        console.await("output of the shell", screen -> screen.lines().contains("begun"));

        console.press(Key.CTRL_C).awaitCursorLine(PROMPT);

        assertThat(screenAfter("echo alive")).contains("[alive]");
    }

    @Test
    void aProgramOfThePipeHasTheKeyboard() throws Exception {
        console.enter("echo 'one' | { cat; read answer </dev/tty; echo \"<$answer>\"; }");
        console.await("[one]");
        console.enter("typed").await("<typed>");

        console.awaitCursorLine(PROMPT);
    }

    @Test
    void completesFiltersAndColumns() throws Exception {
        Tools.require("less");
        console.enter("numbers")
                .await("first page", screen -> screen.cursorLine().startsWith("Press q to quit"));
        console.type("q").awaitCursorLine(PROMPT);

        console.type("numbers  | ").await("where|sort|select|head");
        console.type("wh").press(Key.TAB).await("| where <column>");
        console.type("la").press(Key.TAB).await("| where last-digit =|!=|<");
    }

    @Test
    void aProgramThatHandlesCtrlCContinues() throws Exception {
        console.enter("!sh -c 'trap \"\" INT; echo $((40 + 2)); read a; echo \"<$a>\"'")
                .await("42");

        console.press(Key.CTRL_C).await("^C");
        console.awaitSilence(Duration.ofMillis(500));

        console.enter("typed").await("<typed>");
        console.awaitCursorLine(PROMPT);
    }

    @Test
    void ctrlCEndsALoopOfTheShell() throws Exception {
        console.enter("!while :; do echo $((40 + 2)); sleep 1; done").await("42");

        console.press(Key.CTRL_C).awaitCursorLine(PROMPT);
    }

    @Test
    void aPagerStartsAfterTheQuestionsOfItsLine() throws Exception {
        Tools.require("less");
        console.enter("ask | less -X").awaitCursorLine("name? (100%)");

        console.enter("q and q").await("hello q and q");

        console.await("(END)");
        console.type("q").awaitCursorLine(PROMPT);
    }

    @Test
    void pagesByItselfWithoutLess() throws Exception {
        try (TerminalDriver own =
                console(home).environment("PATH", home.toString()).start()) {
            own.awaitCursorLine(PROMPT);

            assertThat(own.enter("numbers").await("-- more").text())
                    .contains("NUMBER", "no20 ")
                    .doesNotContain("no21 ");
            assertThat(own.type(" ").await("no43 |          3 |\n-- more").text())
                    .containsOnlyOnce("more");
            own.press(Key.ENTER).await("no44 |          4 |\n-- more");
            assertThat(own.type("q").awaitCursorLine(PROMPT).text()).doesNotContain("no45", "more");
            own.enter("numbers").await("-- more");
            own.press(Key.CTRL_C).awaitCursorLine(PROMPT);
        }
    }

    @Test
    void expandWritesOneCellPerLine() throws Exception {
        assertThat(output("numbers --expand | head 1")).isEqualTo("NUMBER      no1\nLAST DIGIT  1\n");
    }

    @Test
    void whatIsConfirmedIsShownEvenIfTheOutputIsRedirected() throws Exception {
        assertThat(console.enter("confirm > /dev/null").awaitCursorLine("sure?").text())
                .contains("no100");

        console.enter("yes").awaitCursorLine(PROMPT);
    }

    @Test
    void typingIsHiddenWhileASecretIsCheckedAndShownAfterwards() throws Exception {
        console.enter("verify").awaitCursorLine("secret:");
        console.enter("first").await("waiting");

        console.type("second");
        Sleeper.real().sleep(Duration.ofMillis(300));

        assertThat(console.press(Key.CTRL_C).awaitCursorLine(PROMPT).text()).doesNotContain("first", "second");
        console.enter("!stty -a").await(" echo ");
        console.awaitCursorLine(PROMPT);
    }
}
