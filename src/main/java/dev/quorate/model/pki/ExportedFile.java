package dev.quorate.model.pki;

import dev.quorate.base.files.Disk;
import dev.quorate.base.files.PrivateFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** A file to write to a directory outside the store, as a plain file and not as a link. */
record ExportedFile(Path file, byte[] content, Set<PosixFilePermission> permissions) {

    ExportedFile {
        file = file.toAbsolutePath().normalize();
    }

    /**
     * Replaces {@code files} by new ones, and keeps the old ones under a new name.
     *
     * @param newPair whether they include a new key. The last file, its certificate, is then deleted first: other programs find no
     *     certificate, rather than one that does not match the key, even after an interrupted run.
     */
    static void replaceAll(List<ExportedFile> files, boolean newPair, String stamp) throws IOException {
        try {
            for (ExportedFile each : files) {
                each.prepare();
            }
            for (ExportedFile each : files) {
                each.park(stamp);
            }
            if (newPair) {
                Files.deleteIfExists(files.getLast().file());
            }
            for (ExportedFile each : files) {
                Files.move(each.prepared(), each.file(), StandardCopyOption.ATOMIC_MOVE);
                Disk.flush(each.directory());
            }
        } finally {
            for (ExportedFile each : files) {
                Files.deleteIfExists(each.prepared());
            }
        }
    }

    /**
     * Writes into the existing file, so that its owner, group, mode and access control list stay as they are. Only root could
     * give a new file the same ones.
     *
     * @param expected checks the content through the open file, because another user may be able to exchange the file meanwhile
     */
    void overwrite(Predicate<byte[]> expected) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            if (!expected.test(Channels.newInputStream(channel).readAllBytes())) {
                throw new IOException("another program has just changed the file");
            }
            ByteBuffer left = ByteBuffer.wrap(content);
            while (left.hasRemaining()) {
                channel.write(left, left.position());
            }
            channel.truncate(content.length);
            channel.force(true);
        }
    }

    boolean hasContent() throws IOException {
        return Files.isRegularFile(file) && Arrays.equals(Files.readAllBytes(file), content);
    }

    /** Whether a new file can take the place of this one, with the owner and the group of {@code writer}. */
    boolean isReplaceableBy(PosixFileAttributes writer) throws IOException {
        PosixFileAttributes present = Files.readAttributes(file, PosixFileAttributes.class);
        return !Files.isSymbolicLink(file)
                && Files.isWritable(directory())
                && present.owner().equals(writer.owner())
                && present.group().equals(writer.group());
    }

    boolean hasPermissions() throws IOException {
        return Files.getPosixFilePermissions(file).equals(permissions);
    }

    ExportedFile withPresentPermissions() throws IOException {
        return new ExportedFile(file, content, Files.getPosixFilePermissions(file));
    }

    private void prepare() throws IOException {
        PrivateFiles.createDirectory(directory());
        Files.deleteIfExists(prepared());
        DirectoryOperations.draft(prepared(), content, DirectoryOperations.PRIVATE);
        Disk.flush(prepared());
        Files.setPosixFilePermissions(prepared(), permissions);
    }

    private void park(String stamp) throws IOException {
        if (Files.exists(file)) {
            DirectoryOperations.park(file, directory(), file.getFileName().toString(), stamp);
        }
    }

    private Path prepared() {
        return file.resolveSibling("." + file.getFileName() + ".new");
    }

    Path directory() {
        Path parent = file.getParent();
        return parent == null ? file : parent;
    }
}
