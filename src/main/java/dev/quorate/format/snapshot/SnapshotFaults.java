package dev.quorate.format.snapshot;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.UnreadableBlockException;
import dev.quorate.kernel.output.Quoting;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileLockInterruptionException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Turns errors of snapshot files into messages for the operator. */
public final class SnapshotFaults {

    private SnapshotFaults() {}

    /** Reads from a file. */
    @FunctionalInterface
    public interface Reading<T> {
        T read() throws IOException, DamagedException;
    }

    /**
     * Returns the result of {@code reading}. If it fails, the {@code OperatorException} says what is wrong with
     * {@code file}.
     */
    public static <T> T reading(Path file, Reading<T> reading) {
        try {
            return reading.read();
        } catch (DamagedException e) {
            throw damaged(file, e);
        } catch (UnreadableBlockException e) {
            throw damaged(file, e.asDamage());
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    public static OperatorException damaged(Path file, DamagedException thrown) {
        String salvage = "snapshot copy %s rescued.db --salvage".formatted(Quoting.of(file.toString()));
        String hint = isOfMember(file)
                ? "keep etcd stopped; to get the keys that this file and its write-ahead log still have, run: "
                        + salvage
                : "use another snapshot, and check it with snapshot verify; if there is none, get the keys that are left: "
                        + salvage;
        return new OperatorException(new Failure(file + " " + thrown.what(), hint, ExitCode.ERROR), thrown);
    }

    /** For a snapshot with the right checksum that {@code contradiction} describes. */
    public static OperatorException contradictory(String file, String contradiction) {
        return OperatorException.of(
                ExitCode.ERROR,
                file + " was saved from a damaged database: it " + contradiction,
                "it can still be restored, but prefer a snapshot of another member; to repair it, run: snapshot copy %s rescued.db --salvage"
                        .formatted(Quoting.of(file)));
    }

    private static boolean isOfMember(Path file) {
        return file.toAbsolutePath().normalize().endsWith(Path.of("snap", "db"));
    }

    static OperatorException foreign(Path file, ForeignFile found) {
        return OperatorException.of(ExitCode.ERROR, file + " " + found.what(), found.hint(file));
    }

    static OperatorException withoutDigest(Path file) {
        if (isOfMember(file)) {
            return OperatorException.of(
                    ExitCode.ERROR,
                    file + " has no SHA-256 checksum at its end; it is the database of a member, not a snapshot",
                    fromData(file) + "; to restore the file alone, run snapshot restore " + file
                            + " --skip-hash-check");
        }
        return OperatorException.of(
                ExitCode.ERROR,
                file + " has no SHA-256 checksum at its end; it was probably copied from a data directory",
                "to restore it anyway, run snapshot restore " + file
                        + " --skip-hash-check; if the member was running during the copy, take a new snapshot with"
                        + " snapshot save instead");
    }

    static String fromData(Path path) {
        return "if the member runs, use snapshot save; otherwise make a snapshot of its database and write-ahead log, with --salvage if they are damaged: snapshot copy %s rescued.db"
                .formatted(Quoting.of(path.toString()));
    }

    /** @throws OperatorException if {@code path} does not exist or is a directory */
    static void requireFile(Path path) {
        if (Files.isDirectory(path)) {
            throw directory(path);
        }
        if (!Files.exists(path)) {
            requireLocal(path, "download it first with snapshot copy");
            throw OperatorException.of(
                    ExitCode.ERROR,
                    missingDirectory(path).orElse("file " + path + " does not exist"),
                    "specify a file that was created with snapshot save");
        }
    }

    /** @throws OperatorException if the parent directory of {@code file} does not exist */
    public static void requireDirectory(Path file) {
        missingDirectory(file).ifPresent(what -> {
            requireLocal(file, "save the snapshot on this machine, then upload it with snapshot copy");
            throw OperatorException.of(
                    ExitCode.IO, what, "choose another path, or create the directory: mkdir -p " + file.getParent());
        });
    }

    /** Refuses a missing file that was meant to be on a host or in S3. */
    private static void requireLocal(Path missing, String hint) {
        if (missing.toString().matches("rclone:.*|[^/:]+:(/.*)?")) {
            throw OperatorException.of(ExitCode.ERROR, missing + " is not a file on this machine", hint);
        }
    }

    private static Optional<String> missingDirectory(Path file) {
        Path directory = file.getParent();
        if (directory == null || Files.isDirectory(directory)) {
            return Optional.empty();
        }
        return Optional.of(
                Files.exists(directory)
                        ? directory + " is a file, not a directory"
                        : "directory " + directory + " does not exist");
    }

    private static OperatorException directory(Path path) {
        for (Path database : List.of(Path.of("member", "snap", "db"), Path.of("snap", "db"), Path.of("db"))) {
            if (Files.isRegularFile(path.resolve(database))) {
                return OperatorException.of(
                        ExitCode.ERROR, path + " is the data directory of a member, not a snapshot", fromData(path));
            }
        }
        return OperatorException.of(
                ExitCode.ERROR,
                path + " is a directory",
                "specify a file in this directory that was created with snapshot save");
    }

    public static OperatorException unreadable(Path file, IOException thrown) {
        return ioFailure("cannot read " + file, thrown, "specify a file that was created with snapshot save");
    }

    public static OperatorException unwritable(Path file, IOException thrown) {
        return ioFailure(
                "cannot write " + file,
                thrown,
                "choose another path, or free some disk space; nothing was saved, and no existing file was"
                        + " changed");
    }

    private static OperatorException ioFailure(String what, IOException thrown, String hint) {
        if (thrown instanceof ClosedByInterruptException || thrown instanceof FileLockInterruptionException) {
            throw new Interruption(thrown);
        }
        return new OperatorException(new Failure(what + ": " + reason(thrown), hint, ExitCode.IO), thrown);
    }

    /** Why a file cannot be read or written, in a few words. */
    public static String reason(IOException thrown) {
        return switch (thrown) {
            case NoSuchFileException missing -> missing.getFile() + " does not exist";
            case AccessDeniedException denied -> "permission denied";
            case FileSystemException failed when failed.getReason() != null -> failed.getReason();
            default -> String.valueOf(thrown.getMessage());
        };
    }
}
