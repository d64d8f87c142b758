package dev.quorate.adapter.remote.ssh;

import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ShellScript;
import java.io.ByteArrayInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeoutException;

/**
 * A shell on a host that runs one command after another, each request in one round trip.
 *
 * <p>A request is one line of shell text that contains its commands and their input. It is in braces, so a request that arrives
 * incomplete is a syntax error and runs nothing. After any failure the shell must be closed, because the rest of a reply
 * may still arrive.
 *
 * <p>A reply counts only if both streams reach their mark, so one that is cut off is a failure. It has no length, which would cost
 * another process for each command.
 */
final class CommandShell implements AutoCloseable {

    /** Shells read their requests slowly, so a larger input is faster in a session of its own. */
    private static final int MAX_INPUT_BYTES = 32 * 1024;

    private static final String READY = "quorate-shell-ready";

    /** printf must be part of the shell: otherwise an input, which may be a secret, would be among the arguments of a process. */
    private static final ShellScript START = new ShellScript(
            "start a shell",
            "[ \"$(command -v printf)\" = printf ] && setsid cat </dev/null || exit; echo %1$s; echo %1$s >&2; exec sh -s"
                    .formatted(READY));

    private static final ShellScript SERVE = ShellScript.file("serve-command", "run commands");

    private final HostProcess process;
    private final Elevation elevation;
    private final MarkedStream output;
    private final MarkedStream errors;
    private final Deque<String> marks = new ArrayDeque<>();
    private final StringBuilder unsent = new StringBuilder(SERVE.text());
    private long answeredAt;

    private CommandShell(HostProcess process, Elevation elevation) {
        this.process = process;
        this.elevation = elevation;
        this.output = new MarkedStream(process.output());
        this.errors = new MarkedStream(process.errors());
    }

    static CommandShell start(Transport transport, Elevation elevation, Runnable makeRoom)
            throws IOException, InterruptedException {
        return new CommandShell(HostSession.open(transport, elevation, START.reads(), makeRoom), elevation);
    }

    static boolean accepts(ShellCommand command) {
        return command.input().length <= MAX_INPUT_BYTES;
    }

    void awaitReady(Duration timeout) throws IOException, InterruptedException, TimeoutException {
        new ProcessStreams(new CollectedOutput())
                .transfer(new Reply(READY + "\n", () -> 0), InputStream.nullInputStream(), timeout);
        answeredAt = System.nanoTime();
    }

    int run(ShellCommand command, ProcessStreams streams) throws IOException, InterruptedException, TimeoutException {
        queue(List.of(command));
        return next(command.limit(), streams);
    }

    /** Makes one request of {@code commands}. The caller must call {@link #next} once for each. */
    void queue(List<ShellCommand> commands) {
        unsent.append("{ ");
        for (ShellCommand command : commands) {
            marks.add(MarkedStream.randomMark());
            unsent.append("serve %s '%s' %s; "
                    .formatted(marks.getLast(), PrintfFormat.of(command.input()), HostSession.entering(command)));
        }
        unsent.append("}\n");
    }

    /** Sends the request if that is still to do, and returns the exit status of its next command. */
    int next(Duration limit, ProcessStreams streams) throws IOException, InterruptedException, TimeoutException {
        var request = new ByteArrayInputStream(unsent.toString().getBytes(StandardCharsets.UTF_8));
        unsent.setLength(0);
        int status = streams.transfer(new Reply(marks.removeFirst(), errors::status), request, limit);
        answeredAt = System.nanoTime();
        return status;
    }

    Elevation elevation() {
        return elevation;
    }

    Duration silence() {
        return Duration.ofNanos(System.nanoTime() - answeredAt);
    }

    @Override
    public void close() {
        process.close();
    }

    /** Reads the exit status of a reply. */
    @FunctionalInterface
    private interface Status {
        int read() throws IOException;
    }

    /** The shell's streams for one request. */
    private final class Reply implements HostProcess {

        private final String mark;
        private final Status status;

        Reply(String mark, Status status) {
            this.mark = mark;
            this.status = status;
        }

        @Override
        public OutputStream input() {
            return new FilterOutputStream(process.input()) {
                @Override
                public void write(byte[] bytes, int offset, int length) throws IOException {
                    out.write(bytes, offset, length);
                }

                @Override
                public void close() {}
            };
        }

        @Override
        public InputStream output() {
            return output.until(mark);
        }

        @Override
        public InputStream errors() {
            return errors.until(mark);
        }

        @Override
        public int status(Duration timeout) throws IOException {
            return status.read();
        }

        @Override
        public void close() {}
    }
}
