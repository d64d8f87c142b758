package dev.quorate.adapter.remote.ssh;

import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.concurrent.Daemons;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** One run of the system's ssh, with a private directory. Neither outlives Quorate. */
final class OpenSshProcess implements AutoCloseable {

    private static final ShellScript DIRECTORY = ShellScript.file("ssh-directory", "create a directory for ssh");
    private static final ShellScript ASK = ShellScript.file("ssh-askpass", "pass on a prompt");
    private static final String BRIDGE = "cat \"$0\" & exec cat >\"$1\"";
    private static final int MAX_TEXT_BYTES = 64 << 10;

    private final Map<String, String> environment;
    private final Process keeper;
    private final Path directory;
    private final String mark = MarkedStream.randomMark();
    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    private volatile Optional<ForwardedConnection> route = Optional.empty();

    /** What ssh does next. */
    sealed interface Event {}

    /** @param prompt empty if {@code notice} needs no answer */
    record Asks(String notice, String prompt) implements Event {}

    record Exits(String errors) implements Event {}

    OpenSshProcess(Map<String, String> environment) throws IOException {
        this.environment = new HashMap<>(environment);
        keeper = HelperProgram.detached(DIRECTORY.reads(ASK.text()).words(), environment);
        String path = keeper.inputReader(StandardCharsets.UTF_8).readLine();
        if (path == null) {
            throw new IOException("no temporary directory allows programs to run; set TMPDIR to one that does");
        }
        directory = Path.of(path);
        this.environment.putAll(Map.of(
                "SSH_ASKPASS",
                file("ask").toString(),
                "SSH_ASKPASS_REQUIRE",
                "force",
                "QUORATE_MARK",
                mark,
                "SHELL",
                "/bin/sh"));
    }

    Path file(String name) {
        return directory.resolve(name);
    }

    /** The ProxyCommand that leads into {@code connection}. It uses named pipes, because other users could reach a port. */
    String proxyTo(ForwardedConnection connection) throws IOException {
        route = Optional.of(connection);
        Process bridge = HelperProgram.detached(bridge("up", "down").words(), environment);
        Daemons.start("ssh bridge", () -> copy(connection.input(), bridge.getOutputStream()));
        Daemons.start("ssh bridge", () -> copy(bridge.getInputStream(), connection.output()));
        return bridge("down", "up").line();
    }

    private ShellCommand bridge(String from, String to) {
        return ShellCommand.reads("/bin/sh", "-c", BRIDGE, file(from), file(to));
    }

    private static void copy(InputStream from, OutputStream to) {
        byte[] piece = new byte[32 << 10];
        try (to) {
            for (int count = from.read(piece); count >= 0; count = from.read(piece)) {
                to.write(piece, 0, count);
                to.flush();
            }
        } catch (IOException _) { // ssh reports the lost connection
            return;
        }
    }

    /** @return the stream for the answers to its prompts, one line each */
    OutputStream start(List<String> command) throws IOException {
        Process ssh = HelperProgram.detached(command, environment);
        tellKeeper(Long.toString(ssh.pid()));
        var _ = ssh.onExit().thenRun(() -> tellKeeper(""));
        Daemons.start("ssh prompts", () -> listen(new MarkedStream(ssh.getErrorStream())));
        return ssh.getOutputStream();
    }

    private void tellKeeper(String process) {
        try {
            keeper.getOutputStream().write((process + "\n").getBytes(StandardCharsets.US_ASCII));
            keeper.getOutputStream().flush();
        } catch (IOException _) { // it has cleaned up already
            return;
        }
    }

    private void listen(MarkedStream errors) {
        var text = new ByteArrayOutputStream();
        try {
            while (true) {
                events.add(new Asks(read(errors, text), read(errors, text)));
            }
        } catch (IOException _) {
            events.add(new Exits(text.toString(StandardCharsets.UTF_8)));
        }
    }

    private String read(MarkedStream errors, ByteArrayOutputStream text) throws IOException {
        text.reset();
        InputStream part = errors.until(mark);
        for (int next = part.read(); next >= 0; next = part.read()) {
            if (text.size() == MAX_TEXT_BYTES) {
                text.reset();
            }
            text.write(next);
        }
        return text.toString(StandardCharsets.UTF_8);
    }

    Optional<Event> next(Duration timeout) throws InterruptedException {
        return Optional.ofNullable(events.poll(timeout.toMillis(), TimeUnit.MILLISECONDS));
    }

    @Override
    public void close() {
        try (var _ = route.orElse(null)) {
            keeper.getOutputStream().close();
        } catch (IOException _) {
            return;
        }
    }
}
