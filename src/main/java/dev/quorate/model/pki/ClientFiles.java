package dev.quorate.model.pki;

import java.nio.file.Path;

/** The three files that most clients need for TLS. */
public record ClientFiles(Path authority, Path certificate, Path key) {

    /** Where {@code pki export --format files} writes the certificate called {@code name}. */
    public static ClientFiles in(Path directory, String name) {
        return new ClientFiles(
                directory.resolve("ca.crt"), directory.resolve(name + ".crt"), directory.resolve(name + ".key"));
    }
}
