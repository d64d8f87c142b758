package dev.quorate.testing.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import io.etcd.jetcd.Response;
import io.etcd.jetcd.options.GetOption;
import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;

/**
 * jetcd's client, which shares no code with ours but the generated messages: it judges whether a write was lost. It stays
 * with one endpoint until a call fails there, and then tries each of the others once. For one thread.
 */
public final class IndependentClient implements AutoCloseable {

    private static final Duration MAX_READ_TIME = Duration.ofSeconds(90);

    /** By the content of their files. Making one takes far longer than a call. */
    private static final Map<List<String>, SslContext> CONTEXTS = new ConcurrentHashMap<>();

    private final EtcdSettings settings;
    private int current;
    private Client client;

    public IndependentClient(EtcdSettings settings) {
        this.settings = settings;
    }

    /** Those of {@code keys} that the cluster does not have. */
    public static List<String> missing(EtcdSettings settings, List<String> keys) {
        try (IndependentClient reader = new IndependentClient(settings)) {
            Set<String> present = Awaitility.await("a read of all keys")
                    .pollInSameThread()
                    .pollDelay(Duration.ZERO)
                    .atMost(MAX_READ_TIME)
                    .ignoreException(IOException.class)
                    .until(reader::keys, _ -> true);
            return keys.stream().filter(key -> !present.contains(key)).toList();
        }
    }

    /** @throws IOException if no endpoint acknowledged it: it may have been written or not */
    public Response.Header put(String key, String value) throws IOException, InterruptedException {
        return call(etcd -> etcd.getKVClient().put(bytes(key), bytes(value))).getHeader();
    }

    private Set<String> keys() throws IOException, InterruptedException {
        ByteSequence lowest = ByteSequence.from(new byte[] {0});
        GetOption all = GetOption.builder().withRange(lowest).withKeysOnly(true).build();
        return call(etcd -> etcd.getKVClient().get(lowest, all)).getKvs().stream()
                .map(each -> each.getKey().toString(UTF_8))
                .collect(Collectors.toSet());
    }

    /** @throws IOException if no endpoint answered */
    public <T> T call(Function<Client, CompletableFuture<T>> request) throws IOException, InterruptedException {
        IOException failure = new IOException("no endpoint answered");
        for (int tries = 0; tries < settings.endpoints().size(); tries++) {
            Duration timeout = settings.timeouts().command();
            if (client == null) {
                client = connect(
                        settings.withEndpoints(List.of(settings.endpoints().get(current))));
                timeout = timeout.plus(settings.timeouts().dial());
            }
            try {
                return request.apply(client).get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            } catch (ExecutionException | TimeoutException e) {
                failure = new IOException(settings.endpoints().get(current) + ": " + e, e);
                close();
                current = (current + 1) % settings.endpoints().size();
            }
        }
        throw failure;
    }

    /** jetcd's client for the first endpoint. */
    public static Client connect(EtcdSettings settings) throws IOException {
        Endpoint endpoint = settings.endpoints().getFirst();
        ClientBuilder builder = Client.builder()
                .endpoints("http://" + endpoint.authority())
                .authority(endpoint.authority())
                .waitForReady(false)
                .retryMaxAttempts(0)
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .connectTimeout(settings.timeouts().dial());
        if (endpoint.secure() || (endpoint.scheme().isEmpty() && !settings.tls().equals(EtcdSettings.Tls.NONE))) {
            builder.sslContext(secure(settings.tls()));
        }
        if (settings.credentials().orElse(null) instanceof EtcdSettings.Credentials login) {
            builder.user(bytes(login.user())).password(bytes(login.password()));
        }
        return builder.build();
    }

    private static SslContext secure(EtcdSettings.Tls tls) throws IOException {
        List<String> contents = new ArrayList<>();
        for (Optional<Path> file : List.of(tls.caCertificate(), tls.certificate(), tls.key())) {
            contents.add(file.isPresent() ? Files.readString(file.get()) : "");
        }
        if (!CONTEXTS.containsKey(contents)) {
            SslContextBuilder context = GrpcSslContexts.forClient();
            tls.caCertificate().ifPresent(file -> context.trustManager(file.toFile()));
            tls.certificate()
                    .ifPresent(file -> context.keyManager(
                            file.toFile(), tls.key().orElseThrow().toFile()));
            CONTEXTS.put(contents, context.build());
        }
        return CONTEXTS.get(contents);
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, UTF_8);
    }

    @Override
    public void close() {
        if (client != null) {
            client.close();
            client = null;
        }
    }

    /** Makes the database so large that a recovery starts one member first. No key is left. */
    public void enlargeDatabase() throws IOException, InterruptedException {
        for (int megabytes = 0; megabytes < 17; megabytes++) {
            put("ballast", "b".repeat(1 << 20));
        }
        call(etcd -> etcd.getKVClient().delete(ByteSequence.from("ballast", StandardCharsets.UTF_8)));
    }
}
