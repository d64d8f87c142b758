package dev.quorate.format.snapshot;

import dev.quorate.base.files.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Extracts data directories of members from an archive, at whatever depth they are. Only files that etcd reads are written, each into
 * a numbered directory, so a path in the archive never becomes a path here.
 */
public final class DataArchive {
    private static final Pattern SNAP_FILE =
            Pattern.compile("(|.*/)snap/(db|\\p{XDigit}{16}-\\p{XDigit}{16}\\.snap|\\p{XDigit}{16}\\.snap\\.db)");

    private static final Pattern LOG_FILE = Pattern.compile("(|.*?/)(?:wal/)?(\\p{XDigit}{16}-\\p{XDigit}{16}\\.wal)");

    private final PackedFile packed;
    private final Path target;
    private final Map<String, Path> directories = new LinkedHashMap<>();

    private DataArchive(PackedFile packed, Path target) {
        this.packed = packed;
        this.target = target;
    }

    /**
     * Whether {@code file} is an archive with a member's database or write-ahead log.
     *
     * @throws OperatorException if it is damaged
     */
    public static boolean isOne(SnapshotFile file) {
        var found = new AtomicBoolean();
        Packing.of(file)
                .ifPresent(format -> new PackedFile(file, format, SnapshotUnpacker.LIMIT).read(entry -> {
                    found.set(SNAP_FILE.matcher(entry.name()).matches()
                            || LOG_FILE.matcher(entry.name()).matches());
                    return !found.get() && !entry.name().isEmpty();
                }));
        return found.get();
    }

    /**
     * @param target an existing directory
     * @return directories in {@code target} that have {@code snap}, {@code wal} or both, by their paths in the archive
     * @throws OperatorException if the archive is damaged or too large
     */
    public static Map<String, Path> unpack(SnapshotFile file, Path target) {
        var archive =
                new DataArchive(new PackedFile(file, Packing.of(file).orElseThrow(), SnapshotUnpacker.LIMIT), target);
        archive.packed.read(entry -> {
            archive.extract(entry, SNAP_FILE, "snap");
            archive.extract(entry, LOG_FILE, "wal");
            return true;
        });
        return archive.directories;
    }

    /** As with tar, a later file of the same name replaces the earlier one. */
    private void extract(PackedFile.Entry entry, Pattern kind, String part) throws IOException {
        Matcher name = kind.matcher(entry.name());
        if (!name.matches()) {
            return;
        }
        String parent = name.group(1).replaceAll("^(\\.?/)+|/$", "");
        Path directory = directories
                .computeIfAbsent(parent, _ -> target.resolve(Integer.toString(directories.size())))
                .resolve(part);
        Path file = directory.resolve(name.group(2));
        PrivateFiles.createDirectory(directory);
        Files.deleteIfExists(file);
        packed.extract(entry.content(), file);
        Files.setLastModifiedTime(file, FileTime.from(entry.modified()));
    }
}
