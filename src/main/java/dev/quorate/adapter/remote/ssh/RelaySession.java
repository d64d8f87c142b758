package dev.quorate.adapter.remote.ssh;

import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.concurrent.Daemons;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** One run of the script {@code relay-port}, which describes the protocol. It ends with its last connection. */
final class RelaySession {

    private static final ShellScript RELAY = ShellScript.file("relay-port", "relay connections");
    private static final int MAX_PIECE_BYTES = 256 * 1024;

    private final HostProcess process;
    private final String mark = MarkedStream.randomMark();
    private final Map<String, RelayedConnection> connections = new HashMap<>();
    private final Object sending = new Object();
    private int lastId;
    private boolean ended;

    private RelaySession(HostProcess process) {
        this.process = process;
    }

    static RelaySession start(Runner runner) throws IOException, InterruptedException {
        var session = new RelaySession(runner.open(RELAY.reads(MAX_PIECE_BYTES)));
        Daemons.start("ssh relay", session::receive);
        session.send(session.mark + "\n");
        return session;
    }

    static IOException exited() {
        return new IOException("the relay on the host exited");
    }

    /** Empty if the session has ended. */
    synchronized Optional<RelayedConnection> add() {
        return ended
                ? Optional.empty()
                : Optional.of(
                        connections.computeIfAbsent(String.valueOf(++lastId), id -> new RelayedConnection(this, id)));
    }

    synchronized void remove(String id) {
        connections.remove(id);
        if (connections.isEmpty()) {
            end();
        }
    }

    void send(String lines) throws IOException {
        send(lines, new byte[0]);
    }

    void send(String lines, byte[] data) throws IOException {
        synchronized (sending) {
            OutputStream input = process.input();
            input.write(lines.getBytes(StandardCharsets.US_ASCII));
            input.write(data);
            input.flush();
        }
    }

    private void receive() {
        var output = new MarkedStream(process.output());
        try {
            while (true) {
                String id = new String(readUntil(output, "\n"), StandardCharsets.US_ASCII);
                deliver(id, readUntil(output, mark));
            }
        } catch (IOException _) {
            // Each connection reports its end.
        } finally {
            end();
        }
    }

    private static byte[] readUntil(MarkedStream output, String end) throws IOException {
        byte[] bytes = output.until(end).readNBytes(MAX_PIECE_BYTES + 1);
        if (bytes.length > MAX_PIECE_BYTES) {
            throw new IOException("the relay sent too large a piece");
        }
        return bytes;
    }

    private synchronized void deliver(String id, byte[] piece) throws IOException {
        RelayedConnection connection = connections.get(id);
        if (connection != null) {
            connection.receive(piece);
        }
    }

    private synchronized void end() {
        if (!ended) {
            ended = true;
            connections.values().forEach(RelayedConnection::end);
            process.close();
        }
    }
}
