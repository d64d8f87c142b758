package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.concurrent.Daemons;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** One output stream of a session, without what precedes its mark. It ends quietly if a mark is missing; the session asks why. */
final class SessionStream extends InputStream {

    private static final int MAX_GREETING_LENGTH = 2000;

    private final MarkedStream stream;
    private final String mark;
    private final boolean endsWithMark;
    private @Nullable InputStream content;
    private volatile String greeting = "";
    private volatile boolean begun;
    private volatile Optional<String> summary = Optional.empty();
    private boolean ended;
    private long length;

    /** @param endsWithMark whether the mark comes again at the end, followed by one line */
    SessionStream(InputStream stream, String mark, boolean endsWithMark) {
        this.stream = new MarkedStream(stream);
        this.mark = mark;
        this.endsWithMark = endsWithMark;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int offset, int max) throws IOException {
        if (ended) {
            return -1;
        }
        try {
            int count = content().read(bytes, offset, max);
            if (count >= 0) {
                length += count;
                return count;
            }
            if (endsWithMark) {
                byte[] line = stream.until("\n").readNBytes(MAX_GREETING_LENGTH);
                summary = Optional.of(new String(line, StandardCharsets.US_ASCII));
                stream.rest().transferTo(OutputStream.nullOutputStream());
            }
        } catch (EOFException _) {
            summary = Optional.empty();
        }
        ended = true;
        return -1;
    }

    /** Waits for the first mark, and returns false if the stream ends before it. */
    boolean awaitBeginning(Duration timeout) throws IOException, InterruptedException {
        var reading = new FutureTask<>(this::content);
        Daemons.start("session start", reading);
        try {
            reading.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof EOFException) {
                return false;
            }
            throw ProcessStreams.broken(e);
        } catch (TimeoutException e) {
            throw new IOException("no response within %d s".formatted(timeout.toSeconds()), e);
        }
    }

    private InputStream content() throws IOException {
        if (content == null) {
            skipGreeting();
            begun = true;
            content = endsWithMark ? stream.until(mark) : stream.rest();
        }
        return content;
    }

    private void skipGreeting() throws IOException {
        InputStream before = stream.until(mark);
        byte[] piece = new byte[8192];
        long skipped = 0;
        String text = "";
        for (int count = before.read(piece); count >= 0; count = before.read(piece)) {
            text += new String(piece, 0, count, StandardCharsets.UTF_8);
            text = text.substring(Math.max(0, text.length() - MAX_GREETING_LENGTH));
            greeting = text;
            skipped += count;
            if (skipped > CollectedOutput.LIMIT) {
                throw new CollectedOutput.OutputLimitException();
            }
        }
    }

    boolean hasBegun() {
        return begun;
    }

    /** The end of what preceded the first mark, in one line. */
    String greeting() {
        return greeting.strip().replaceAll("\\s*\\R\\s*", "; ").replaceAll("\\p{Cc}", " ");
    }

    /** The line after the last mark; empty if it has not arrived. */
    Optional<String> summary() {
        return summary;
    }

    long length() {
        return length;
    }
}
