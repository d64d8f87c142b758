package dev.quorate.base.environment;

import dev.quorate.base.concurrent.Daemons;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Opens a file that an operator names. It may be a named pipe, and opening one blocks until another process writes to it. */
public final class NamedFile {

    private static final int PATIENCE_SECONDS = 3;

    private NamedFile() {}

    /** @throws IOException also if {@code file} is a pipe that nobody writes to */
    public static InputStream open(Path file) throws IOException {
        if (!Files.readAttributes(file, BasicFileAttributes.class).isOther()) {
            return Files.newInputStream(file);
        }
        var opening = new FutureTask<>(() -> Files.newInputStream(file));
        Daemons.start("open " + file.getFileName(), opening);
        try {
            return opening.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new IOException("it is a pipe, and nothing writes to it", e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while it was opened");
        }
    }
}
