package dev.quorate.console.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.terminal.Key;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One Ctrl-C has one effect, however soon it follows other keys. Which thread reads it is chance, so the tests are repeated. */
class CtrlCIT extends SharedConsole {

    @RepeatedTest(20)
    void endsOneLine() throws Exception {
        console.type("never").press(Key.CTRL_C);
        awaitNextPrompt();

        assertThat(screenAfter("echo after").lines())
                .containsExactly(PROMPT + " never", PROMPT + " echo after", "[after]", PROMPT);
    }

    /** Escape, Ctrl-X, a search, and the command mode of vi. */
    @ParameterizedTest
    @ValueSource(strings = {"\033", "\030", "\022sought", "\030\026"})
    void endsTheLineAfter(String keys) throws Exception {
        console.type(keys).press(Key.CTRL_C);
        awaitNextPrompt();

        assertThat(screenAfter("echo after")).endsWith(PROMPT + " echo after\n[after]\n" + PROMPT);
    }

    @RepeatedTest(20)
    void endsAQuestionAndNotTheLineAfterIt() throws Exception {
        console.enter("ask").await("name? (100%)");
        console.press(Key.ESCAPE, Key.CTRL_C).awaitCursorLine(PROMPT);

        assertThat(screenAfter("echo after").lines()).containsOnlyOnce(PROMPT);
    }

    private static void awaitNextPrompt() throws InterruptedException {
        console.await(
                "a new prompt",
                screen -> screen.cursorRow() > 0 && screen.cursorLine().equals(PROMPT));
    }
}
