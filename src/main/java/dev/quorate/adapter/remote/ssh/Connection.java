package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.concurrent.Daemons;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import net.schmizz.sshj.SSHClient;
import org.jspecify.annotations.Nullable;

/** An open connection to a host: one client for each server on the route, each connected through the one before. */
final class Connection implements LoginTransport {

    /** One below OpenSSH's default of MaxSessions. */
    private static final int MAX_COMMANDS = 9;

    private static final Duration CLOSING = Duration.ofSeconds(1);

    private final String host;
    private final List<SSHClient> clients = new ArrayList<>();
    private final Semaphore places = new Semaphore(MAX_COMMANDS);
    private @Nullable SshHop end;

    Connection(String host) {
        this.host = host;
    }

    void add(SshHop hop, SSHClient client) {
        end = hop;
        clients.add(client);
    }

    @Override
    public String host() {
        return host;
    }

    /** The last server, which is the host itself. */
    @Override
    public SshHop end() {
        if (end == null) {
            throw new IllegalStateException("not connected to " + host);
        }
        return end;
    }

    /** The client through which to reach the next server; null at the beginning. */
    @Nullable
    SSHClient last() {
        return clients.isEmpty() ? null : clients.getLast();
    }

    SSHClient client() {
        return clients.getLast();
    }

    Semaphore places() {
        return places;
    }

    @Override
    public HostProcess start(String line, Runnable makeRoom) throws IOException, InterruptedException {
        HostProcess process = RemoteProcess.start(this, LoginShell.LINE, makeRoom);
        LoginShell.send(process, line);
        return process;
    }

    @Override
    public ForwardedConnection forward(String address, int port) throws IOException {
        var channel = client().newDirectConnection(address, port);
        return new ForwardedConnection(channel.getInputStream(), channel.getOutputStream(), channel);
    }

    @Override
    public boolean alive() {
        return clients.stream().allMatch(client -> client.isConnected() && client.isAuthenticated());
    }

    /** Closes all clients, but waits only briefly for servers that no longer respond. */
    @Override
    public void close() {
        Thread closing = Daemons.start("ssh goodbye", () -> clients.reversed().forEach(SshHandshake::close));
        try {
            closing.join(CLOSING);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
