package dev.quorate.adapter.etcd;

/**
 * Thrown for a text that is not a valid endpoint or peer URL. The message gives the reason, worded to follow
 * {@code "TEXT":}, and contains no password.
 */
public final class BadUrlException extends Exception {

    private final String why;

    BadUrlException(String why) {
        super(why);
        this.why = why;
    }

    @Override
    public String getMessage() {
        return why;
    }
}
