package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.concurrent.Daemons;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** One TCP connection in a {@link RelaySession}. */
final class RelayedConnection {

    /** The host sends only so many pieces ahead, so a slow reader neither fills the memory nor holds up other connections. */
    private static final int PIECES_AHEAD = 16;

    private static final byte[] EMPTY = {};

    private final RelaySession session;
    private final String id;
    private final BlockingQueue<byte[]> pieces = new LinkedBlockingQueue<>();
    private boolean closed;

    RelayedConnection(RelaySession session, String id) {
        this.session = session;
        this.id = id;
    }

    ForwardedConnection connect(String address, int port) throws IOException, InterruptedException {
        try {
            // A request is a line of words.
            session.send("open " + id + " " + address.replaceAll("\\P{Graph}", "?") + " " + port + "\n");
            String answer = new String(pieces.take(), StandardCharsets.US_ASCII);
            switch (answer) {
                case "open" -> allow(PIECES_AHEAD);
                case "Connection refused" -> throw new ConnectException(answer);
                default -> throw answer.matches("\\p{Print}{1,200}") ? new IOException(answer) : RelaySession.exited();
            }
            return new ForwardedConnection(new Input(), new Output(), this::close);
        } catch (IOException | InterruptedException e) {
            close();
            throw e;
        }
    }

    void receive(byte[] piece) throws IOException {
        if (pieces.size() > PIECES_AHEAD) {
            throw new IOException("the relay sent more than it was allowed to");
        }
        pieces.add(piece);
    }

    void end() {
        pieces.add(EMPTY);
    }

    private void allow(int count) throws IOException {
        send(("allow " + id + "\n").repeat(count), EMPTY);
    }

    private synchronized void send(String lines, byte[] data) throws IOException {
        if (closed) {
            throw new IOException("the connection was closed");
        }
        session.send(lines, data);
    }

    /** The host is told in the background, because a write may be blocked. */
    private void close() {
        session.remove(id);
        end();
        Daemons.start("ssh close", this::closeOnHost);
    }

    private synchronized void closeOnHost() {
        try {
            send("close " + id + "\n", EMPTY);
        } catch (IOException _) {
            // It was closed before, or with the session.
        }
        closed = true;
    }

    private final class Input extends InputStream {

        private ByteArrayInputStream piece = new ByteArrayInputStream(EMPTY);
        private boolean ended;

        @Override
        public int read() throws IOException {
            return current().read();
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            return length == 0 ? 0 : current().read(bytes, offset, length);
        }

        private InputStream current() throws IOException {
            if (ended || piece.available() > 0) {
                return piece;
            }
            try {
                piece = new ByteArrayInputStream(pieces.take());
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException();
            }
            ended = piece.available() == 0;
            if (!ended) {
                allow(1);
            }
            return piece;
        }
    }

    private final class Output extends OutputStream {

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            if (length > 0) {
                send("send " + id + " " + length + "\n", Arrays.copyOfRange(bytes, offset, offset + length));
            }
        }
    }
}
