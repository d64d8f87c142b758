package dev.quorate.kernel.output;

/** Thrown to the writer of a result when the operator has left the pager, so that the rest is not read for nothing. */
public final class PagerClosedException extends RuntimeException {

    public PagerClosedException() {
        super("the pager was closed", null, false, false);
    }
}
