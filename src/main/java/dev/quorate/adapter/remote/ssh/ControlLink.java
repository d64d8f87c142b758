package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.time.Sleeper;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import net.schmizz.sshj.SSHClient;

/** A connection that a master process of the system's ssh holds. Each session is a further ssh, which talks only to that master. */
final class ControlLink implements SshLink {

    private static final int SSH_FAILED = 255;
    private static final int MAX_OPENINGS = 25;
    private static final Duration BETWEEN_OPENINGS = Duration.ofMillis(40);
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(20);

    /** With {@code -v}, ssh prints this when the server has opened a channel. It has no other sign. */
    private static final String CHANNEL_OPEN = "master session id";

    private final Path ssh;
    private final Path socket;
    private final Map<String, String> environment;
    private final Runnable closing;
    private volatile boolean lost;

    ControlLink(Path ssh, Path socket, Map<String, String> environment, Runnable closing) {
        this.ssh = ssh;
        this.socket = socket;
        this.environment = environment;
        this.closing = closing;
    }

    /** The operator's own ControlMaster, if one is open. Closing the result leaves it open. */
    static Optional<ControlLink> ofOperator(SshHop hop) {
        Map<String, String> environment = hop.tokens().environment();
        return hop.options()
                .enabled("controlpath")
                .flatMap(path -> HelperProgram.find("ssh", environment)
                        .map(ssh -> new ControlLink(ssh, hop.tokens().path(path), environment, () -> {})))
                .filter(ControlLink::listens);
    }

    private boolean listens() {
        try (var _ = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /** A master may outlive its server for a long time. */
    boolean answers(Duration timeout) throws InterruptedException {
        try {
            Optional<ControlSession> session = open("true", timeout);
            session.ifPresent(HostProcess::close);
            return session.isPresent();
        } catch (IOException _) {
            return false;
        }
    }

    /** Without the ProxyCommand, ssh would make a connection of its own if the master refuses. */
    private Process client(String... words) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                ssh.toString(),
                "-F",
                "/dev/null",
                "-T",
                "-oProxyCommand=false",
                "-S",
                socket.toString().replace("%", "%%")));
        command.addAll(List.of(words));
        return HelperProgram.detached(command, environment);
    }

    @Override
    public HostProcess start(String script, Runnable makeRoom, Runnable release)
            throws IOException, InterruptedException {
        CompletableFuture<?> ended = CompletableFuture.completedFuture(this);
        try {
            for (int tries = 0; tries < MAX_OPENINGS; tries++) {
                Optional<ControlSession> session = open(script, ANSWER_TIMEOUT);
                if (session.isPresent()) {
                    ended = session.get().process().onExit();
                    return session.get();
                }
                makeRoom.run();
                Sleeper.real().sleep(BETWEEN_OPENINGS);
            }
            throw new SessionRefusedException();
        } finally {
            var _ = ended.thenRun(release);
        }
    }

    /** Empty if the server refuses the session. A command waits for the mark of its {@link HostSession}, so none has begun. */
    private Optional<ControlSession> open(String script, Duration timeout) throws IOException, InterruptedException {
        String mark = MarkedStream.randomMark();
        Process process = client("master", LoginShell.LINE);
        var session = new ControlSession(process, new SessionStream(process.getErrorStream(), mark, false));
        boolean begun = false;
        try {
            LoginShell.send(session, "printf %s >&2; %s".formatted(mark, script));
            begun = session.errors().awaitBeginning(timeout)
                    || (process.waitFor(timeout) && process.exitValue() != SSH_FAILED); // its reader reports why
            if (!begun && !listens()) {
                throw new IOException("the connection was closed");
            }
            return begun ? Optional.of(session) : Optional.empty();
        } catch (IOException e) {
            Interruptions.rethrow(e);
            lost = true;
            throw new NotBegunException(e);
        } finally {
            if (!begun) {
                session.close();
            }
        }
    }

    @Override
    public ForwardedConnection forward(String address, int port) throws IOException, InterruptedException {
        return channel(address, port).streams();
    }

    @Override
    public void jump(SSHClient next, SshHop hop) throws IOException, InterruptedException {
        Clients.connect(next, hop, channel(hop.address(), hop.port()));
    }

    private ProxyCommandSocket channel(String address, int port) throws IOException, InterruptedException {
        Process process = client("-v", "-W", "[%s]:%d".formatted(address, port), "master");
        boolean open = false;
        try {
            open = new SessionStream(process.getErrorStream(), CHANNEL_OPEN, false).awaitBeginning(ANSWER_TIMEOUT);
            if (!open) {
                throw new IOException(
                        "the SSH server did not forward a connection to port %d of %s".formatted(port, address));
            }
            return ProxyCommandSocket.of(new HelperProgram(process));
        } finally {
            if (!open) {
                process.destroy();
            }
        }
    }

    @Override
    public boolean alive() {
        return !lost && Files.exists(socket);
    }

    @Override
    public void close() {
        lost = true;
        closing.run();
    }

    private record ControlSession(Process process, SessionStream errors) implements HostProcess {

        @Override
        public OutputStream input() {
            return process.getOutputStream();
        }

        @Override
        public InputStream output() {
            return process.getInputStream();
        }

        /** The command's own status is part of the output, so 255 is always that of ssh. */
        @Override
        public int status(Duration timeout) throws IOException, InterruptedException, TimeoutException {
            if (!process.waitFor(timeout)) {
                throw new TimeoutException();
            }
            if (process.exitValue() == SSH_FAILED) {
                throw new IOException("the connection was closed before the command finished");
            }
            return process.exitValue();
        }

        /** In the background, because closing the input waits for a write that is blocked. */
        @Override
        public void close() {
            process.toHandle().destroy();
            Daemons.start("ssh close", process::destroy);
        }
    }
}
