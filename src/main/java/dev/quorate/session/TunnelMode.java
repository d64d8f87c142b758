package dev.quorate.session;

/** When connections to a member go through SSH to its host. */
public enum TunnelMode {
    /** If the member cannot be reached directly. */
    AUTO,
    ALWAYS,
    NEVER
}
