package dev.quorate.base.environment;

import dev.quorate.base.concurrent.Daemons;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Opens a file that an operator names. It may be a named pipe, and opening one blocks until another process writes to it. */
public final class NamedFile {

    private static final int TIMEOUT_SECONDS = 3;

    private static final int MAX_LINKS = 40;

    /** The directory in {@code /proc} of the process that named the file, if that is another one. */
    private static final ScopedValue<Path> CALLER = ScopedValue.newInstance();

    private NamedFile() {}

    /** Runs {@code work}, whose files are named by the process with the directory {@code process} in {@code /proc}. */
    public static <T> T namedBy(Path process, Supplier<T> work) {
        return ScopedValue.where(CALLER, process).call(work::get);
    }

    /** Whether {@code file} is another one in each process, as {@code /dev/stdin} and {@code /dev/fd/63} are. */
    public static boolean belongsToProcess(Path file) throws IOException {
        Path step = file;
        for (int links = 0; links < MAX_LINKS; links++) {
            Path directory = step.resolveSibling(".").toRealPath();
            if (directory.startsWith("/proc") || step.startsWith("/proc/self")) {
                return true;
            }
            if (!Files.isSymbolicLink(step)) {
                return false;
            }
            step = directory.resolve(Files.readSymbolicLink(step));
        }
        return false;
    }

    /** A path by which any thread finds {@code file}, even if the caller has another working directory than this process. */
    private static Path located(Path file) {
        return CALLER.isBound() ? CALLER.get().resolve("cwd").resolve(file) : file;
    }

    /** Whether {@code name}, which can be any text, is the name of a regular file. */
    public static boolean isRegular(String name) {
        try {
            return Files.isRegularFile(located(Path.of(name)));
        } catch (InvalidPathException _) {
            return false;
        }
    }

    /** @throws IOException also if {@code file} is a pipe that nobody writes to */
    public static InputStream open(Path file) throws IOException {
        if (!CALLER.isBound()) {
            return openHere(file);
        }
        Path callers = located(file);
        if (belongsToProcess(callers)) {
            throw new IOException(
                    "the background process cannot read this file; run the command with QUORATE_PERSIST=0");
        }
        return openHere(callers);
    }

    private static InputStream openHere(Path file) throws IOException {
        if (!Files.readAttributes(file, BasicFileAttributes.class).isOther()) {
            return Files.newInputStream(file);
        }
        var opening = new FutureTask<>(() -> Files.newInputStream(file));
        Daemons.start("open " + file.getFileName(), opening);
        try {
            return opening.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new IOException("the file is a pipe that no process writes to", e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while opening the file");
        }
    }
}
