package dev.quorate.adapter.remote.ssh;

import dev.quorate.adapter.remote.Host;
import java.util.function.Function;

/**
 * A host that is reached through a program on this machine, such as {@code kubectl exec -i POD -- sh -c LINE}.
 *
 * <p>Commands run as the user that the program gives them. The host needs a POSIX shell and {@code setsid}; busybox is
 * enough. A failure of the program itself is reported as a lost connection, never as the exit status of a command.
 */
public final class ProgramHost implements AutoCloseable {

    private final SshHost host;

    /**
     * @param name the operator's name for the host
     * @param program for a shell line, the program that runs it on the host and passes on all three streams
     */
    public ProgramHost(String name, Function<String, ProcessBuilder> program) {
        host = new SshHost(
                name,
                "a local program",
                new HostAccess(),
                () -> new HostAccess.Open(new Runner(new ProgramTransport(name, program)), new Elevation.None()),
                false);
    }

    public Host host() {
        return host;
    }

    /** Ends the programs that are kept for later commands. The host can still be used afterwards. */
    @Override
    public void close() {
        host.close();
    }
}
