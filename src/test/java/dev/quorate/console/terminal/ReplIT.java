package dev.quorate.console.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.TimeBounds;
import dev.quorate.testing.terminal.Key;
import dev.quorate.testing.terminal.Screen;
import dev.quorate.testing.terminal.TerminalDriver;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an operator sees when lines are typed, interrupted, pasted and remembered. */
class ReplIT extends SharedConsole {

    @Test
    void aLineIsTakenAsTyped() throws Exception {
        assertThat(output("echo hello!! !1 ^a^b $HOME '`x`' *")).isEqualTo("[hello!!][!1][^a^b][$HOME][`x`][*]");
    }

    @Test
    void quotesAndEscapesAreThoseOfAShell() throws Exception {
        assertThat(output("echo '{\"a\": \"b c\"}' d\\ e \"f 'g'\"")).isEqualTo("[{\"a\": \"b c\"}][d e][f 'g']");
    }

    @Test
    void anOpenQuoteGoesOnInTheNextLine() throws Exception {
        console.enter("echo 'one");
        console.awaitCursorLine("…");
        console.enter("two' three");

        assertThat(console.await("[three]", screen -> screen.contains("two][three]"))
                        .text())
                .contains("[one\ntwo][three]");
    }

    @Test
    void aBackslashAtTheEndGoesOnInTheNextLine() throws Exception {
        console.enter("echo one \\");
        console.await("second line", screen -> screen.cursorLine().startsWith("…"));
        console.enter("two");

        console.await("[one][two]");
    }

    @Test
    void ctrlCAtThePromptClearsTheLine() throws Exception {
        console.type("echo never").await("echo never");

        console.press(Key.CTRL_C);
        console.awaitCursorLine(PROMPT);

        assertThat(screenAfter("echo after")).contains("[after]").doesNotContain("[never]");
    }

    @Test
    void ctrlCClearsALineOfSeveralLines() throws Exception {
        console.enter("echo 'one");
        console.awaitCursorLine("…");

        console.press(Key.CTRL_C);
        console.awaitCursorLine(PROMPT);

        assertThat(screenAfter("echo two")).contains("[two]").doesNotContain("[one");
    }

    @Test
    void ctrlCEndsTheCommandAndNotTheConsole() throws Exception {
        console.enter("wait").await("waiting");

        console.press(Key.CTRL_C);
        console.awaitCursorLine(PROMPT);

        assertThat(console.running()).isTrue();
        assertThat(screenAfter("echo alive")).contains("[alive]");
    }

    @Test
    void ctrlCEndsAFloodAtOnceHoweverSlowTheTerminalIs() throws Exception {
        for (int times = 0; times < 20; times++) {
            console.enter("flood").await("a line of a flood");
            console.hold();
            int before = console.transcript().length();
            releaseAfterCtrlC();

            console.awaitCursorLine(PROMPT);
            assertThat(console.transcript().length() - before).isLessThan(100_000);
            console.press(Key.CTRL_L)
                    .await("empty screen", screen -> screen.text().equals(PROMPT));
        }
        assertThat(console.transcript().contains("\"flood\""))
                .as("notes about the flood")
                .isFalse();
    }

    @Test
    void aSecondCtrlCLeavesBehindWhatDoesNotEnd() throws Exception {
        console.enter("stubborn").await("waiting");

        console.press(Key.CTRL_C).await("did you say something?");
        console.await("still waiting for \"stubborn\"; press Ctrl-C again to abandon it");
        console.press(Key.CTRL_C);

        console.await("stopped waiting for \"stubborn\"");
        console.awaitCursorLine(PROMPT);
        assertThat(screenAfter("echo alive")).contains("[alive]");
    }

    @Test
    void noCtrlCComesAtAMomentThatEndsTheConsole() throws Exception {
        try (TerminalDriver own = console(home).start()) {
            own.awaitCursorLine(PROMPT);
            for (int times = 0; times < 200; times++) {
                own.press(Key.CTRL_C);
            }
            own.awaitSilence(Duration.ofSeconds(2));

            assertThat(own.enter("echo alive").await("[alive]").text()).doesNotContain("Error");
        }
    }

    @Test
    void everyRepeatsALineAndLeavesTheScreenAsItWas() throws Exception {
        Screen before = console.type("every 100ms count").awaitCursorLine(PROMPT + " every 100ms count");
        console.press(Key.ENTER);
        Screen live = console.await("runs so far: 3");
        assertThat(live.text()).startsWith("every 100ms: count").doesNotContain("›");

        console.press(Key.CTRL_C);
        console.awaitCursorLine(PROMPT);
        assertThat(console.screen().text()).isEqualTo(before.text() + "\n" + PROMPT);

        console.enter("every 1m count").await("every 1m: count");
        console.type("q").awaitCursorLine(PROMPT);
        assertThat(screenAfter("echo alive")).contains("[alive]");
    }

    @Test
    void ctrlCAtAQuestionEndsTheCommand() throws Exception {
        console.enter("ask").await("name? (100%)");

        console.press(Key.CTRL_C);

        console.awaitCursorLine(PROMPT);
    }

    @Test
    void asksAndTakesTheAnswer() throws Exception {
        console.enter("ask").await("name? (100%)");
        console.enter("ann");

        console.await("hello ann");
    }

    @Test
    void aSecretIsNotShown() throws Exception {
        console.enter("secret").await("secret:");
        console.enter("hunter2");
        console.await("secret of 7");

        assertThat(console.screen().text()).doesNotContain("hunter2");
    }

    @Test
    void aSecretIsNeitherKeptNorRunAsStars() throws Exception {
        console.enter("put /secret/x hunter4").await("OK");
        console.awaitCursorLine(PROMPT);
        console.press(Key.UP).await("put /secret/x ***");
        console.press(Key.ENTER).await("not run: *** replaces a value that the history did not save");
        console.awaitCursorLine(PROMPT);

        assertThat(Files.readString(home.resolve("history")))
                .contains("put /secret/x ***")
                .doesNotContain("hunter4");
    }

    @Test
    void aPasswordTypedAfterARefusedLoginIsNeitherRunNorKept() throws Exception {
        console.enter("login").await("Error: wrong password");
        console.awaitCursorLine(PROMPT);
        console.enter("hunter2 ; echo 3").await("it was not saved in the history");
        console.awaitCursorLine(PROMPT);
        console.enter("get hunter3 --nothing")
                .await("not saved", screen -> screen.text().split("not saved").length == 3);
        console.awaitCursorLine(PROMPT);
        console.enter("echo fine").await("[fine]");
        console.enter("ecko").await("unknown command");

        String history = Files.readString(home.resolve("history"));
        assertThat(history)
                .contains("login", "echo fine", "ecko")
                .doesNotContain("hunter2")
                .doesNotContain("hunter3");
    }

    @Test
    void standardInputIsTypedUntilCtrlD() throws Exception {
        console.enter("store").awaitCursorLine("…");
        console.type("abc").awaitCursorLine("… abc");
        console.press(Key.ENTER).awaitCursorLine("…");
        console.press(Key.CTRL_D);

        console.await("stored 4 bytes");
        console.awaitCursorLine(PROMPT);
    }

    @Test
    void whatIsTypedAheadIsNotLost() throws Exception {
        console.enter("ask").await("name? (100%)");

        console.type("ann\recho one\recho two\r");

        Screen screen = console.await("[two]");
        assertThat(screen.text()).contains("hello ann", "[one]", "[two]");
    }

    @Test
    void aWrongWordIsRefusedWithAProposal() throws Exception {
        assertThat(output("member lsit"))
                .isEqualTo("Error: unknown command \"member lsit\"\nHint: did you mean member list?");
    }

    @Test
    void pastedLinesRunOneAfterAnother() throws Exception {
        console.paste("echo one\necho 'two\nhalves'\necho three");
        console.await("echo three");
        console.press(Key.ENTER);

        Screen screen = console.await("[three]");
        assertThat(screen.text()).contains("› echo one\n[one]\n", "[two\nhalves]", "› echo three\n[three]");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aVeryLongPasteArrivesWhole(boolean bracketed, @TempDir Path own) throws Exception {
        String line = "length " + "MIIDdzCCAl+gAwIBAgIE".repeat(5_000);
        try (TerminalDriver pasted = console(own).start()) {
            pasted.awaitCursorLine(PROMPT);
            long start = System.nanoTime();

            (bracketed ? pasted.paste(line) : pasted.type(line)).press(Key.ENTER);

            assertThat(pasted.await(" characters").text()).contains("100000 characters");
            TimeBounds.measureSince("a paste of 100,000 characters runs", start, Duration.ofSeconds(1));
        }
    }

    @Test
    void aPasteIsCheckedWholeBeforeItsFirstLineRuns() throws Exception {
        console.paste("echo one\nnonsense\necho three\nget");
        console.press(Key.ENTER);

        Screen screen = console.await("none of the 4 commands was run");
        assertThat(screen.text())
                .contains("line 2, column 1: unknown command \"nonsense\"", "line 4")
                .doesNotContain("[one]", "[three]");
    }

    @Test
    void aFailureStopsPastedLines() throws Exception {
        console.paste("echo one\nfail\necho three\necho four");
        console.press(Key.ENTER);

        Screen screen = console.await("2 remaining commands were not run");
        assertThat(screen.text()).contains("[one]").doesNotContain("[three]");
    }

    @Test
    void theEditorOfTheOperatorChangesTheLineAndEnterRunsIt() throws Exception {
        try (TerminalDriver edited =
                console(home).environment("EDITOR", "sed -i s/one/two/").start()) {
            edited.awaitCursorLine(PROMPT);
            edited.type("echo one").await("echo one");
            edited.type("\u0018\u0005").awaitCursorLine(PROMPT + " echo two");
            edited.press(Key.ENTER);

            edited.await("[two]");
        }
    }

    @Test
    void aDumbTerminalGetsOnePromptForEachLine() throws Exception {
        try (TerminalDriver dumb = console(home).environment("TERM", "dumb").start()) {
            dumb.await(">");
            dumb.enter("echo 'one");
            dumb.enter("two'").await("two]");
            dumb.enter("secret").await("secret:");
            dumb.enter("hunter2").await("secret of 7");
            dumb.await("the prompt", screen -> screen.cursorLine().endsWith(">"));
            dumb.press(Key.CTRL_D);
            assertThat(dumb.awaitExit()).isZero();

            assertThat(dumb.transcript()).doesNotContain("\u001b", "hunter2");
            assertThat(dumb.transcript().split("L=etcd1|quorate", -1).length).isLessThanOrEqualTo(5);
        }
    }

    @Test
    void historyIsWalkedAndSearchedAndItsSecretsAreGone() throws Exception {
        output("echo first --password hunter2");
        clear();
        output("echo second");

        console.press(Key.UP, Key.UP).awaitCursorLine(PROMPT + " echo first --password ***");
        console.press(Key.CTRL_C).awaitCursorLine(PROMPT);
        console.press(Key.CTRL_R).type("sec");
        console.await("echo second", screen -> screen.cursorLine().contains("echo second"));
        console.press(Key.CTRL_C);

        Path file = home.resolve("history");
        assertThat(Files.readString(file)).contains("echo second").doesNotContain("hunter2", "secret of");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    void ctrlRFindsLinesByPartsOfTheirWordsInAnyOrder() throws Exception {
        output("echo apple-pear");
        clear();
        output("echo Pear-and-apple");

        console.type("pea appl").press(Key.CTRL_R).awaitCursorLine(PROMPT + " echo Pear-and-apple");
        console.press(Key.CTRL_R).awaitCursorLine(PROMPT + " echo apple-pear");
        console.press(Key.CTRL_C).awaitCursorLine(PROMPT);
    }

    @Test
    void outputWithoutLineEndIsKept() throws Exception {
        assertThat(output("unended")).isEqualTo("no line end");
    }

    @Test
    void anEmptyLineDoesNothing() throws Exception {
        console.enter("").enter("   ").enter("# a comment");

        Screen screen = console.await("fourth prompt", now -> now.cursorRow() == 3);
        assertThat(screen.text()).doesNotContain("Error");
    }

    @Test
    void aNarrowTerminalHasThePromptOnALineOfItsOwn() throws Exception {
        try (TerminalDriver narrow = console(home).size(40, 20).start()) {
            narrow.awaitCursorLine("›");
            narrow.enter("echo 0123456789 0123456789 0123456789 0123456789");
            Screen screen = narrow.await("[0123456789]");
            narrow.awaitCursorLine("›");

            assertThat(screen.lines().getFirst()).isEqualTo("127.0.0.9:2379 ●2/3 L=etcd1");
            assertThat(screen.text()).contains("› echo 0123456789 0123456789 0123456789\n0123456789\n");
        }
    }

    @Test
    void theConsoleFollowsTheSizeOfTheTerminal() throws Exception {
        try (TerminalDriver resized = console(home).start()) {
            resized.awaitCursorLine(PROMPT);
            resized.resize(40, 20);
            resized.press(Key.ENTER).awaitCursorLine("›");
            resized.resize(100, 30);
            resized.press(Key.ENTER).awaitCursorLine(PROMPT);

            assertThat(resized.screen().text()).contains("127.0.0.9:2379 ●2/3 L=etcd1\n›");
        }
    }

    @Test
    void ctrlDLeavesWithSuccess() throws Exception {
        try (TerminalDriver other = console(home).start()) {
            other.awaitCursorLine(PROMPT);
            other.press(Key.CTRL_D);

            assertThat(other.awaitExit()).isZero();
        }
    }

    @Test
    void aPlainTerminalGetsPlainText() throws Exception {
        try (TerminalDriver plain = console(home)
                .environment("LC_ALL", "C")
                .environment("NO_COLOR", "1")
                .environment("FAKE_ALARM", "NOSPACE")
                .start()) {
            plain.awaitCursorLine("127.0.0.9:2379 *2/3 L=etcd1 NOSPACE >");
            plain.type("nonsense ");
            Screen screen = plain.awaitSilence(Duration.ofMillis(300));

            assertThat(screen.cellsOf("nonsense")).hasSize(8).noneMatch(Screen.Cell::red);
            assertThat(screen.cellsOf("NOSPACE")).hasSize(7).noneMatch(Screen.Cell::red);
        }
    }

    @Test
    void theStartUpFileRunsUntilACommandFails(@TempDir Path own) throws Exception {
        Files.writeString(own.resolve("startup.quorate"), """
            # mine
            let last = 'two'
            for word in one $last
              echo $word
            end
            nonsense
            echo never
            """);

        try (TerminalDriver other =
                console(own).environment("QUORATE_TIMING", "on").start()) {
            String start = other.awaitCursorLine(PROMPT).text();
            other.enter("echo $last kept");

            assertThat(start)
                    .containsSubsequence("[one]", "[two]", "unknown command", "start-up file stopped at line 6")
                    .doesNotContain("[never]", "Time:");
            other.await("[two][kept]");
        }
    }

    @Test
    void takesViModeFromInputrcAndShowsTheTimeOfACommand(@TempDir Path own) throws Exception {
        Path inputrc = Files.writeString(own.resolve("inputrc"), """
            set editing-mode vi
            $if Bash
            set editing-mode emacs
            $endif
            set keymap vi-command
            "o": beginning-of-history
            """);

        try (TerminalDriver other = console(own)
                .environment("INPUTRC", inputrc.toString())
                .environment("QUORATE_TIMING", "on")
                .start()) {
            other.awaitCursorLine(PROMPT);
            other.type("echo one two\u001bbcwsix").press(Key.ENTER);

            assertThat(other.await(" ms").text()).containsPattern("\\[one]\\[six]\nTime: [\\d.]+ ms");
        }
    }
}
