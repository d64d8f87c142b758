package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The standard input and output of a ProxyCommand, as a connected socket. Closing it ends the command. */
final class ProxyCommandSocket extends Socket {

    /** Ctrl-C reaches every process of the terminal, and the connection is still needed to end a command on the host. */
    private static final String IGNORE_INTERRUPT = "trap '' INT; exec \"$0\" -c \"exec $1\"";

    private final HelperProgram program;
    private final Pipe answers;

    private ProxyCommandSocket(HelperProgram program, Pipe answers) {
        this.program = program;
        this.answers = answers;
    }

    /** @throws OperatorException if the command cannot be used */
    static ProxyCommandSocket start(SshHop hop, String command) {
        if (hop.options().is("proxyusefdpass", "yes")) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the route to %s has ProxyUseFdpass, which is not supported".formatted(hop),
                    "in ~/.ssh/config, use a ProxyCommand that relays its standard input and output");
        }
        hop.tokens().requirePlain("ProxyCommand");
        Map<String, String> environment = hop.tokens().environment();
        String shell = Optional.ofNullable(environment.get("SHELL"))
                .filter(name -> !name.isEmpty())
                .orElse("/bin/sh");
        List<String> words =
                List.of("/bin/sh", "-c", IGNORE_INTERRUPT, shell, hop.tokens().line(command));
        try {
            return of(HelperProgram.start(words, environment));
        } catch (IOException e) {
            throw OperatorException.of(
                    ExitCode.BAD_CONNECTION, "cannot start the ProxyCommand of %s: %s".formatted(hop, e.getMessage()));
        }
    }

    static ProxyCommandSocket of(HelperProgram program) throws IOException {
        var socket = new ProxyCommandSocket(program, Pipe.open());
        Daemons.start("ssh proxy command", socket::relay);
        return socket;
    }

    ForwardedConnection streams() {
        return new ForwardedConnection(getInputStream(), getOutputStream(), this);
    }

    /** A read from a process can be neither interrupted nor ended by closing it; a read from a channel can. */
    private void relay() {
        try (InputStream from = program.process().getInputStream();
                OutputStream to = Channels.newOutputStream(answers.sink())) {
            from.transferTo(to);
        } catch (IOException _) {
            return;
        }
    }

    /** What the command wrote to its standard error. For a socket that is closed. */
    String errors() throws InterruptedException {
        return program.errors();
    }

    @Override
    public InputStream getInputStream() {
        return Channels.newInputStream(answers.source());
    }

    @Override
    public OutputStream getOutputStream() {
        return program.process().getOutputStream();
    }

    @Override
    public boolean isConnected() {
        return true;
    }

    /** The handshake has its own limit, and keep-alive requests watch the connection after it. */
    @Override
    public void setSoTimeout(int timeout) {}

    @Override
    public void close() throws IOException {
        program.stop();
        answers.source().close();
        Daemons.start("ssh proxy command end", this::closeInput);
    }

    /** This waits for a write that is under way, which a command that ignores signals may never read. */
    private void closeInput() {
        try {
            program.process().getOutputStream().close();
        } catch (IOException _) {
            return;
        }
    }
}
