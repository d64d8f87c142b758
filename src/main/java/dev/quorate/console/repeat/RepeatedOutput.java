package dev.quorate.console.repeat;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.io.ByteArrayOutputStream;

/** What a repeated line prints. Its length is limited, because two results are kept in memory to compare them. */
final class RepeatedOutput extends ByteArrayOutputStream {

    private static final int MAX_LENGTH = 1 << 22;

    @Override
    public synchronized void write(int single) {
        requireRoom(1);
        super.write(single);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        requireRoom(length);
        super.write(bytes, offset, length);
    }

    /** Discards the result if it is too long, so that the reason is all that the screen shows. */
    private void requireRoom(int length) {
        if (length > MAX_LENGTH - size()) {
            reset();
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "the result is larger than 4 MB, which is too large to compare between runs",
                    "use a command with less output, such as get with --limit");
        }
    }
}
