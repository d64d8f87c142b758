package dev.quorate.cluster.home;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import org.jspecify.annotations.Nullable;

/**
 * While this is open, no command of this thread, or of a thread that it starts, takes an edit from the cluster file. Nobody would see the
 * edit in the plan. Nor does the runner pass a question in the middle of a plan, or end another operation.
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

    /**
     * @param decision a statement of what would happen next
     * @throws OperatorException during an unattended repair
     */
    public static void refuse(String decision) {
        if (isRunning()) {
            throw new OperatorException(new Failure(
                    "a repair with --yes does not decide this: " + decision,
                    Hint.diagnose("run 'recover --repair' at a terminal, without --yes"),
                    ExitCode.ERROR,
                    Refusal.NOT_ASKED));
        }
    }

    @Override
    public void close() {
        open = false;
        CURRENT.remove();
    }
}
