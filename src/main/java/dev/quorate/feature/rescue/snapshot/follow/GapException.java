package dev.quorate.feature.rescue.snapshot.follow;

/** Thrown if the cluster cannot continue the changes that are saved. */
final class GapException extends RuntimeException {

    GapException(String reason) {
        super(reason);
    }

    String reason() {
        return String.valueOf(getMessage());
    }
}
