package dev.quorate.releases;

import dev.quorate.base.files.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A released version, with a home that its build wrote.
 * The sandbox in the home has no certificates, which would expire, and no programs or data.
 */
enum Release {
    FIRST("4a8441b"),
    SECOND("9402d64e"),
    SIXTH("0920c737"),
    SEVENTH("ccd8eb5b"),
    EIGHTH("8ad4b232"),
    NINTH("7ff327285");

    /** Where the home was when it was written. */
    static final String HOME = "/srv/quorate";

    /** Ends the name of a file that stands for a symbolic link, and contains its target. Maven cannot be relied on to copy links. */
    private static final String LINK = ".link";

    private final Path directory;

    Release(String commit) {
        directory = Path.of("src/test/resources/dev/quorate/releases", commit);
    }

    List<String> lines(String file) throws IOException {
        return Files.readAllLines(directory.resolve(file));
    }

    /** Copies the home, with its new place in all paths. The audit log stays as it is: its entries are hashed. */
    void copyHome(Path home, UnaryOperator<String> edit) throws IOException {
        Path stored = directory.resolve("home");
        try (Stream<Path> files = Files.walk(stored)) {
            for (Path file : files.toList()) {
                copy(
                        file,
                        home.resolve(stored.relativize(file)),
                        text -> edit.apply(text.replace(HOME, home.toString())));
            }
        }
    }

    private static void copy(Path from, Path to, UnaryOperator<String> edit) throws IOException {
        String name = from.getFileName().toString();
        if (name.endsWith(LINK)) {
            Files.createSymbolicLink(
                    to.resolveSibling(name.replace(LINK, "")),
                    Path.of(Files.readString(from).strip()));
            return;
        }
        if (Files.isDirectory(from)) {
            Files.setPosixFilePermissions(Files.createDirectories(to), PosixFilePermissions.fromString("rwx------"));
            return;
        }
        if (name.matches("audit.*|.*\\.(db|crt|key)")) {
            Files.copy(from, to);
        } else {
            String stored = Files.readString(from);
            String edited = edit.apply(stored);
            Files.writeString(to, name.equals("shared") && !edited.equals(stored) ? withNewChecksum(edited) : edited);
        }
        Files.setPosixFilePermissions(to, PosixFilePermissions.fromString(mode(name)));
    }

    private static String withNewChecksum(String record) {
        String body = record.substring(0, record.lastIndexOf("sha256 "));
        return body + "sha256 " + Sha256.of(body.getBytes(StandardCharsets.UTF_8)) + "\n";
    }

    /** Git does not keep them. */
    private static String mode(String name) {
        if (name.equals("start")) {
            return "rwxr-xr-x";
        }
        return name.matches("etcd\\..*|.*\\.crt") ? "rw-r--r--" : "rw-------";
    }
}
