package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.concurrent.Daemons;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A program on this machine that helps to connect: {@code ssh -G}, {@code ssh-keygen} or a command of the configuration. */
final class HelperProgram {

    /** A command of the configuration may wait for a login in a browser. */
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** How long to wait for the output of a program that has ended: a child of it may keep the pipe open. */
    private static final Duration LAST_OUTPUT = Duration.ofSeconds(2);

    private static final int MAX_OUTPUT = 16 << 20;
    private static final int MAX_ERRORS = 8 << 10;
    private static final int MAX_REASON_LENGTH = 300;

    private final Process process;
    private final Capture errors;

    HelperProgram(Process process) {
        this.process = process;
        errors = new Capture(process.getErrorStream(), MAX_ERRORS);
    }

    /** @param errors the end of its standard error, in one line */
    record Ended(int status, String output, String errors) {

        String reason() {
            return errors.isEmpty() ? "exit status " + status : errors;
        }
    }

    static Optional<Path> find(String name, Map<String, String> environment) {
        return Stream.of(environment.getOrDefault("PATH", "/usr/bin:/bin").split(":"))
                .filter(directory -> directory.startsWith("/"))
                .map(directory -> Path.of(directory, name))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }

    static HelperProgram start(List<String> command, Map<String, String> environment) throws IOException {
        return new HelperProgram(builder(command, environment).start());
    }

    /** Starts a program that Ctrl-C does not reach: a connection is still needed then, to end a command on the host. */
    static Process detached(List<String> command, Map<String, String> environment) throws IOException {
        List<String> words = new ArrayList<>(find("setsid", environment)
                .map(setsid -> List.of(setsid.toString()))
                .orElse(List.of("/bin/sh", "-c", "trap '' INT; exec \"$@\"", "sh")));
        words.addAll(command);
        return builder(words, environment).start();
    }

    private static ProcessBuilder builder(List<String> command, Map<String, String> environment) {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().keySet().retainAll(environment.keySet());
        environment.forEach((name, value) -> {
            if (!value.equals(builder.environment().get(name))) { // what is inherited keeps its bytes in any locale
                builder.environment().put(name, value);
            }
        });
        return builder;
    }

    /** @throws IOException if the program cannot be started or does not end in time */
    static Ended run(List<String> command, Map<String, String> environment) throws IOException, InterruptedException {
        HelperProgram program = start(command, environment);
        try {
            program.process.getOutputStream().close();
            Capture output = new Capture(program.process.getInputStream(), MAX_OUTPUT);
            if (!program.process.waitFor(TIMEOUT)) {
                throw new IOException("it did not finish within %d s".formatted(TIMEOUT.toSeconds()));
            }
            return new Ended(program.process.exitValue(), output.text(), program.errors());
        } finally {
            program.stop();
        }
    }

    Process process() {
        return process;
    }

    /** The end of what the program wrote to its standard error, in one line. For a program that has ended. */
    String errors() throws InterruptedException {
        return lastWords(errors.text());
    }

    static String lastWords(String text) {
        String line = text.strip().replaceAll("\\s*\\R\\s*", "; ").replaceAll("\\p{Cntrl}", " ");
        return line.length() <= MAX_REASON_LENGTH ? line : "..." + line.substring(line.length() - MAX_REASON_LENGTH);
    }

    /** Ends the program and its children. Its output stays readable. */
    void stop() {
        if (process.isAlive()) {
            List<ProcessHandle> children = process.descendants().toList();
            process.toHandle().destroy();
            children.forEach(ProcessHandle::destroy);
        }
    }

    /** Reads a stream to its end, and keeps the beginning. */
    private static final class Capture {

        private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
        private final Thread reader;

        Capture(InputStream stream, int max) {
            reader = Daemons.start("ssh helper output", () -> read(stream, max));
        }

        private void read(InputStream stream, int max) {
            byte[] block = new byte[4096];
            try (stream) {
                for (int count = stream.read(block); count >= 0; count = stream.read(block)) {
                    kept.write(block, 0, Math.min(count, max - kept.size()));
                }
            } catch (IOException _) {
                return;
            }
        }

        String text() throws InterruptedException {
            reader.join(LAST_OUTPUT);
            return kept.toString(StandardCharsets.UTF_8);
        }
    }
}
