package dev.quorate.adapter.remote.ssh;

import java.io.IOException;

/** The connection works, but the output of a command did not arrive as it was written. */
final class BrokenOutputException extends IOException {

    private final boolean resumable;

    private BrokenOutputException(String message, boolean resumable) {
        super(message);
        this.resumable = resumable;
    }

    static BrokenOutputException cutOff(long received) {
        return new BrokenOutputException("was cut off after %d bytes".formatted(received), true);
    }

    static BrokenOutputException changed(long written, long received) {
        return new BrokenOutputException(
                "was changed in transfer: %d bytes were written, but %d arrived".formatted(written, received), false);
    }

    /** Whether only the end is missing. */
    boolean isResumable() {
        return resumable;
    }
}
