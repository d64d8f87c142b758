package dev.quorate.kernel.output;

import dev.quorate.base.failure.Interruption;
import dev.quorate.base.files.BlockOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * A command's output to a terminal. Control characters are made visible, so that the terminal does not act on data, wherever
 * it came from. Once the line is interrupted, nothing more is written, however much data is left.
 */
public final class VisibleOutput extends BlockOutputStream {

    /** The size of one write. After an interruption, no more than this still reaches the terminal. */
    private static final int PIECE_BYTES = 4096;

    private final OutputStream out;
    private final BooleanSupplier interrupted;
    private final Palette colours;
    private final Optional<Pager> pager;
    private byte[] begun = {};

    /** Writes one result. */
    @FunctionalInterface
    interface Result {
        void write(OutputStream out) throws IOException;
    }

    /**
     * @param interrupted whether the line was interrupted; checked before each write
     * @param colours for text that stands out
     */
    public VisibleOutput(OutputStream out, BooleanSupplier interrupted, Palette colours) {
        this(out, interrupted, colours, Optional.empty());
    }

    private VisibleOutput(OutputStream out, BooleanSupplier interrupted, Palette colours, Optional<Pager> pager) {
        this.out = out;
        this.interrupted = interrupted;
        this.colours = colours;
        this.pager = pager;
    }

    /** The same output, with a pager for long results or without one. */
    public VisibleOutput with(Optional<Pager> other) {
        return new VisibleOutput(out, interrupted, colours, other);
    }

    /** Writes {@code result} through the pager, if there is one. */
    void paged(Result result) throws IOException {
        if (pager.isEmpty()) {
            result.write(this);
            return;
        }
        flush();
        try (OutputStream page = pager.get().open(out)) {
            var visible = new VisibleOutput(page, interrupted, colours);
            result.write(visible);
            visible.flush();
        } catch (PagerClosedException _) {
            return;
        }
    }

    /** Writes {@code text} in the colour of {@code emphasis}. This is the only way for an escape sequence to pass. */
    synchronized void write(String text, Emphasis emphasis) throws IOException {
        if (interrupted.getAsBoolean()) {
            throw new Interruption();
        }
        flush();
        out.write(colours.paint(Visible.text(text), emphasis).getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
        for (int position = 0; position < length; position += PIECE_BYTES) {
            piece(bytes, offset + position, Math.min(PIECE_BYTES, length - position));
        }
    }

    private void piece(byte[] bytes, int offset, int length) throws IOException {
        if (interrupted.getAsBoolean()) {
            throw new Interruption();
        }
        byte[] whole = Arrays.copyOf(begun, begun.length + length);
        System.arraycopy(bytes, offset, whole, begun.length, length);
        int end = Utf8.endOfWhole(whole);
        begun = Arrays.copyOfRange(whole, end, whole.length);
        out.write(Visible.lines(Arrays.copyOf(whole, end)));
    }

    /** Flushes the output. The bytes of an incomplete character are escaped one by one. */
    @Override
    public synchronized void flush() throws IOException {
        byte[] rest = begun;
        begun = new byte[0];
        if (rest.length > 0 && !interrupted.getAsBoolean()) {
            out.write(Visible.lines(rest));
        }
        out.flush();
    }
}
