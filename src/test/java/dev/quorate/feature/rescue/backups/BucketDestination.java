package dev.quorate.feature.rescue.backups;

import dev.quorate.feature.rescue.backups.BackupScenario.Event;
import dev.quorate.feature.rescue.backups.BackupScenario.Layer;
import dev.quorate.testing.S3Server;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A prefix in a real S3 server. A proxy in front of the server delays or refuses requests, and counts them. Like a key that is limited to one bucket, it never lets a bucket be created. */
final class BucketDestination implements Destination {

    private static final Duration DELAY = Duration.ofMillis(300);
    private static final Pattern REQUEST = Pattern.compile("([A-Z]+) /backups(/? )?");

    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final Map<String, Long> traffic = new ConcurrentSkipListMap<>();
    private final S3Server server;
    private final Path directory;
    private final String bucket;
    private final String remote;
    private final Layer layer;
    private volatile Event fault = Event.FAULTS_END;

    BucketDestination(S3Server server, Path directory, Layer layer) throws IOException {
        this.server = server;
        this.directory = directory;
        this.layer = layer;
        this.bucket = "s3:backups/" + directory.getFileName();
        this.remote = switch (layer) {
            case NONE -> bucket;
            case CRYPT -> "secret:";
            case COMPRESS -> "compressed:";
        };
        Files.writeString(directory.resolve("rclone.conf"), remotes(listener.getLocalPort()));
        Files.writeString(directory.resolve("direct.conf"), remotes(server.port()));
        Thread.ofVirtual().start(this::accept);
    }

    @Override
    public String location() {
        return "rclone:" + remote;
    }

    @Override
    public Map<String, String> environment() {
        return Map.of("RCLONE_CONFIG", directory.resolve("rclone.conf").toString(), S3Server.CA_VARIABLE, "");
    }

    @Override
    public void setFault(Event next) {
        fault = next;
    }

    @Override
    public Path files() {
        Path copy = directory.resolve("copy");
        rclone("sync", remote, copy.toString());
        return copy;
    }

    @Override
    public Set<String> names() {
        return Set.copyOf(rclone("lsf", remote).lines().toList());
    }

    @Override
    public void truncate(String name) throws IOException {
        String stored = bucket + "/" + storedName(name);
        Path copy = directory.resolve("truncated");
        rclone("copyto", stored, copy.toString());
        byte[] whole = Files.readAllBytes(copy);
        Files.write(copy, Arrays.copyOf(whole, whole.length / 2));
        rclone("copyto", copy.toString(), stored);
    }

    private String storedName(String name) {
        return switch (layer) {
            case NONE -> name;
            case CRYPT -> rclone("backend", "encode", remote, name).strip();
            case COMPRESS ->
                rclone("lsf", bucket)
                        .lines()
                        .filter(stored -> stored.matches(Pattern.quote(name) + "\\.(bin|[\\w-]{11}\\.gz)"))
                        .findFirst()
                        .orElseThrow();
        };
    }

    private String remotes(int port) {
        return S3Server.remotes(port).replace("s3:backups/encrypted", bucket)
                + "[compressed]\ntype = compress\nremote = " + bucket + "\n";
    }

    /** Runs rclone without the proxy. */
    private String rclone(String... words) {
        return server.rclone(Stream.concat(Stream.of("--config=" + directory.resolve("direct.conf")), Stream.of(words))
                .toArray(String[]::new));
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

    /** rclone sends a request only after the answer to the one before, so each request begins a read. */
    private void serve(Socket client) {
        try (client;
                var s3 = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            Thread.ofVirtual().start(() -> answer(s3, client));
            byte[] buffer = new byte[1 << 16];
            for (int length; (length = client.getInputStream().read(buffer)) > 0 && fault != Event.ABSENT; ) {
                Matcher request =
                        REQUEST.matcher(new String(buffer, 0, Math.min(length, 20), StandardCharsets.ISO_8859_1));
                if (request.lookingAt() && refuses(request.group(1), request.group(2) != null, client)) {
                    return;
                }
                s3.getOutputStream().write(buffer, 0, length);
            }
        } catch (IOException | InterruptedException _) {
            // One side has closed the connection.
        }
    }

    private boolean refuses(String method, boolean wholeBucket, Socket client)
            throws IOException, InterruptedException {
        traffic.merge(method, 1L, Long::sum);
        if (fault == Event.SLOW) {
            Thread.sleep(DELAY);
        }
        boolean full = fault == Event.FULL && method.equals("PUT");
        boolean denied =
                (wholeBucket && method.equals("PUT")) || (fault == Event.APPEND_ONLY && method.equals("DELETE"));
        if (!full && !denied) {
            return false;
        }
        String body = "<Error><Code>%s</Code><Message>Refused.</Message></Error>"
                .formatted(full ? "QuotaExceeded" : "AccessDenied");
        String head = "HTTP/1.1 403 Forbidden\r\nConnection: close\r\nContent-Length: " + body.length() + "\r\n\r\n";
        client.getOutputStream().write((head + body).getBytes(StandardCharsets.US_ASCII));
        client.getInputStream().transferTo(OutputStream.nullOutputStream());
        return true;
    }

    private static void answer(Socket s3, Socket client) {
        try (client) {
            s3.getInputStream().transferTo(client.getOutputStream());
        } catch (IOException _) {
            // One side has closed the connection.
        }
    }

    @Override
    public String toString() {
        return location() + ", requests " + traffic;
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
