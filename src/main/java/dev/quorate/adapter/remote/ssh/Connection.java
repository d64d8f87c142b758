package dev.quorate.adapter.remote.ssh;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;

/** The use of an SSH login by one host. The same machine under another name may share the login. */
final class Connection implements LoginTransport {

    private final SshHop end;
    private final SshLogin login;
    private final AtomicBoolean closed = new AtomicBoolean();

    Connection(SshHop end, SshLogin login) {
        this.end = end;
        this.login = login;
    }

    @Override
    public SshHop end() {
        return end;
    }

    @Override
    public HostProcess start(String line, Runnable makeRoom) throws IOException, InterruptedException {
        return login.start(this, line, makeRoom);
    }

    @Override
    public ForwardedConnection forward(String address, int port) throws IOException, InterruptedException {
        return login.link().forward(address, port);
    }

    @Override
    public PortRelay relay() {
        return login.relay();
    }

    @Override
    public boolean alive() {
        return !closed.get() && login.alive();
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            login.leave(this);
        }
    }
}
