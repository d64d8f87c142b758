package dev.quorate.kernel.command;

import dev.quorate.base.environment.SmallFile;
import dev.quorate.base.environment.UserHome;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A file that is typed in place of a value: {@code @./config.json}. etcdctl stores every word as it is, so only an explicit path
 * counts, and only if the operator typed it without quotes: data can never make a line read a file.
 */
public final class ValueFile {
    private static final Pattern PATH = Pattern.compile("@(\\.{0,2}|~)/");

    private ValueFile() {}

    /** Whether {@code word} would name a file if it had no quotes. */
    public static boolean isPath(String word) {
        return PATH.matcher(word).lookingAt();
    }

    /** The file that {@code word}, the last argument of {@code values}, names. */
    public static Optional<Path> named(String word, Values values) {
        if (!isPath(word) || !values.endsWithBareWord()) {
            return Optional.empty();
        }
        return Optional.of(
                word.startsWith("@~/")
                        ? UserHome.ofThisProcess().resolve(word.substring(3))
                        : Path.of(word.substring(1)));
    }

    /** @throws OperatorException if it cannot be read, or is larger than 16 MiB */
    public static byte[] read(Path file) {
        try {
            return SmallFile.read(file);
        } catch (IOException e) {
            String reason = switch (e) {
                case NoSuchFileException _ -> "no such file";
                case AccessDeniedException _ -> "permission denied";
                default -> String.valueOf(e.getMessage());
            };
            throw OperatorException.of(
                    ExitCode.IO,
                    "cannot read the value from " + file + ": " + reason,
                    "check the path; to store a value that starts with @, put it in quotes");
        }
    }
}
