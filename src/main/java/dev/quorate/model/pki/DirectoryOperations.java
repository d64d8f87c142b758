package dev.quorate.model.pki;

import dev.quorate.base.files.PrivateFiles;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * File operations for a PKI: private files are never readable by others, links are replaced atomically, and replaced files are
 * kept.
 */
final class DirectoryOperations {

    static final Set<PosixFilePermission> PRIVATE = PrivateFiles.PERMISSIONS;
    static final Set<PosixFilePermission> PUBLIC = PosixFilePermissions.fromString("rw-r--r--");

    private DirectoryOperations() {}

    /** Writes a new file without flushing it to disk. The caller flushes several files together. */
    static void draft(Path file, byte[] content, Set<PosixFilePermission> permissions) throws IOException {
        PrivateFiles.write(file, content);
        if (!permissions.equals(PRIVATE)) {
            Files.setPosixFilePermissions(file, permissions);
        }
    }

    /** Replaces {@code link} atomically by a symbolic link to {@code target}. */
    static void relink(Path link, Path target) throws IOException {
        Path next = link.resolveSibling("." + link.getFileName() + ".new");
        Files.deleteIfExists(next);
        Files.createSymbolicLink(next, target);
        Files.move(next, link, StandardCopyOption.ATOMIC_MOVE);
    }

    /**
     * Creates a hard link to {@code file} in {@code directory}, called {@code name} with the time appended, so that its
     * content is kept when {@code file} is replaced. An interrupted run may already have created the link.
     */
    static void park(Path file, Path directory, String name, String stamp) throws IOException {
        String wanted = name + "." + stamp;
        for (int count = 1; count < Integer.MAX_VALUE; count++) {
            Path parked = directory.resolve(count == 1 ? wanted : wanted + "-" + count);
            if (!Files.exists(parked, LinkOption.NOFOLLOW_LINKS)) {
                Files.createLink(parked, file);
                return;
            }
            if (Files.isSameFile(parked, file)) {
                return;
            }
        }
    }

    /** The entries of {@code directory}, sorted by name. */
    static List<Path> list(Path directory) throws IOException {
        List<Path> found = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            entries.forEach(found::add);
        }
        found.sort(null);
        return found;
    }

    /** Like {@link #list}, without entries that begin with a dot. */
    static List<Path> listVisible(Path directory) throws IOException {
        return list(directory).stream().filter(file -> !isHidden(file)).toList();
    }

    /** Whether {@code path} is a directory and not a link to one. */
    static boolean isDirectory(Path path) {
        return Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS);
    }

    static boolean isHidden(Path file) {
        return file.getFileName().toString().startsWith(".");
    }

    /**
     * Deletes a directory and the files in it. A link among the files is deleted, but not its target. A link in place of the
     * directory is refused.
     */
    static void deleteDirectory(Path directory) throws IOException {
        if (!isDirectory(directory)) {
            throw new NotDirectoryException(directory.toString());
        }
        for (Path file : list(directory)) {
            Files.delete(file);
        }
        Files.delete(directory);
    }
}
