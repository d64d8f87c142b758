package dev.quorate.change.recovery;

/** How far an interrupted recovery has got. */
public enum RecoveryPhase {
    /** All members have their old data. */
    PREPARING,
    /** Some members have their new data or none, and others do not have their new data yet. */
    REPLACING,
    /** All members have their new data. */
    STARTING,
    /** One member has the data and was verified, and not all others have joined it yet. */
    JOINING,
    /** The new cluster was verified, and only temporary files are left. */
    VERIFIED,
    /** A member continues on its original data. The command checks each time that the cluster is lost. */
    IN_PLACE,
    /** It cannot be continued: the same line would begin a new recovery. */
    OBSOLETE,
    /** Like {@link #OBSOLETE}, but it stopped while {@link #REPLACING}. */
    OBSOLETE_WHILE_REPLACING;

    /** What this phase becomes when the recovery can no longer be continued. */
    public RecoveryPhase obsolete() {
        return this == REPLACING || this == OBSOLETE_WHILE_REPLACING ? OBSOLETE_WHILE_REPLACING : OBSOLETE;
    }

    boolean isObsolete() {
        return this == obsolete();
    }
}
