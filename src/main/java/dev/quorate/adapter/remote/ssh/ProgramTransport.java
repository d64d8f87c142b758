package dev.quorate.adapter.remote.ssh;

import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.concurrent.Daemons;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * Reaches a host's shell through a program on this machine, such as {@code kubectl exec}.
 *
 * <p>The program's exit status and messages cannot be told from those of a command. So the shell reports that it is ready,
 * waits for a mark, runs the line, and prints the mark with the exit status. The shell also outlives the command, which
 * matters because containerd drops input that is still on its way when the process exits.
 */
record ProgramTransport(String host, Function<String, ProcessBuilder> program) implements Transport {

    private static final String READY = "quorate-program-ready";
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    private static final int MAX_GREETING_BYTES = 64 * 1024;

    /** The subshell keeps the shell's own message about a signal out of the command's errors. */
    private static final String WRAPPER =
            "command -v setsid >/dev/null || { echo 'setsid is not installed' >&2; exit 1; }; echo " + READY
                    + " >&2; read -r quorate_mark || exit; exec 3>&2 2>/dev/null; (exec setsid sh -c %s 2>&3 3>&-);"
                    + " printf '%%s%%03d' \"$quorate_mark\" $? >&3";

    @Override
    public String description() {
        return "the connection to " + host;
    }

    @Override
    public boolean alive() {
        return true;
    }

    @Override
    public HostProcess start(String line, Runnable makeRoom) throws IOException, InterruptedException {
        Process process;
        try {
            process = program.apply(WRAPPER.formatted(ShellCommand.quote(line))).start();
        } catch (IOException e) {
            throw new NotBegunException(e);
        }
        var started =
                new ProgramProcess(process, new MarkedStream(process.getErrorStream()), MarkedStream.randomMark());
        try {
            started.begin();
            return started;
        } catch (IOException | InterruptedException e) {
            started.close();
            throw e;
        }
    }

    @Override
    public void close() {}

    private record ProgramProcess(Process process, MarkedStream marked, String mark) implements HostProcess {

        void begin() throws IOException, InterruptedException {
            var ready = new FutureTask<>(this::awaitReady);
            Daemons.start("program start", ready);
            try {
                ready.get(START_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            } catch (ExecutionException e) {
                throw new NotBegunException(ProcessStreams.broken(e));
            } catch (TimeoutException e) {
                throw new NotBegunException(
                        new IOException("no shell started within %d s".formatted(START_TIMEOUT.toSeconds()), e));
            }
            input().write((mark + "\n").getBytes(StandardCharsets.US_ASCII));
            input().flush();
        }

        /** @throws IOException with the program's own message, if it exits first */
        private boolean awaitReady() throws IOException {
            var greeting = new ByteArrayOutputStream();
            InputStream before = marked.until(READY + "\n");
            try {
                for (int next = before.read(); next >= 0; next = before.read()) {
                    if (greeting.size() < MAX_GREETING_BYTES) {
                        greeting.write(next);
                    }
                }
                return true;
            } catch (IOException e) {
                String message = greeting.toString(StandardCharsets.UTF_8).strip();
                throw new IOException(message.isEmpty() ? "no shell started" : message, e);
            }
        }

        @Override
        public OutputStream input() {
            return process.getOutputStream();
        }

        @Override
        public InputStream output() {
            return process.getInputStream();
        }

        @Override
        public InputStream errors() {
            return marked.until(mark);
        }

        /** A program that fails after the mark may still have lost the end of the output. */
        @Override
        public int status(Duration timeout) throws IOException, InterruptedException, TimeoutException {
            int status = marked.status();
            if (!process.waitFor(timeout)) {
                throw new TimeoutException();
            }
            if (process.exitValue() != 0) {
                throw new IOException("its program exited with status " + process.exitValue());
            }
            return status;
        }

        /** In the background, because closing the input waits for a write that is blocked. */
        @Override
        public void close() {
            process.toHandle().destroy();
            Daemons.start("program close", process::destroy);
        }
    }
}
