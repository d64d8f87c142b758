package dev.quorate.adapter.remote.ssh;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;

/** The TCP ports that a host can connect to. Using them needs no sudo. */
public interface HostPorts {

    /** Does not wait for a login that is under way. */
    boolean isLoggedIn();

    /** Where this machine connects to the host's sshd, unresolved; empty if a jump host or a proxy does that. */
    Optional<InetSocketAddress> sshd() throws InterruptedException;

    /** @throws dev.quorate.base.failure.OperatorException with the reason */
    void logIn() throws InterruptedException;

    /**
     * Opens a connection from the host.
     *
     * @throws java.net.ConnectException if the port has refused it
     */
    ForwardedConnection open(String address, int port) throws IOException, InterruptedException;

    /** Like {@link #open}, but closes the connection at once. */
    default void probe(String address, int port) throws IOException, InterruptedException {
        open(address, port).close();
    }
}
