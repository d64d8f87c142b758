package dev.quorate.adapter.remote.ssh;

import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.UUID;

/**
 * Splits the output of a shell into parts, each of which ends with a mark.
 *
 * <p>A random mark makes this safe for any content. It must reach the shell on standard input: a mark among its arguments
 * would be in the output of a command that lists processes.
 */
final class MarkedStream {

    private static final int BUFFER_BYTES = 32 * 1024;
    private static final int STATUS_DIGITS = 3;

    private final InputStream stream;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int begin;
    private int end;

    MarkedStream(InputStream stream) {
        this.stream = stream;
    }

    /** No reply ends with its first character, so a stream inside another marked stream is never held back. */
    static String randomMark() {
        return "@" + UUID.randomUUID().toString();
    }

    /** What precedes the next {@code mark}. Reading it throws {@link EOFException} if the stream ends without the mark. */
    InputStream until(String mark) {
        return new Part(mark.getBytes(StandardCharsets.US_ASCII));
    }

    /** All that has not been read yet. */
    InputStream rest() {
        return new FilterInputStream(stream) {
            @Override
            public int read() throws IOException {
                return begin < end ? buffer[begin++] & 0xff : in.read();
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                return begin < end
                        ? take(bytes, offset, Math.min(length, end - begin))
                        : in.read(bytes, offset, length);
            }
        };
    }

    private int take(byte[] bytes, int offset, int length) {
        System.arraycopy(buffer, begin, bytes, offset, length);
        begin += length;
        return length;
    }

    /** Reads an exit status of three digits, which follows a mark. */
    int status() throws IOException {
        while (end - begin < STATUS_DIGITS) {
            if (!fill()) {
                throw closed();
            }
        }
        String digits = new String(buffer, begin, STATUS_DIGITS, StandardCharsets.US_ASCII);
        begin += STATUS_DIGITS;
        if (!digits.matches("[0-9]+")) {
            throw new IOException("the shell did not report an exit status");
        }
        return Integer.parseInt(digits);
    }

    private boolean fill() throws IOException {
        System.arraycopy(buffer, begin, buffer, 0, end - begin);
        end -= begin;
        begin = 0;
        int length = stream.read(buffer, end, buffer.length - end);
        end += Math.max(length, 0);
        return length >= 0;
    }

    private static EOFException closed() {
        return new EOFException("the connection was closed before the command finished");
    }

    private final class Part extends InputStream {

        private final byte[] mark;
        private boolean ended;

        Part(byte[] mark) {
            this.mark = mark;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            while (!ended && length > 0) {
                int content = content(length);
                if (content > 0) {
                    return take(bytes, offset, content);
                }
                if (end - begin >= mark.length) {
                    begin += mark.length;
                    ended = true;
                } else if (!fill()) {
                    throw closed(); // what is left may be half of the mark
                }
            }
            return ended ? -1 : 0;
        }

        /** How many buffered bytes, up to {@code max}, precede the mark or what may be its beginning. */
        private int content(int max) {
            int at = begin;
            while (at < end && at - begin < max && !mayBeMark(at)) {
                at++;
            }
            return at - begin;
        }

        private boolean mayBeMark(int at) {
            int length = Math.min(mark.length, end - at);
            return buffer[at] == mark[0] && Arrays.equals(buffer, at, at + length, mark, 0, length);
        }
    }
}
