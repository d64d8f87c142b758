package dev.quorate.adapter.remote.ssh;

/** How a user becomes root. */
public enum Sudo {
    /** With sudo only if the user is not root, and with a password only if sudo asks for one. */
    AUTO,
    /** Not at all: commands run as the user who logged in. */
    NONE,
    /** With sudo if needed, but never with a password. */
    PASSWORDLESS,
    /** The same as {@link #AUTO}. */
    PASSWORD
}
