package dev.quorate.console.run;

import dev.quorate.kernel.output.Visible;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The last row of a terminal, whose text is replaced while a line runs. It gives way to messages and questions. */
public final class StatusRow {

    private final Consumer<String> draw;
    private boolean shown;
    private int questions;

    /** @param draw replaces the row of the cursor; an empty text erases it */
    public StatusRow(Consumer<String> draw) {
        this.draw = draw;
    }

    /** Does nothing while a question waits for its answer. An empty text erases the row. */
    public synchronized void show(String text) {
        if (questions == 0 && (shown || !text.isEmpty())) {
            draw.accept(Visible.line(text));
            shown = !text.isEmpty();
        }
    }

    /** Erases the row, and lets {@code message} write in its place. */
    public synchronized void replaceBy(Runnable message) {
        show("");
        message.run();
    }

    /** Erases the row, and keeps it away until {@code question} has returned. */
    public <T> T hiddenDuring(Supplier<T> question) {
        replaceBy(() -> questions++);
        try {
            return question.get();
        } finally {
            synchronized (this) {
                questions--;
            }
        }
    }
}
