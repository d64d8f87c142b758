package dev.quorate.console.run;

/** Thrown when the operator leaves: ends the console or the script with {@code status}. */
public final class LeaveException extends RuntimeException {

    private final int status;

    public LeaveException(int status) {
        super("leave", null, false, false);
        this.status = status;
    }

    public int status() {
        return status;
    }
}
