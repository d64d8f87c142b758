package dev.quorate.testing.etcd;

import dev.quorate.testing.TestPorts;
import dev.quorate.testing.Waits;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.TerminalFailureException;
import org.jspecify.annotations.Nullable;

/** One etcd process on a loopback address, with its own data directory, that can be killed, frozen and started again. */
public final class EtcdServer {

    private static final int ANSWER_MILLISECONDS = 2_000;

    /** The answer of {@code /version}; storage has had a version of its own since 3.6. */
    private static final Pattern VERSIONS_AGREE = Pattern.compile(
            "\\{\"etcdserver\":\"(\\d+\\.\\d+)\\.\\d+\",\"etcdcluster\":\"\\1\\.0\"(,\"storage\":\"\\1\\.0\")?}");

    private final String name;
    private final String address;
    private final String peerScheme;
    private final Path directory;
    private final int clientPort;
    private final int peerPort;
    private final int metricsPort;
    private List<String> command = List.of();
    private @Nullable Process process;

    EtcdServer(String name, String address, String peerScheme, Path directory) {
        this.name = name;
        this.peerScheme = peerScheme;
        this.address = address;
        this.directory = directory;
        clientPort = TestPorts.next(address);
        peerPort = TestPorts.next(address);
        metricsPort = TestPorts.next(address);
    }

    public String name() {
        return name;
    }

    /** {@code host:port} of the client port. */
    public String authority() {
        return address + ":" + clientPort;
    }

    /** {@code host:port} of the port for metrics, which is never spoken to by TLS. */
    public String metricsAuthority() {
        return address + ":" + metricsPort;
    }

    /** {@code host:port} of the peer port. */
    public String peerAuthority() {
        return address + ":" + peerPort;
    }

    public String peerUrl() {
        return peerScheme + "://" + peerAuthority();
    }

    public Path dataDirectory() {
        return directory.resolve(name + ".etcd");
    }

    public Path log() {
        return directory.resolve(name + ".log");
    }

    boolean isRunning() {
        return running().isAlive();
    }

    public long pid() {
        return running().pid();
    }

    void configure(Path etcd, String clientScheme, List<String> options) {
        String clientUrl = clientScheme + "://" + authority();
        List<String> arguments = new ArrayList<>(List.of(etcd.toString(), "--name", name));
        arguments.addAll(List.of("--data-dir", dataDirectory().toString()));
        arguments.addAll(List.of("--listen-client-urls", clientUrl, "--advertise-client-urls", clientUrl));
        arguments.addAll(List.of("--listen-peer-urls", peerUrl(), "--initial-advertise-peer-urls", peerUrl()));
        arguments.addAll(List.of("--listen-metrics-urls", "http://" + address + ":" + metricsPort));
        arguments.addAll(options);
        command = List.copyOf(arguments);
    }

    public void start() {
        startWith();
    }

    /** Starts with more flags, this time only. */
    public void startWith(String... more) {
        List<String> line = new ArrayList<>(command);
        line.addAll(List.of(more));
        launch(line);
    }

    /** Starts with the program of another version, this time only. */
    public void startAs(String version) {
        List<String> line = new ArrayList<>(command);
        line.set(0, EtcdBinaries.etcd(version).toString());
        launch(line);
    }

    /** Starts with the shell assignments {@code variables} in place of its name and its {@code --initial-*} flags. */
    public void startWithVariables(List<String> variables) {
        List<String> line = new ArrayList<>(List.of("sh", "-c", String.join(" ", variables) + " exec \"$@\"", "sh"));
        for (int index = 0; index < command.size(); index++) {
            if (command.get(index).matches("--(name|initial-cluster|initial-advertise-peer-urls)")) {
                index++;
            } else {
                line.add(command.get(index));
            }
        }
        launch(line);
    }

    /** Kills it and moves its data directory aside. */
    public void loseData() throws IOException {
        kill();
        if (Files.exists(dataDirectory())) {
            Files.move(
                    dataDirectory(),
                    Files.createTempDirectory(directory, "aside").resolve("data"));
        }
    }

    private void launch(List<String> line) {
        try {
            process = new ProcessBuilder(line)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()))
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** As {@code kill -9}. */
    public void kill() {
        Process killed = running();
        killed.destroyForcibly();
        killed.onExit().join();
    }

    /** As {@code kill -STOP}: the kernel still accepts connections, nobody answers. */
    public void freeze() {
        signal("STOP");
        // On a busy machine, its threads run on until one of them has received the signal.
        Waits.await("etcd " + name + " is frozen")
                .until(() -> Files.readString(Path.of("/proc", String.valueOf(pid()), "status"))
                        .contains("State:\tT"));
    }

    public void thaw() {
        signal("CONT");
    }

    /** Waits until the server knows a leader. */
    public void awaitHealthy() {
        await("become healthy", () -> answer(metricsAuthority(), "health").contains("\"true\""));
    }

    /**
     * Waits until cluster and storage have the version of the server, which they take after it is healthy: mostly at once,
     * sometimes after five seconds. Not for members that talk to each other by TLS.
     */
    void awaitVersions() {
        await(
                "bring its storage to its version",
                () -> VERSIONS_AGREE.matcher(answer(peerAuthority(), "version")).lookingAt());
    }

    /**
     * Waits until this server knows the client URLs of all {@code members}. A member's first attempt to publish them can be lost in an
     * election, and it is healthy before it tries again. Not for members that talk to each other by TLS.
     */
    void awaitClientUrls(List<EtcdServer> members) {
        await("learn the client URLs of all members", () -> {
            String known = answer(peerAuthority(), "members");
            return members.stream().allMatch(member -> known.contains("//" + member.authority() + '"'));
        });
    }

    private void await(String what, BooleanSupplier condition) {
        try {
            Waits.await(what).failFast(() -> !isRunning()).until(condition::getAsBoolean);
        } catch (ConditionTimeoutException | TerminalFailureException e) {
            throw new IllegalStateException("etcd " + name + " did not " + what + ": " + lastWords(), e);
        }
    }

    void close() {
        if (process != null) {
            process.destroyForcibly();
            process.onExit().join();
        }
    }

    /** Empty where there is none. */
    private static String answer(String authority, String path) {
        try {
            URLConnection http =
                    URI.create("http://" + authority + "/" + path).toURL().openConnection(Proxy.NO_PROXY);
            http.setRequestProperty("Connection", "close");
            http.setConnectTimeout(ANSWER_MILLISECONDS);
            http.setReadTimeout(ANSWER_MILLISECONDS);
            try (InputStream body = http.getInputStream()) {
                return new String(body.readAllBytes(), StandardCharsets.UTF_8);
            }
        } catch (IOException e) {
            return "";
        }
    }

    private String lastWords() {
        try {
            List<String> lines = Files.readAllLines(log());
            return String.join("\n", lines.subList(Math.max(0, lines.size() - 5), lines.size()));
        } catch (IOException e) {
            return e.getMessage();
        }
    }

    private void signal(String signal) {
        Shell.run(directory, List.of("sh", "-c", "kill -" + signal + " " + pid()));
    }

    private Process running() {
        if (process == null) {
            throw new IllegalStateException("etcd " + name + " was not started");
        }
        return process;
    }
}
