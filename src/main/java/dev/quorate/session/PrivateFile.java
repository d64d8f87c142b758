package dev.quorate.session;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.AtomicFile;
import java.io.IOException;
import java.nio.file.Path;

/** Writes files that only their owner may read. A file is written completely or not at all. */
final class PrivateFile {

    private PrivateFile() {}

    /** Replaces {@code file}. Missing directories are created, accessible only to their owner. */
    static void write(Path file, String text) {
        try {
            AtomicFile.write(file, text);
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "cannot write " + file + ": " + e.getMessage());
        }
    }
}
