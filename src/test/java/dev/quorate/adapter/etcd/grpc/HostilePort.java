package dev.quorate.adapter.etcd.grpc;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Random;

/** A port that speaks anything but gRPC: other protocols, broken frames of HTTP/2, noise, or nothing. */
final class HostilePort implements AutoCloseable {

    private static final byte[] SETTINGS = {0, 0, 0, 4, 0, 0, 0, 0, 0};
    private static final byte[] HUGE_FRAME = {-1, -1, -1, 0, 0, 0, 0, 0, 1};
    private static final byte[] GOAWAY = {0, 0, 8, 7, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 2};
    private static final byte[] ALERT = {21, 3, 3, 0, 2, 2, 40};

    private final ServerSocket server;
    private Random random = new Random(0);

    HostilePort() throws IOException {
        server = new ServerSocket(0, 100, InetAddress.getByName("127.0.0.1"));
        Thread.ofVirtual().start(this::serve);
    }

    int port() {
        return server.getLocalPort();
    }

    synchronized void answerBy(Random numbers) {
        random = numbers;
    }

    private synchronized byte[] answer() {
        byte[] noise = new byte[random.nextInt(200)];
        random.nextBytes(noise);
        return switch (random.nextInt(9)) {
            case 0 -> new byte[0];
            case 1 -> "HTTP/1.1 400 Bad Request\r\nContent-Length: 0\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
            case 2 -> "SSH-2.0-\u001b[2J\r\n".getBytes(StandardCharsets.US_ASCII);
            case 3 -> joined(SETTINGS, GOAWAY);
            case 4 -> joined(SETTINGS, HUGE_FRAME);
            case 5 -> joined(SETTINGS, noise);
            case 6 -> ALERT;
            case 7 -> SETTINGS;
            default -> noise;
        };
    }

    private synchronized boolean stays() {
        return random.nextBoolean();
    }

    private static byte[] joined(byte[] one, byte[] other) {
        byte[] both = new byte[one.length + other.length];
        System.arraycopy(one, 0, both, 0, one.length);
        System.arraycopy(other, 0, both, one.length, other.length);
        return both;
    }

    private void serve() {
        while (!server.isClosed()) {
            try {
                Socket socket = server.accept();
                Thread.ofVirtual().start(() -> answer(socket));
            } catch (IOException e) {
                if (!server.isClosed()) {
                    throw new UncheckedIOException(e);
                }
            }
        }
    }

    /** Reads on where it stays, until the other side has enough. */
    private void answer(Socket socket) {
        try (socket) {
            socket.getOutputStream().write(answer());
            socket.getOutputStream().flush();
            socket.setSoTimeout(10_000);
            if (stays()) {
                socket.getInputStream().transferTo(OutputStream.nullOutputStream());
            }
        } catch (IOException e) {
            return;
        }
    }

    @Override
    public void close() {
        try {
            server.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
