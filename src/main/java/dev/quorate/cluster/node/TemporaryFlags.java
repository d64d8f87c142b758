package dev.quorate.cluster.node;

import dev.quorate.model.nodeconfig.Setting;
import java.util.Map;

/** Flags that a member gets for a while, and that can be taken back from another console. */
public interface TemporaryFlags {

    /** Takes effect at the next start of the member. */
    void set(Map<Setting, String> changed) throws InterruptedException;

    /** Whether there is something for {@link #forget} to delete. */
    boolean areRecorded() throws InterruptedException;

    /** Whether the member's definition is the one that {@link #set} made. An edit that still waits for a start is discarded. */
    boolean areInUse() throws InterruptedException;

    /** Gives the member its original flags at its next start. */
    void restore() throws InterruptedException;

    void forget() throws InterruptedException;
}
