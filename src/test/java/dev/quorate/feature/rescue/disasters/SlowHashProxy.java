package dev.quorate.feature.rescue.disasters;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2Exception;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Forwards plain-text connections to a member, but withholds each request for a hash, so that only these calls time out. A database
 * that is really too large to hash in time would take minutes to write.
 */
final class SlowHashProxy implements AutoCloseable {

    private static final byte[] PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final int FRAME_HEADER = 9;
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int HAS_PRIORITY = 0x20;
    private static final int PRIORITY_LENGTH = 5;

    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final Supplier<String> address;
    private volatile boolean withheld;

    /** @param address of the member's host, which can change */
    SlowHashProxy(Supplier<String> address) throws IOException {
        this.address = address;
        Thread.ofVirtual().start(this::accept);
    }

    String endpoint() {
        return "http://127.0.0.1:" + listener.getLocalPort();
    }

    /** Whether it has withheld a request since the last call. */
    boolean hasWithheld() {
        boolean result = withheld;
        withheld = false;
        return result;
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                Thread.ofVirtual().start(() -> serve(client));
            }
        } catch (IOException _) {
            // The proxy was closed.
        }
    }

    private void serve(Socket client) {
        try (client;
                var member = new Socket(address.get(), 2379)) {
            client.setTcpNoDelay(true);
            member.setTcpNoDelay(true);
            Thread.ofVirtual().start(() -> answer(member, client));
            forward(new DataInputStream(client.getInputStream()), member.getOutputStream());
        } catch (IOException | Http2Exception _) {
            // One side has closed the connection.
        }
    }

    private static void answer(Socket member, Socket client) {
        try (client) {
            member.getInputStream().transferTo(client.getOutputStream());
        } catch (IOException _) {
            // One side has closed the connection.
        }
    }

    /** The headers of a hash request are forwarded, because the compression of later headers refers to them. */
    private void forward(DataInputStream in, OutputStream out) throws IOException, Http2Exception {
        byte[] start = in.readNBytes(PREFACE.length);
        out.write(start);
        if (!Arrays.equals(start, PREFACE)) {
            in.transferTo(out);
            return;
        }
        var decoder = new DefaultHttp2HeadersDecoder(false);
        Set<Integer> hashes = new HashSet<>();
        while (true) {
            ByteBuffer header = ByteBuffer.allocate(FRAME_HEADER);
            in.readFully(header.array());
            byte[] payload = in.readNBytes(header.getInt(0) >>> 8);
            int stream = header.getInt(5);
            if (header.get(3) == HEADERS) {
                int skipped = (header.get(4) & HAS_PRIORITY) == 0 ? 0 : PRIORITY_LENGTH;
                var block = Unpooled.wrappedBuffer(payload, skipped, payload.length - skipped);
                if (String.valueOf(decoder.decodeHeaders(stream, block).path()).endsWith("/HashKV")) {
                    hashes.add(stream);
                    withheld = true;
                }
            }
            if (header.get(3) != DATA || !hashes.contains(stream)) {
                out.write(header.array());
                out.write(payload);
            }
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
