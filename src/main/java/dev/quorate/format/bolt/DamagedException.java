package dev.quorate.format.bolt;

/**
 * Thrown if a file is not a valid database. The message continues a sentence that begins with the file's name:
 * {@code is truncated}.
 */
public final class DamagedException extends Exception {

    public DamagedException(String what) {
        super(what);
    }

    /** What is wrong with the file, to follow its name. */
    public String what() {
        return String.valueOf(getMessage());
    }
}
