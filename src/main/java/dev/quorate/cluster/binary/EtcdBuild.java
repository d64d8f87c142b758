package dev.quorate.cluster.binary;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Who built the programs in a directory of the cache. */
public enum EtcdBuild {
    OFFICIAL("the official build"),
    PACKAGE("Debian's build"),
    MODULES("a build from Go modules"),
    /** This and the next were copied there by the operator, or by a release of Quorate that did not record the origin. */
    DYNAMIC("a dynamically linked build (probably Debian's)"),
    UNKNOWN("a build of unknown origin");

    /** The subdirectory for an official build that arrives after another one, which a cluster file or a running command may use. */
    public static final String OFFICIAL_DIRECTORY = "official";

    /** The start of a program, which has its format and the path of its dynamic loader. */
    private static final int HEADER = 4096;

    private static final Pattern LOADER = Pattern.compile("/lib(64)?/ld");

    private final String description;

    EtcdBuild(String description) {
        this.description = description;
    }

    public String description() {
        return description;
    }

    public static EtcdBuild in(Path directory) {
        return switch (header(directory.resolve(".origin")).strip()) {
            case "release" -> OFFICIAL;
            case "package" -> PACKAGE;
            case "modules" -> MODULES;
            default -> directory.endsWith(OFFICIAL_DIRECTORY) ? OFFICIAL : unrecorded(directory);
        };
    }

    private static EtcdBuild unrecorded(Path directory) {
        return LOADER.matcher(header(directory.resolve("etcd"))).find() ? DYNAMIC : UNKNOWN;
    }

    static boolean isForLinux(Path directory) {
        return header(directory.resolve("etcd")).startsWith("\177ELF");
    }

    /** Empty if the file cannot be read. */
    private static String header(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(HEADER), StandardCharsets.ISO_8859_1);
        } catch (IOException _) {
            return "";
        }
    }
}
