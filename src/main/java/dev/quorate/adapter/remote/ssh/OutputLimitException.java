package dev.quorate.adapter.remote.ssh;

import java.io.IOException;

/** A command wrote more output than is kept. */
final class OutputLimitException extends IOException {

    private static final long serialVersionUID = 1;

    OutputLimitException() {
        super("too much output");
    }
}
