package dev.quorate.testing;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * The programs that tests need beyond a minimal Debian. {@code scripts/dev/fetch-tools} unpacks those that are not installed, and
 * {@code scripts/test} puts them on the path.
 */
public final class Tools {

    /** Where servers such as sshd are installed. It is not on an ordinary user's path. */
    private static final String SERVERS = "/usr/sbin";

    private Tools() {}

    /** Skips the test if the program is missing. */
    public static Path require(String name) {
        return find(name).orElseGet(() -> Assumptions.abort(name + " is not installed"));
    }

    public static Optional<Path> find(String name) {
        return Stream.of((System.getenv("PATH") + ":" + SERVERS).split(":"))
                .map(directory -> Path.of(directory, name).toAbsolutePath())
                .filter(program -> Files.isRegularFile(program) && Files.isExecutable(program))
                .findFirst();
    }
}
