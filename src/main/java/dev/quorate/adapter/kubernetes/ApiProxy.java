package dev.quorate.adapter.kubernetes;

import dev.quorate.base.concurrent.Daemons;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * Reads objects through one {@code kubectl proxy}. A repair reads hundreds, and each start of kubectl takes a tenth of a second, or
 * far more with a login plugin. The proxy listens on a socket in a private directory, and passes neither changes nor Secrets.
 *
 * <p>It reports no failure. Whatever it cannot read is left to {@code kubectl get}, which says why.
 */
final class ApiProxy {

    private static final String PRIVATE_SOCKET = """
        directory=$(mktemp -d) || exit
        trap 'rm -rf -- "$directory"' EXIT
        trap '' PIPE
        set -- "$@" "--unix-socket=$directory/api"
        """;
    private static final String KINDS =
            "(event|limitrange|node|persistentvolume|persistentvolumeclaim|pod|resourcequota|service|statefulset)s";
    private static final List<String> ARGUMENTS = List.of(
            "proxy",
            // Behind Rancher, the server without its path is another Kubernetes. kubectl before 1.23 exits instead.
            "--append-server-path",
            "--reject-methods=^[^G]",
            "--accept-paths=^/(api|apis/apps)/v1/(namespaces/[^/]+/)?" + KINDS + "(/[^/]+)?$");
    private static final String LISTENING = "Starting to serve on ";
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration IDLE_TIME = Duration.ofSeconds(10);
    private static final Map<Target, ApiProxy> RUNNING = new ConcurrentHashMap<>();

    private final Target target;
    private final Process process;
    private final CompletableFuture<Path> socket = new CompletableFuture<>();
    private final AtomicBoolean used = new AtomicBoolean(true);

    /** After a change of a kubeconfig, its context may lead to another Kubernetes or user, and the reads must follow the changes there. */
    private record Target(Kubectl kubectl, List<String> kubeconfigs) {

        static Target of(Kubectl kubectl) {
            String usual = System.getenv("KUBECONFIG") + ":" + System.getenv("HOME") + "/.kube/config";
            Stream<File> files = kubectl.kubeconfig()
                    .map(file -> Stream.of(file.toFile()))
                    .orElseGet(() -> Stream.of(usual.split(":")).map(File::new));
            return new Target(
                    kubectl,
                    files.map(file -> file.lastModified() + " " + file.length()).toList());
        }
    }

    private ApiProxy(Target target) {
        List<String> words = new ArrayList<>(List.of("sh", "-c", PRIVATE_SOCKET + PortForward.SUPERVISOR, "sh"));
        words.addAll(target.kubectl().words(ARGUMENTS));
        this.target = target;
        this.process = target.kubectl().launch(words);
        Daemons.start("kubectl proxy", this::readOutput);
        closeWhenIdle();
    }

    /** Call it once {@code kubectl} has worked, so that the user is not asked to log in twice. */
    static void start(Kubectl kubectl) {
        RUNNING.computeIfAbsent(Target.of(kubectl), ApiProxy::new);
    }

    /** The JSON of an object, or the empty string if it does not exist. Empty if kubectl must be asked. */
    static Optional<String> get(Kubectl kubectl, String kind, String name) throws InterruptedException {
        return name.matches("\\w[\\w.-]*") ? read(kubectl, kind + "s", "/" + name) : Optional.empty();
    }

    /** The same for a list. */
    static Optional<String> list(Kubectl kubectl, String kinds, String... options) throws InterruptedException {
        var query = new StringJoiner("&", "?", "");
        for (String option : options) {
            if (!option.matches("--(field-)?selector=.*")) {
                return Optional.empty();
            }
            String selector = URLEncoder.encode(option.substring(option.indexOf('=') + 1), StandardCharsets.UTF_8);
            query.add((option.startsWith("--field") ? "fieldSelector=" : "labelSelector=") + selector);
        }
        return read(kubectl, kinds, query.toString()).filter(text -> !text.isEmpty());
    }

    private static Optional<String> read(Kubectl kubectl, String kinds, String rest) throws InterruptedException {
        ApiProxy proxy = RUNNING.get(Target.of(kubectl));
        if (proxy == null || !kinds.matches(KINDS) || !kubectl.namespace().matches("[\\w-]+")) {
            return Optional.empty();
        }
        String group = kinds.equals("statefulsets") ? "/apis/apps/v1/" : "/api/v1/";
        String scope = kinds.matches("nodes|persistentvolumes") ? "" : "namespaces/" + kubectl.namespace() + "/";
        var response = new FutureTask<>(() -> proxy.request(group + scope + kinds + rest));
        Daemons.start("kubectl proxy", response);
        try {
            return body(response.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS));
        } catch (ExecutionException | TimeoutException _) {
            proxy.close();
            return Optional.empty();
        } finally {
            response.cancel(true);
        }
    }

    /** With HTTP/1.0, the response has no chunks and ends with the connection. Java's HTTP client cannot use such a socket. */
    private String request(String path) throws IOException, ExecutionException, InterruptedException {
        try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket.get()))) {
            used.set(true);
            channel.write(StandardCharsets.US_ASCII.encode(
                    "GET " + path + " HTTP/1.0\r\nHost: localhost\r\nAccept: application/json\r\n\r\n"));
            return new String(Channels.newInputStream(channel).readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** A gateway can also answer 404. Only the API server's own answer means that the object does not exist. */
    private static Optional<String> body(String response) {
        String[] parts = response.split("\r\n\r\n", 2);
        if (parts.length < 2 || !parts[1].endsWith("}\n")) {
            return Optional.empty();
        }
        if (response.startsWith("HTTP/1.0 404 ")
                && parts[1].contains("\"reason\":\"NotFound\",\"details\":{\"name\":")) {
            return Optional.of("");
        }
        return response.startsWith("HTTP/1.0 200 ") ? Optional.of(parts[1]) : Optional.empty();
    }

    private void readOutput() {
        try (BufferedReader output = process.inputReader()) {
            output.lines()
                    .filter(line -> line.startsWith(LISTENING))
                    .forEach(line -> socket.complete(Path.of(line.substring(LISTENING.length()))));
        } catch (IOException | UncheckedIOException _) {
            // kubectl has exited
        }
        socket.completeExceptionally(new IOException("kubectl proxy has exited"));
    }

    /** One that has failed is kept as long, so that not every read starts another. */
    private void closeWhenIdle() {
        if (used.getAndSet(false)) {
            CompletableFuture.delayedExecutor(IDLE_TIME.toSeconds(), TimeUnit.SECONDS)
                    .execute(this::closeWhenIdle);
        } else {
            RUNNING.remove(target, this);
            close();
        }
    }

    private void close() {
        try {
            process.getOutputStream().close();
        } catch (IOException _) {
            // kubectl has exited
        }
    }
}
