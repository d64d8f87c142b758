package dev.quorate.console.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StatusRowTest {

    private final List<String> screen = new ArrayList<>();
    private final StatusRow row = new StatusRow(text -> screen.add("row " + text));

    @Test
    void givesWayToMessagesAndStaysAwayDuringAQuestion() {
        row.show("one");
        row.replaceBy(() -> screen.add("message"));
        row.show("two");
        row.hiddenDuring(() -> {
            row.show("three");
            return screen.add("question");
        });
        row.show("four");

        assertThat(screen).containsExactly("row one", "row ", "message", "row two", "row ", "question", "row four");
    }

    @Test
    void erasesNothingThatItDidNotDrawAndShowsNamesAsText() {
        row.show("");
        row.show("a\u001b[2J\nb");

        assertThat(screen).singleElement().asString().startsWith("row a").doesNotContain("\u001b", "\n");
    }
}
