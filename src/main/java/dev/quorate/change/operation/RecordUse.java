package dev.quorate.change.operation;

/** How much an operation depends on the shared record on the hosts, and on this machine's copy of it. */
public enum RecordUse {
    /** It needs a current copy, or it could undo a change. */
    CHANGE,
    /** Like a change, but it may be repeated for a cluster that is already gone, and it leaves a note of the removal on the hosts. */
    REMOVAL,
    /** It brings back members or the cluster. The copy is updated without a question if that is safe, and a newer record is ignored. */
    REPAIR,
    /** Like a repair, but writes are lost while it waits, and it applies no setting. If the copy cannot be updated, it runs unrecorded. */
    FENCE;

    public boolean isUrgent() {
        return this == REPAIR || this == FENCE;
    }
}
