package dev.quorate.console.explain;

/** etcdctl cannot do what a line does. */
final class NoEquivalentException extends Exception {
    /** @param reason continues the word etcdctl: {@code has no command status} */
    NoEquivalentException(String reason) {
        super("etcdctl " + reason);
    }
}
