package dev.quorate.adapter.remote.ssh;

import java.io.IOException;
import net.schmizz.sshj.SSHClient;

/** A logged-in connection to one server, by sshj or by the system's ssh. */
interface SshLink extends AutoCloseable {

    /**
     * Like {@link Transport#start}.
     *
     * @param release called once, when the session has ended or could not be opened
     */
    HostProcess start(String script, Runnable makeRoom, Runnable release) throws IOException, InterruptedException;

    ForwardedConnection forward(String address, int port) throws IOException, InterruptedException;

    /** Begins the protocol between {@code next} and a server behind this one. */
    void jump(SSHClient next, SshHop hop) throws IOException, InterruptedException;

    boolean alive();

    @Override
    void close();
}
