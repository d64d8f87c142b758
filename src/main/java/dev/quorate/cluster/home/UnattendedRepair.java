package dev.quorate.cluster.home;

import org.jspecify.annotations.Nullable;

/**
 * While this is open, no command of this thread, or of a thread that it starts, takes an edit from the cluster file. Nobody would see the
 * edit in the plan.
 */
public final class UnattendedRepair implements AutoCloseable {

    private static final ThreadLocal<@Nullable UnattendedRepair> CURRENT = new InheritableThreadLocal<>();

    /** A thread may outlive the repair that has started it. */
    private volatile boolean open;

    /** @param unattended false for a repair in which a person confirms each plan; this then has no effect */
    public UnattendedRepair(boolean unattended) {
        this.open = unattended;
        CURRENT.set(this);
    }

    static boolean isRunning() {
        UnattendedRepair repair = CURRENT.get();
        return repair != null && repair.open;
    }

    @Override
    public void close() {
        open = false;
        CURRENT.remove();
    }
}
