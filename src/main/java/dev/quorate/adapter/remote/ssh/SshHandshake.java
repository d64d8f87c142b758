package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.OperatorException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import net.schmizz.sshj.SSHClient;
import org.jspecify.annotations.Nullable;

/** Opens the transport to one server, by the way that its route says, up to the agreed keys. */
final class SshHandshake {

    private final Clients clients;
    private final SshHop hop;
    private final SshLimits limits;
    private @Nullable ProxyCommandSocket proxy;

    SshHandshake(Clients clients, SshHop hop, SshLimits defaults) {
        this.clients = clients;
        this.hop = hop;
        limits = new SshLimits(hop.timeout(defaults.connect()), defaults.keepAlive());
    }

    /**
     * @return empty if {@code check} refused the host key
     * @throws OperatorException if the server cannot be reached
     */
    Optional<SSHClient> open(HostKeyCheck check, Optional<SshLogin> before) throws InterruptedException {
        SSHClient client = clients.client(check, limits.connect());
        try (HandshakeLimit watch = HandshakeLimit.over(client, limits.handshake())) {
            try {
                join(client, before);
                return Optional.of(client);
            } catch (FailureException e) {
                throw e;
            } catch (IOException | RuntimeException e) { // sshj throws an IllegalStateException if the server has gone
                throw watch.explain(e);
            }
        } catch (IOException e) {
            close(client);
            Interruptions.rethrow(e);
            if (check.refused()) {
                return Optional.empty();
            }
            throw proxy == null
                    ? ConnectFailure.of(hop, e, limits.connect())
                    : ConnectFailure.ofProxy(hop, e, proxy.errors());
        }
    }

    private void join(SSHClient client, Optional<SshLogin> before) throws IOException, InterruptedException {
        if (before.isPresent()) {
            before.get().link().jump(client, hop);
            return;
        }
        Optional<String> command = hop.options().enabled("proxycommand");
        if (command.isPresent()) {
            proxy = ProxyCommandSocket.start(hop, command.get());
            Clients.connect(client, hop, proxy);
        } else {
            Clients.connect(client, hop, DirectSocket.connect(hop, limits.connect()));
        }
    }

    static void close(SSHClient client) {
        try {
            client.close();
        } catch (IOException _) {
            return;
        }
    }

    /**
     * Ends a handshake that takes too long as a whole. Each read has its own limit, but a server that sends an endless banner, or
     * a byte now and then, never reaches it.
     */
    private static final class HandshakeLimit implements AutoCloseable {

        private final CountDownLatch done = new CountDownLatch(1);
        private final Duration limit;
        private volatile boolean reached;

        /** sshj's reading thread may end the connection first. The connecting thread is then not told why. */
        private volatile @Nullable String reason;

        private HandshakeLimit(Duration limit) {
            this.limit = limit;
        }

        /** Watches {@code client} until this limit is closed. */
        static HandshakeLimit over(SSHClient client, Duration limit) {
            var watch = new HandshakeLimit(limit);
            client.getTransport().setDisconnectListener((_, message) -> watch.reason = message);
            Daemons.start("ssh handshake limit", () -> watch.await(client));
            return watch;
        }

        private void await(SSHClient client) {
            try {
                if (!done.await(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                    reached = true;
                    client.close();
                }
            } catch (InterruptedException | IOException e) {
                // the handshake ends in either case
            }
        }

        /** The exception to report for {@code thrown}: a timeout if the limit was reached. */
        IOException explain(Exception thrown) {
            if (reached) {
                return new HandshakeTimeoutException(limit, thrown);
            }
            var ofReader = new IOException(reason, thrown);
            if (ConnectFailure.lacksAlgorithm(ofReader)) {
                return ofReader;
            }
            return thrown instanceof IOException broken
                    ? broken
                    : new IOException("the server closed the connection", thrown);
        }

        @Override
        public void close() {
            done.countDown();
        }
    }
}
