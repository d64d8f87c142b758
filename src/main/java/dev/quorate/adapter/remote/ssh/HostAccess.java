package dev.quorate.adapter.remote.ssh;

import dev.quorate.adapter.remote.ReadMemory;
import dev.quorate.base.concurrent.Pending;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** What all names of a host share: one connection, and what is known about the host. It connects on first use, and after a loss. */
final class HostAccess {

    private final ReadMemory memory = new ReadMemory();
    private final ReentrantLock connecting = new ReentrantLock();
    private volatile @Nullable Open open;

    /** A connection, and how its commands become root. */
    record Open(Runner runner, Elevation elevation, ReadQueue reads) {

        Open(Runner runner, Elevation elevation) {
            this(runner, elevation, new ReadQueue());
        }
    }

    ReadMemory memory() {
        return memory;
    }

    /** True until a command has shown otherwise. */
    boolean isDistant() {
        Open last = open;
        return last == null || last.runner().isDistant();
    }

    Open open(Pending.Work<Open> connector) throws InterruptedException {
        connecting.lockInterruptibly();
        try {
            Open usable = open;
            if (usable == null
                    || !usable.runner().isOpen()
                    || usable.elevation().isOutdated()) {
                close();
                usable = connector.run();
                open = usable;
            }
            return usable;
        } finally {
            connecting.unlock();
        }
    }

    /** The host may reboot before the next connection. */
    void close() {
        Open last = open;
        if (last != null) {
            last.runner().close();
            memory.forget();
        }
    }
}
