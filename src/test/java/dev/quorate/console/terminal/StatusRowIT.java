package dev.quorate.console.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.terminal.Key;
import org.junit.jupiter.api.Test;

/** The row that shows the progress of a line. */
class StatusRowIT extends SharedConsole {

    @Test
    void progressTakesOneRowAndGivesWayToNotesAndQuestions() throws Exception {
        console.enter("progress").awaitCursorLine("on?");

        assertThat(console.enter("yes").awaitCursorLine("[3/3] last").text())
                .isEqualTo(PROMPT + " progress\na note\non? yes\n[3/3] last");
        assertThat(console.press(Key.CTRL_C).awaitCursorLine(PROMPT).text()).doesNotContain("[3/3]");
    }
}
