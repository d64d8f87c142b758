package dev.quorate.adapter.etcd;

import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.environment.OwnSockets;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A loopback port whose connections are passed on to a far end. The port stays the same when the far end moves. It serves only this process, because every user of this machine can connect to the port. */
public final class LoopbackTunnel implements Tunnels.Tunnel, AutoCloseable {

    private static final int BUFFER_BYTES = 1 << 16;

    /** Where the connections lead. */
    public interface FarEnd {

        /** @throws OperatorException if it accepts no connection */
        Link open() throws IOException, InterruptedException;

        /** Why it accepts no connection; empty if it does. */
        Optional<Failure> problem() throws InterruptedException;
    }

    /**
     * One connection to the far end.
     *
     * @param stale asked if it ends without any response: whether a new link may fare better
     */
    public record Link(InputStream input, OutputStream output, Closeable connection, BooleanSupplier stale) {}

    private final FarEnd farEnd;
    private final ServerSocket entrance;

    public LoopbackTunnel(String name, FarEnd farEnd) {
        this.farEnd = farEnd;
        try {
            this.entrance = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw OperatorException.of(
                    ExitCode.IO,
                    "cannot open a local port for the tunnel to %s: %s".formatted(name, e.getMessage()),
                    e);
        }
        Daemons.start("tunnel to " + name, this::accept);
    }

    @Override
    public InetSocketAddress entrance() {
        return new InetSocketAddress(entrance.getInetAddress(), entrance.getLocalPort());
    }

    @Override
    public Optional<Failure> problem() {
        try {
            return farEnd.problem();
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    private void accept() {
        try {
            while (true) {
                Socket client = entrance.accept();
                Daemons.start("tunnel connection", () -> serve(client));
            }
        } catch (IOException _) {
            // the tunnel was closed
        }
    }

    private void serve(Socket client) {
        try (client;
                Requests requests = new Requests()) {
            if (!OwnSockets.includePeerOf(client)) {
                return;
            }
            client.setTcpNoDelay(true);
            InputStream sent = client.getInputStream();
            Link link = requests.sendTo(farEnd.open());
            Daemons.start("tunnel requests", () -> copy(sent, requests));
            int first = firstByte(link);
            if (first < 0 && link.stale().getAsBoolean()) {
                link = requests.sendTo(farEnd.open());
                first = firstByte(link);
            }
            if (first >= 0) {
                requests.answered();
                client.getOutputStream().write(first);
                copy(link.input(), client.getOutputStream());
            }
        } catch (IOException | OperatorException | InterruptedException _) {
            // the client sees a closed connection, and asks for the problem
        }
    }

    private static int firstByte(Link link) {
        try {
            return link.input().read();
        } catch (IOException _) {
            return -1;
        }
    }

    private static void copy(InputStream from, OutputStream to) {
        byte[] buffer = new byte[BUFFER_BYTES];
        try (to) {
            for (int count = from.read(buffer); count >= 0; count = from.read(buffer)) {
                to.write(buffer, 0, count);
            }
        } catch (IOException _) {
            // one side has closed the connection
        }
    }

    @Override
    public void close() {
        try {
            entrance.close();
        } catch (IOException _) {
            // the port is released when the program exits
        }
    }

    /**
     * What the client sends. Until the server has responded, that is only a handshake or a request for a page, so it is kept and can
     * be sent again on another link.
     */
    private static final class Requests extends OutputStream {

        private volatile @Nullable ByteArrayOutputStream unanswered = new ByteArrayOutputStream();
        private volatile @Nullable Link link;
        private volatile boolean closed;

        synchronized Link sendTo(Link next) throws IOException {
            closeLink();
            link = next;
            if (closed) {
                throw new IOException("the client has closed the connection");
            }
            send(Objects.requireNonNull(unanswered).toByteArray());
            return next;
        }

        void answered() {
            unanswered = null;
        }

        @Override
        public void write(int value) {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public synchronized void write(byte[] bytes, int offset, int length) {
            ByteArrayOutputStream kept = unanswered;
            if (kept != null) {
                kept.write(bytes, offset, length);
            }
            send(Arrays.copyOfRange(bytes, offset, offset + length));
        }

        private void send(byte[] bytes) {
            try {
                OutputStream output = Objects.requireNonNull(link).output();
                output.write(bytes);
                output.flush();
            } catch (IOException _) {
                // the thread that reads the responses notices the broken link too
            }
        }

        private void closeLink() throws IOException {
            Link current = link;
            if (current != null) {
                current.connection().close();
            }
        }

        @Override
        public void close() throws IOException {
            closed = true;
            closeLink();
        }
    }
}
