package dev.quorate.adapter.remote;

/**
 * How the last process of a service failed.
 *
 * @param code the exit status or the number of the signal
 * @param restarts how often the service was restarted automatically since a person started it
 * @param retrying whether it is still being restarted, so that the cause of the failure is probably still there
 */
public record ProcessExit(Kind kind, int code, int restarts, boolean retrying) {

    /** What ended it. */
    public enum Kind {
        STATUS,
        SIGNAL,
        OUT_OF_MEMORY,
        START_TIMEOUT,
        /** As when another process has been started since. */
        UNKNOWN
    }

    /** As a sentence about the member. */
    public String text() {
        String end = switch (kind) {
            case STATUS -> "its last process exited with status " + code;
            case SIGNAL -> "its last process was killed by signal " + code;
            case OUT_OF_MEMORY -> "its last process was killed because it ran out of memory";
            case START_TIMEOUT -> "its last process was killed because it did not start or stop in time";
            case UNKNOWN -> "it has failed";
        };
        return restarts == 0
                ? end
                : "%s, and it was restarted %s".formatted(end, restarts == 1 ? "once" : restarts + " times");
    }
}
