package dev.quorate.console.script;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.regex.Pattern;

/**
 * Reads the bytes of a script from a regular file or an open pipe, up to 32 MiB. Other files are refused, because they may
 * block or never end.
 */
final class ScriptBytes {

    private static final int MAX_BYTES = 32 << 20;

    /** How a shell names a pipe that it has opened for us: {@code run <(…)}. */
    private static final Pattern OPEN_FILE = Pattern.compile("/dev/fd/\\d+|/dev/stdin|/proc/self/fd/\\d+");

    private static final int TYPE_OF_FILE = 0170000;
    private static final int PIPE = 0010000;

    private ScriptBytes() {}

    static byte[] of(Path file) {
        try {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            if (attributes.isDirectory()) {
                throw OperatorException.of(ExitCode.IO, file + " is a directory, not a script");
            }
            if (!attributes.isRegularFile()) {
                requireOpenPipe(file);
            }
            if (attributes.size() > MAX_BYTES) {
                throw tooLarge(file.toString());
            }
            try (InputStream in = Files.newInputStream(file)) {
                return of(file.toString(), in);
            }
        } catch (NoSuchFileException e) {
            throw OperatorException.of(ExitCode.IO, "script " + file + " does not exist");
        } catch (AccessDeniedException e) {
            throw OperatorException.of(ExitCode.IO, "cannot read script " + file + ": permission denied");
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "cannot read script " + file + ": " + e.getMessage());
        }
    }

    private static void requireOpenPipe(Path file) throws IOException {
        boolean pipe = ((int) Files.getAttribute(file, "unix:mode") & TYPE_OF_FILE) == PIPE;
        if (!pipe) {
            throw OperatorException.of(ExitCode.IO, file + " is not a regular file");
        }
        if (!OPEN_FILE.matcher(file.toString()).matches()) {
            throw OperatorException.of(
                    ExitCode.IO,
                    file + " is a pipe, not a script",
                    "to run the commands from the pipe, use: quorate < " + file);
        }
    }

    /** Reads all of {@code in}. Errors refer to it as {@code name}. */
    static byte[] of(String name, InputStream in) throws IOException {
        byte[] bytes = in.readNBytes(MAX_BYTES + 1);
        if (bytes.length > MAX_BYTES) {
            throw tooLarge(name);
        }
        return bytes;
    }

    private static OperatorException tooLarge(String name) {
        return OperatorException.of(
                ExitCode.IO,
                "script " + name + " is larger than the limit of " + (MAX_BYTES >> 20) + " MiB",
                "split the script");
    }
}
