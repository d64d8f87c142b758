package dev.quorate.model.spec.file;

import dev.quorate.base.environment.SmallFile;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.AtomicFile;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.base.files.TextFile;
import dev.quorate.model.spec.ClusterSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.OptionalInt;

/** The file that describes the desired state of a cluster. */
public final class ClusterFile {

    /** Its name in the directory of its cluster. */
    public static final String NAME = "cluster.yaml";

    private static final long MAX_BYTES = 4L << 20;

    private ClusterFile() {}

    /**
     * Reads {@code file} and reports all its faults in the result.
     *
     * @throws OperatorException if the file does not exist or cannot be read at all
     */
    public static ClusterDocument read(Path file) {
        try {
            if (Files.size(file) > MAX_BYTES) {
                throw OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        file + " is larger than " + (MAX_BYTES >> 20) + " MiB, the maximum for a cluster file",
                        "specify another file with --file");
            }
            byte[] bytes = SmallFile.read(file);
            if (TextFile.lineWithNul(bytes).equals(OptionalInt.of(1))) {
                throw OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        file + " contains NUL bytes, so it is not UTF-8 text",
                        "save it as UTF-8");
            }
            return parse(file, FileText.of(bytes));
        } catch (NoSuchFileException e) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the cluster file " + file + " does not exist",
                    "create a cluster file with: cluster init");
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "cannot read " + file + ": " + e.getMessage());
        }
    }

    /** Invisible characters are removed only from a file with faults: in a valid one they may be part of a value. */
    private static ClusterDocument parse(Path file, String text) {
        ClusterDocument document = ClusterDocument.parse(file, text);
        String visible = document.faults().isEmpty() ? text : TextFile.withoutInvisible(text);
        return visible.equals(text) ? document : ClusterDocument.parse(file, visible);
    }

    /**
     * The settings in {@code file}.
     *
     * @throws OperatorException with all its faults, if it has any
     */
    public static ClusterSpec load(Path file) {
        return read(file).spec();
    }

    /**
     * Writes {@code text} to {@code file} atomically. Only the owner can read the file.
     *
     * @param replace whether an existing file may be replaced; a copy of it is kept with the suffix {@code .before}
     */
    public static void write(Path file, String text, boolean replace) {
        if (!replace && Files.exists(file)) {
            throw exists(file);
        }
        try {
            PrivateFiles.createDirectory(file.toAbsolutePath().resolveSibling(""));
            AtomicFile.write(file, text.getBytes(StandardCharsets.UTF_8), _ -> keep(file));
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "cannot write " + file + ": " + e.getMessage());
        }
    }

    private static OperatorException exists(Path file) {
        return OperatorException.of(
                ExitCode.INVALID_INPUT,
                file + " already exists",
                "move the existing file, or add --force to replace it");
    }

    /** Keeps a copy of the file that is replaced as {@code NAME.before}. */
    private static void keep(Path file) throws IOException {
        if (Files.isRegularFile(file)) {
            Path before = file.resolveSibling(file.getFileName() + ".before");
            Files.copy(file, before, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
        }
    }
}
