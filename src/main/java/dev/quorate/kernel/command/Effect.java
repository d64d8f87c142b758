package dev.quorate.kernel.command;

/**
 * The most severe effect that a command can have on a cluster or a host. It decides how a change to a protected cluster
 * must be confirmed.
 */
public enum Effect {
    /** Only reads, or changes only the console's own session. */
    READS,
    /** Changes data, membership or configuration in a way that can be undone or repeated. */
    WRITES,
    /** Can take service away for a while: restart, defragment, move the leader. */
    DISRUPTS,
    /** Can lose data or members. */
    DESTROYS
}
