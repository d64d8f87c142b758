package dev.quorate.kernel.command;

/** How a line that changes something is handled while its context is protected. */
public enum OnProtected {
    /**
     * Runs after the operator has answered yes or typed the name. In scripts and without a terminal, runs only while
     * the context is unlocked.
     */
    ASKS,
    /** Runs only while the context is unlocked. A confirmation is not enough, as it may be given in a hurry. */
    NEEDS_UNLOCK,
    /** Never runs, even while the context is unlocked. */
    NEVER,
    /** Runs without confirmation, because it does not change the cluster in use. */
    RUNS
}
