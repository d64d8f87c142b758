package dev.quorate.change.operation;

/** How an operation relates to unfinished ones. Each constant is a row of {@link OperationRules}. */
public enum OperationKind {
    /** Any change that can wait. */
    PLANNED,
    /** Applies the cluster file. The hosts then match it, which is all that most unfinished operations want. */
    UP,
    /** Edits the cluster file, and applies it. */
    EDIT,
    GROW,
    TLS_SWITCH,
    /** During a switch to TLS, it starts the members in their present phase. */
    SANDBOX_UP,
    /** Restarts members or renews their certificates, and applies no file. Certificates can expire while a change waits. */
    RESTART,
    /** While only some members have the new data of a recovery, starting them would create two clusters. */
    START,
    FORCE_IN_PLACE,
    /** Only reads, does not concern the members, or repairs or removes them. That must always be possible. */
    UNRESTRICTED,
    /** {@code cluster abort}. What it does not end has left something behind that must be completed or undone. */
    ABORT
}
