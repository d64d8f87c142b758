package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.reading.ReadScope;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** The connection that the commands and the tunnels of a host share. A tunnel may open it, so it knows nothing of sudo. */
final class HostLogin implements AutoCloseable {

    private final SshConnector connector;
    private final ReentrantLock connecting = new ReentrantLock();
    private volatile @Nullable Open open;

    record Open(Runner runner, SshHop end) {}

    HostLogin(SshConnector connector) {
        this.connector = connector;
    }

    /** Does not wait for a login that is under way. */
    Optional<Open> ifOpen() {
        return Optional.ofNullable(open).filter(each -> each.runner().isOpen());
    }

    Open open(SshSettings settings) throws InterruptedException {
        connecting.lockInterruptibly();
        try {
            Open usable = ifOpen().orElse(null);
            if (usable == null) {
                close();
                LoginTransport connection = connect(settings);
                usable = new Open(new Runner(connection), connection.end());
                open = usable;
            }
            return usable;
        } finally {
            connecting.unlock();
        }
    }

    private LoginTransport connect(SshSettings settings) throws InterruptedException {
        Optional<ReadScope> scope = ReadScope.current();
        if (scope.isEmpty()) {
            return connector.connect(settings);
        }
        return scope.get()
                .value(this, SilentHost.class, SilentHost::new)
                .connect(
                        scope.get(),
                        () -> connector.connect(settings),
                        () -> connector.unattended().probe(settings));
    }

    @Override
    public void close() {
        Optional.ofNullable(open).ifPresent(each -> each.runner().close());
    }
}
