package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.concurrent.Pending;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** The connection that the commands and the tunnels of a host share. A tunnel may open it, so it knows nothing of sudo. */
final class HostLogin implements AutoCloseable {

    private final Pending.Work<LoginTransport> connector;
    private final ReentrantLock connecting = new ReentrantLock();
    private volatile @Nullable Open open;

    record Open(Runner runner, SshHop end) {}

    HostLogin(Pending.Work<LoginTransport> connector) {
        this.connector = connector;
    }

    /** Does not wait for a login that is under way. */
    Optional<Open> ifOpen() {
        return Optional.ofNullable(open).filter(each -> each.runner().isOpen());
    }

    Open open() throws InterruptedException {
        connecting.lockInterruptibly();
        try {
            Open usable = ifOpen().orElse(null);
            if (usable == null) {
                close();
                LoginTransport connection = connector.run();
                usable = new Open(new Runner(connection), connection.end());
                open = usable;
            }
            return usable;
        } finally {
            connecting.unlock();
        }
    }

    @Override
    public void close() {
        Optional.ofNullable(open).ifPresent(each -> each.runner().close());
    }
}
