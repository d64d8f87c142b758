package dev.quorate.adapter.remote.ssh;

import java.io.IOException;

/** The means by which commands reach a host: an SSH connection, a shell on this machine, or a program such as kubectl. */
interface Transport extends AutoCloseable {

    /** The operator's name for the host. */
    String host();

    /** For messages: {@code the SSH connection to etcd1 (root@10.0.0.1)}. */
    String description();

    boolean alive();

    /**
     * Starts a line in a POSIX shell on the host. Commands use {@link HostSession}, which knows their output from a greeting.
     *
     * @param makeRoom called each time the host refuses because too many lines run
     * @throws NotBegunException if the connection was lost before the line was sent
     * @throws IOException if the connection was lost later
     */
    HostProcess start(String line, Runnable makeRoom) throws IOException, InterruptedException;

    /**
     * Opens a TCP connection that starts on the host.
     *
     * @throws IOException if the host does not forward connections, or cannot reach the address
     */
    default ForwardedConnection forward(String address, int port) throws IOException, InterruptedException {
        throw new IOException(description() + " does not forward ports");
    }

    /** The same for all transports that share a login. */
    default PortRelay relay() {
        return new PortRelay();
    }

    @Override
    void close();
}
