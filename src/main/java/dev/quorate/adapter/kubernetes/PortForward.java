package dev.quorate.adapter.kubernetes;

import dev.quorate.base.concurrent.Daemons;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One run of {@code kubectl port-forward}. kubectl exits when a connection fails in the pod, but it does not notice that the pod is
 * gone until the next connection.
 */
public final class PortForward implements AutoCloseable {

    /** Ends kubectl when the input is closed, which also happens if this process is killed. Ctrl-C must not reach kubectl. */
    static final String SUPERVISOR = """
            trap '' HUP INT QUIT TSTP
            exec 3<&0 2>&1
            if command -v setsid >/dev/null; then set -- setsid "$@"; fi
            "$@" </dev/null 3<&- &
            forward=$!
            { read -r _ <&3; kill -KILL "$forward"; } >/dev/null 2>&1 &
            wait "$forward"
            """;

    private static final Pattern LISTENING = Pattern.compile("Forwarding from 127\\.0\\.0\\.1:(\\d{1,5}) .*");
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(1);

    private final Process process;
    private final CompletableFuture<Integer> port = new CompletableFuture<>();
    private volatile String lastError = "";
    private volatile boolean refused;

    private PortForward(Process process) {
        this.process = process;
        Daemons.start("port forward", this::read);
    }

    /** Returns when kubectl accepts connections. */
    public static PortForward open(Kubectl kubectl, String pod, int port) throws InterruptedException {
        List<String> words = new ArrayList<>(List.of("sh", "-c", SUPERVISOR, "sh"));
        words.addAll(kubectl.words(List.of("port-forward", "--address=127.0.0.1", "pod/" + pod, ":" + port)));
        PortForward forward = new PortForward(kubectl.launch(words));
        String reason = "kubectl did not respond within %d s".formatted(Kubectl.TIMEOUT.toSeconds());
        try {
            forward.port.get(Kubectl.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            return forward;
        } catch (ExecutionException _) {
            reason = forward.lastError;
        } catch (TimeoutException _) {
            forward.close();
        }
        throw kubectl.failure("forward port %d of the pod %s".formatted(port, pod), reason);
    }

    private void read() {
        try (BufferedReader output = process.inputReader()) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                Matcher listening = LISTENING.matcher(line);
                if (listening.matches()) {
                    port.complete(Integer.parseInt(listening.group(1)));
                } else if (!line.startsWith("Handling connection")) {
                    lastError = line;
                    refused |= line.toLowerCase(Locale.ROOT).contains("connection refused");
                }
            }
        } catch (IOException _) {
            // kubectl has exited
        }
        port.completeExceptionally(new IOException(lastError));
    }

    public InetSocketAddress address() {
        return new InetSocketAddress("127.0.0.1", port.join());
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Whether a connection has failed because nothing listens on the port in the pod. */
    public boolean wasRefused() {
        return refused;
    }

    /** Whether kubectl exits now, after a connection has ended without a response. */
    public boolean exits() {
        try {
            return process.waitFor(EXIT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public void close() {
        try {
            process.getOutputStream().close();
        } catch (IOException _) {
            // kubectl has exited
        }
        exits();
    }
}
