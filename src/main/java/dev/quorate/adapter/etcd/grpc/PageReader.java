package dev.quorate.adapter.etcd.grpc;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.GatewayAnswer;
import dev.quorate.adapter.etcd.HashKv;
import dev.quorate.adapter.etcd.PagePorts;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the HTTP pages of members, such as their Prometheus metrics. Connections stay open until this is closed,
 * because some commands read the metrics every second.
 */
final class PageReader implements AutoCloseable {

    /** In bytes; far more than etcd sends. */
    private static final int MAX_PAGE_BYTES = 1 << 26;

    private static final int NOT_FOUND = 404;
    private static final int HTTP_PORT = 80;

    /** What a gRPC server answers to a request that is not gRPC. */
    private static final Set<Integer> GRPC_ANSWERS = Set.of(405, 415);

    /** A request of the JSON gateway that counts the key {@code health}, which is in Base64. */
    private static final String READ_HEALTH = "{\"key\":\"aGVhbHRo\",\"count_only\":true,\"serializable\":true}";

    private record Page(int status, String text) {}

    private final HttpPages pages;
    private final Duration timeout;

    /** One client for endpoints with TLS, and one for those without. Behind tunnels, each name to verify needs its own. */
    private final Map<Security, HttpClient> clients = new HashMap<>();

    private record Security(boolean tls, Optional<String> name) {}

    private final PagePorts ports;

    /** Where the metrics were found, for the members whose client port serves only gRPC. */
    private final Map<Endpoint, Endpoint> elsewhere = new ConcurrentHashMap<>();

    PageReader(HttpPages pages, Duration timeout, PagePorts ports) {
        this.ports = ports;
        this.pages = pages;
        this.timeout = timeout;
    }

    String metrics(Endpoint endpoint) {
        try {
            return metricsAt(metricsPort(endpoint));
        } catch (OperatorException e) {
            if (e.failure().refusal() != Refusal.ONLY_GRPC) {
                throw e;
            }
            for (Endpoint other : routed(ports.of(endpoint))) {
                try {
                    String metrics = metricsAt(other);
                    elsewhere.put(endpoint, other);
                    return metrics;
                } catch (OperatorException unreachable) {
                    e.addSuppressed(unreachable);
                }
            }
            throw e;
        }
    }

    /** A firewall may block these although the client port is open. */
    private List<Endpoint> routed(List<Endpoint> others) {
        try {
            pages.security().fallback().search(others);
            return others;
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    /** Where the member at {@code endpoint} serves its metrics and health checks, as far as {@link #metrics} has found out. */
    Endpoint metricsPort(Endpoint endpoint) {
        return elsewhere.getOrDefault(endpoint, endpoint);
    }

    private String metricsAt(Endpoint endpoint) {
        return read(endpoint, "/metrics")
                .orElseThrow(() -> failed(pages.address(endpoint, "/metrics"), "HTTP status " + NOT_FOUND, null));
    }

    /** Returns the page, or nothing if the server has no such page. */
    Optional<String> read(Endpoint endpoint, String path) {
        URI page = pages.address(endpoint, path);
        Page answer = send(endpoint, page, HttpRequest.newBuilder(page));
        if (answer.status() == NOT_FOUND) {
            return Optional.empty();
        }
        if (answer.status() != 200) {
            throw failed(page, "HTTP status " + answer.status(), null);
        }
        return Optional.of(answer.text());
    }

    GatewayAnswer gateway(Endpoint endpoint) {
        URI page = pages.address(endpoint, "/v3/kv/range");
        Page answer = send(endpoint, page, HttpRequest.newBuilder(page).POST(BodyPublishers.ofString(READ_HEALTH)));
        return GatewayAnswer.of(answer.status(), answer.text());
    }

    Optional<HashKv> peerHash(Endpoint peerUrl, long revision, Duration toHash) {
        URI page = pages.address(peerUrl, "/members/hashkv");
        var request = BodyPublishers.ofString("{\"revision\":" + revision + "}");
        // The peer port offers HTTP/2 in its handshake, but does not speak it.
        var builder = HttpRequest.newBuilder(page)
                .version(HttpClient.Version.HTTP_1_1)
                .method("GET", request);
        Page answer = send(peerUrl, page, builder, toHash);
        return answer.status() == 200 ? HashKv.ofPeerPage(answer.text(), revision) : Optional.empty();
    }

    private Page send(Endpoint endpoint, URI page, HttpRequest.Builder builder) {
        return send(endpoint, page, builder, timeout);
    }

    private Page send(Endpoint endpoint, URI page, HttpRequest.Builder builder, Duration limit) {
        try {
            HttpRequest request =
                    builder.timeout(limit).header("Accept-Encoding", "gzip").build();
            HttpResponse<byte[]> answer =
                    client(endpoint).send(request, BodyHandlers.limiting(BodyHandlers.ofByteArray(), MAX_PAGE_BYTES));
            if (GRPC_ANSWERS.contains(answer.statusCode())) {
                throw onlyGrpc(page);
            }
            return new Page(answer.statusCode(), text(answer));
        } catch (IOException e) {
            if (!(e instanceof HttpTimeoutException) && !pages.secure(endpoint) && answersWithFrame(page)) {
                throw onlyGrpc(page);
            }
            throw failed(page, String.valueOf(e.getMessage()), e);
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    /** The page, which members compress to about a tenth. */
    private static String text(HttpResponse<byte[]> answer) throws IOException {
        boolean compressed = answer.headers()
                .firstValue("Content-Encoding")
                .filter("gzip"::equals)
                .isPresent();
        if (!compressed) {
            return new String(answer.body(), StandardCharsets.UTF_8);
        }
        try (InputStream content = new GZIPInputStream(new ByteArrayInputStream(answer.body()))) {
            return new String(content.readNBytes(MAX_PAGE_BYTES), StandardCharsets.UTF_8);
        }
    }

    private synchronized HttpClient client(Endpoint endpoint) {
        return clients.computeIfAbsent(
                new Security(pages.secure(endpoint), pages.security().behindTunnel(endpoint)),
                _ -> pages.client(endpoint, timeout));
    }

    @Override
    public synchronized void close() {
        clients.values().forEach(HttpClient::shutdownNow);
        clients.clear();
    }

    /** Without TLS, a gRPC server answers a request of HTTP/1 with the first frame of HTTP/2, and closes the connection. */
    private boolean answersWithFrame(URI page) {
        int millis = Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE);
        try (Socket socket = new Socket()) {
            socket.connect(
                    new InetSocketAddress(page.getHost(), page.getPort() < 0 ? HTTP_PORT : page.getPort()), millis);
            socket.setSoTimeout(millis);
            socket.getOutputStream().write("HEAD / HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            return EndpointProbe.readsSettingsFrame(socket);
        } catch (IOException _) {
            return false;
        }
    }

    private static OperatorException onlyGrpc(URI page) {
        return new OperatorException(new Failure(
                "cannot read " + page + ": this port does not serve HTTP pages",
                "check listen-client-http-urls and listen-metrics-urls",
                ExitCode.BAD_CONNECTION,
                Refusal.ONLY_GRPC));
    }

    private static OperatorException failed(URI page, String reason, @Nullable Throwable cause) {
        return OperatorException.of(
                ExitCode.BAD_CONNECTION,
                "cannot read " + page + ": " + reason,
                "check that the member responds at this address: endpoint status",
                cause);
    }
}
