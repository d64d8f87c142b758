package dev.quorate.console.run;

import java.io.IOException;

/** The reader of standard output is gone, so there is nobody to report to. */
final class BrokenPipeException extends RuntimeException {

    /** The exit status that a shell reports for a process ended by {@code SIGPIPE}. */
    static final int STATUS = 128 + 13;

    BrokenPipeException(IOException cause) {
        super(cause);
    }
}
