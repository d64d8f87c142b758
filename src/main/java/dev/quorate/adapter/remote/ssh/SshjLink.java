package dev.quorate.adapter.remote.ssh;

import java.io.IOException;
import net.schmizz.sshj.SSHClient;

/** A connection of the built-in client. */
record SshjLink(SSHClient client) implements SshLink {

    @Override
    public HostProcess start(String script, Runnable makeRoom, Runnable release)
            throws IOException, InterruptedException {
        HostProcess process = RemoteProcess.start(client, makeRoom, release);
        LoginShell.send(process, script);
        return process;
    }

    @Override
    public ForwardedConnection forward(String address, int port) throws IOException {
        var channel = client.newDirectConnection(address, port);
        return new ForwardedConnection(channel.getInputStream(), channel.getOutputStream(), channel);
    }

    @Override
    public void jump(SSHClient next, SshHop hop) throws IOException {
        next.connectVia(client.newDirectConnection(hop.address(), hop.port()));
    }

    @Override
    public boolean alive() {
        return client.isConnected() && client.isAuthenticated();
    }

    @Override
    public void close() {
        SshHandshake.close(client);
    }
}
