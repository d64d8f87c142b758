package dev.quorate.kernel.output;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The whole screen of the operator's terminal, for a view that changes. Closing it shows again what was there before. */
public interface LiveScreen extends AutoCloseable {

    int columns();

    int rows();

    /** Whether characters beyond ASCII can be shown. */
    boolean unicode();

    /** Replaces what is shown. Lines that are too long are cut, and lines for which there is no room are left out. */
    void show(List<StyledLine> lines);

    /**
     * Waits for a key.
     *
     * @return empty if none was pressed within {@code timeout}, or if the size of the terminal has changed
     * @throws InterruptedException if the operator pressed Ctrl-C
     */
    Optional<KeyPress> key(Duration timeout) throws InterruptedException;

    @Override
    void close();
}
