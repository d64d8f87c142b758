package dev.quorate.base.files;

import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Replaces a file atomically: readers see either the old content or the new, even after a crash. */
public final class AtomicFile {

    private static final Pattern WRITER = Pattern.compile("(\\d{1,18})-\\d+\\.new");
    private static final long PROCESS = ProcessHandle.current().pid();

    private AtomicFile() {}

    /** Creates or prepares the new file before it replaces the old one. */
    @FunctionalInterface
    public interface Preparation {
        void prepare(Path draft) throws IOException;
    }

    /** Writes a file that only its owner can read. Creates its directory if needed. */
    public static void write(Path file, String text) throws IOException {
        PrivateFiles.createDirectory(PrivateFiles.directory(file));
        byte[] content = text.getBytes(StandardCharsets.UTF_8);
        try {
            write(file, content, _ -> {});
        } catch (ClosedByInterruptException _) {
            // The file is small, and callers would report Ctrl-C as a fault of the disk. Their next wait notices it.
            Thread.interrupted();
            try {
                write(file, content, _ -> {});
            } finally {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** @param preparation gives the new file its owner and permissions; until then it is private */
    public static void write(Path file, byte[] content, Preparation preparation) throws IOException {
        replace(file, draft -> {
            PrivateFiles.write(draft, content);
            preparation.prepare(draft);
        });
    }

    /** @param preparation creates the new file */
    public static void replace(Path file, Preparation preparation) throws IOException {
        Path directory = PrivateFiles.directory(file);
        String prefix = "." + file.getFileName() + ".";
        removeLeftovers(directory, prefix);
        Path draft = directory.resolve(
                prefix + PROCESS + "-" + Thread.currentThread().threadId() + ".new");
        // A killed process can have had the id of this one, as ids are reused in containers.
        Files.deleteIfExists(draft);
        try {
            preparation.prepare(draft);
            Disk.flush(draft);
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
            Disk.flush(directory);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /** Removes temporary files of processes that were killed while they wrote the same file. */
    private static void removeLeftovers(Path directory, String prefix) throws IOException {
        try (DirectoryStream<Path> drafts = Files.newDirectoryStream(directory, each -> isLeftover(each, prefix))) {
            for (Path each : drafts) {
                Files.deleteIfExists(each);
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
    }

    private static boolean isLeftover(Path file, String prefix) {
        String name = file.getFileName().toString();
        Matcher writer = WRITER.matcher(name.startsWith(prefix) ? name.substring(prefix.length()) : "");
        return writer.matches()
                && ProcessHandle.of(Long.parseLong(writer.group(1))).isEmpty();
    }
}
