package dev.quorate.testing.patroni;

import dev.quorate.testing.TestPorts;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One Patroni and its PostgreSQL. */
public final class PatroniNode {

    private final String name;
    private final Path directory;
    private final String shared;
    private final int port = TestPorts.next("127.0.0.1");
    private final int apiPort = TestPorts.next("127.0.0.1");
    private @Nullable Process patroni;

    /** @param shared the part of the configuration that all nodes have in common */
    PatroniNode(String name, Path directory, String shared) {
        this.name = name;
        this.directory = directory;
        this.shared = shared;
    }

    /** Also the name of the role with which it replicates. */
    public String name() {
        return name;
    }

    int port() {
        return port;
    }

    Path configuration() {
        return directory.resolve("patroni.yaml");
    }

    /** Writes the configuration. Patroni reads a new login when it is reloaded, and the other settings only when it starts. */
    public void configure(EtcdAccess etcd) {
        String own = """
                name: %1$s
                restapi: {listen: '127.0.0.1:%2$d', connect_address: '127.0.0.1:%2$d'}
                watchdog: {mode: 'off'}
                postgresql:
                  listen: 127.0.0.1:%3$d
                  connect_address: 127.0.0.1:%3$d
                  data_dir: %4$s/data
                  pgpass: %4$s/pgpass
                  basebackup: [no-sync, checkpoint: fast]
                  pg_hba: [host all all 127.0.0.0/8 trust, host replication all 127.0.0.0/8 trust]
                  authentication:
                    superuser: {username: postgres}
                    replication: {username: %1$s}
                  parameters: {unix_socket_directories: '', shared_buffers: 16MB, fsync: 'off', wal_retrieve_retry_interval: 500ms}
                """.formatted(name, apiPort, port, directory);
        try {
            Files.createDirectories(directory);
            Files.writeString(configuration(), shared + own + etcd.yaml());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts Patroni, and does not wait for it. */
    public void start() {
        try {
            patroni = new ProcessBuilder(PatroniPrograms.command(
                            "patroni", List.of(configuration().toString())))
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(
                            directory.resolve("patroni.log").toFile()))
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Stops Patroni as systemd would. Unless the cluster is paused, Patroni stops PostgreSQL too. */
    public void stop() {
        Process running = patroni;
        if (running != null) {
            running.destroy();
            Waits.await("the end of Patroni on " + name).until(() -> !running.isAlive());
        }
    }

    /** Stops Patroni, starts it, and waits until it has read etcd. */
    public void restart() {
        stop();
        start();
        awaitConnected();
    }

    public void reload() {
        Shell.run(directory, List.of("sh", "-c", "kill -HUP " + process().pid()));
    }

    /** Ends Patroni at once. PostgreSQL keeps running. */
    public void killPatroni() {
        if (patroni != null) {
            patroni.destroyForcibly().onExit().join();
        }
    }

    /** Ends Patroni and PostgreSQL at once, as a power cut would. */
    public void crash() {
        List<ProcessHandle> children =
                patroni == null ? List.of() : patroni.descendants().toList();
        killPatroni();
        List<ProcessHandle> others = Stream.concat(
                        children.stream(),
                        postmaster().stream().flatMap(main -> Stream.concat(main.descendants(), Stream.of(main))))
                .toList();
        others.forEach(ProcessHandle::destroyForcibly);
        Waits.await("the end of PostgreSQL on " + name)
                .until(() ->
                        others.stream().allMatch(each -> each.info().command().isEmpty()));
    }

    private Optional<ProcessHandle> postmaster() {
        return read(directory.resolve("data/postmaster.pid"))
                .lines()
                .findFirst()
                .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)))
                .filter(process -> process.info().commandLine().orElse("").contains(directory.toString()));
    }

    private Process process() {
        return Optional.ofNullable(patroni).orElseThrow();
    }

    /** Waits until the running Patroni has read its cluster from etcd. */
    public void awaitConnected() {
        Waits.await("Patroni on " + name, process())
                .atMost(PatroniCluster.PATIENCE)
                .until(() -> status().matches("(?s).*\"dcs_last_seen\": [1-9].*"));
    }

    /** What Patroni's REST API says of this node, as JSON; empty if it does not answer. */
    public String status() {
        try (var body = URI.create("http://127.0.0.1:%d/patroni".formatted(apiPort))
                .toURL()
                .openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException _) {
            return "";
        }
    }

    /** Returns the rows, one on each line. Throws {@link IllegalStateException} if PostgreSQL refuses or does not run. */
    public String sql(String statement) {
        return psql(directory, "host=127.0.0.1 port=" + port, statement);
    }

    static String psql(Path directory, String connection, String statement) {
        List<String> arguments =
                List.of("-XqAt", "-d", connection + " user=postgres connect_timeout=10", "-c", statement);
        return Shell.run(directory, PatroniPrograms.command("psql", arguments)).strip();
    }

    /** Whether PostgreSQL runs and accepts writes, whatever Patroni thinks. */
    public boolean isPrimary() {
        return answers("select pg_is_in_recovery()", "f");
    }

    public boolean isRunning() {
        return answers("select 1", "1");
    }

    public boolean isStreaming() {
        return answers("select status from pg_stat_wal_receiver", "streaming");
    }

    private boolean answers(String query, String expected) {
        try {
            return sql(query).equals(expected);
        } catch (IllegalStateException _) {
            return false;
        }
    }

    /** The output of {@code pg_controldata}. */
    public String controlData() {
        return Shell.run(directory, PatroniPrograms.command("pg_controldata", List.of("data")));
    }

    /** What Patroni and PostgreSQL have logged, over all their starts. */
    public String log() {
        return read(directory.resolve("patroni.log"));
    }

    private static String read(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (NoSuchFileException _) {
            return "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
