package dev.quorate.model.spec.file;

import dev.quorate.base.files.AtomicFile;
import dev.quorate.base.files.PrivateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Writes a file atomically and keeps a copy of the one it replaces as {@code NAME.before}. */
final class WholeFile {

    private WholeFile() {}

    static void write(Path file, String text) throws IOException {
        PrivateFiles.createFolder(file.toAbsolutePath().resolveSibling(""));
        AtomicFile.write(file, text.getBytes(StandardCharsets.UTF_8), _ -> keep(file));
    }

    private static void keep(Path file) throws IOException {
        if (Files.isRegularFile(file)) {
            Files.copy(file, before(file), StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    private static Path before(Path file) {
        return file.resolveSibling(file.getFileName() + ".before");
    }
}
