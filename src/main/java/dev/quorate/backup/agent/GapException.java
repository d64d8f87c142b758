package dev.quorate.backup.agent;

/** Thrown if the cluster cannot continue the changes that are saved. */
final class GapException extends RuntimeException {

    GapException(String reason) {
        super(reason);
    }

    String reason() {
        return String.valueOf(getMessage());
    }
}
