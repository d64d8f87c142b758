package dev.quorate.testing.etcd;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.quorate.base.files.Sha256;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** A mirror of etcd's releases on loopback. Its programs are scripts that print their version and platform. */
public final class ReleaseMirror implements AutoCloseable {

    /** What goes wrong with one request. */
    public enum Mishap {
        UNAVAILABLE,
        BREAKS_OFF,
        SILENT
    }

    private static final List<String> PROGRAMS = List.of("etcd", "etcdctl", "etcdutl");

    private final Path root;
    private final HttpServer server;
    private final Queue<Mishap> mishaps = new ConcurrentLinkedQueue<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();

    public ReleaseMirror(Path root) throws IOException {
        this.root = root;
        server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0, "/", this::answer);
        server.start();
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    public List<String> requests() {
        return requests;
    }

    public void failNext(Mishap... next) {
        mishaps.addAll(List.of(next));
    }

    /** Returns the archive. */
    public Path publish(String version, String platform) throws IOException {
        String name = "etcd-v" + version + "-" + platform;
        String script = "#!/bin/sh\necho 'etcd Version: %s %s'\n".formatted(version, platform);
        Path release = Files.createDirectories(root.resolve("v" + version));
        Path archive = platform.startsWith("linux") ? tar(release, name, script) : zip(release, name, script);
        Files.writeString(
                release.resolve("SHA256SUMS"),
                Sha256.of(Files.readAllBytes(archive)) + "  " + archive.getFileName() + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
        return archive;
    }

    private static Path tar(Path release, String name, String script) throws IOException {
        Path directory = Files.createDirectory(release.resolve(name));
        for (String program : PROGRAMS) {
            Files.writeString(directory.resolve(program), script);
        }
        Shell.run(release, List.of("tar", "-czf", name + ".tar.gz", name));
        return release.resolve(name + ".tar.gz");
    }

    private static Path zip(Path release, String name, String script) throws IOException {
        Path archive = release.resolve(name + ".zip");
        try (var zip = new ZipOutputStream(Files.newOutputStream(archive))) {
            for (String program : PROGRAMS) {
                zip.putNextEntry(new ZipEntry(name + "/" + program));
                zip.write(script.getBytes(StandardCharsets.UTF_8));
            }
        }
        return archive;
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath().substring(1);
        requests.add(path);
        Mishap mishap = mishaps.poll();
        if (mishap == Mishap.SILENT) {
            return;
        }
        try (exchange) {
            if (mishap == Mishap.UNAVAILABLE || !Files.exists(root.resolve(path))) {
                exchange.sendResponseHeaders(mishap == Mishap.UNAVAILABLE ? 503 : 404, -1);
                return;
            }
            byte[] content = Files.readAllBytes(root.resolve(path));
            exchange.sendResponseHeaders(200, content.length);
            exchange.getResponseBody().write(content, 0, mishap == Mishap.BREAKS_OFF ? 10 : content.length);
            exchange.getResponseBody().flush();
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
