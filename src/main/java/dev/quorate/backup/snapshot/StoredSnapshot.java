package dev.quorate.backup.snapshot;

import dev.quorate.format.snapshot.Packing;
import dev.quorate.format.snapshot.TrailingDigest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A snapshot in a directory.
 *
 * @param file its path in its {@link SnapshotStorage}
 * @param saved when it was saved; without a manifest, when the file was last modified
 * @param size in bytes
 * @param manifest empty if there is none, or if it belongs to another file
 */
public record StoredSnapshot(Path file, Instant saved, long size, Optional<SnapshotManifest> manifest) {

    /** The name of a backup agent's snapshot until it is complete and verified. */
    public static final String DRAFT = ".quorate-draft";

    /** The {@link #DRAFT} of earlier releases, with the files made of it. Some NFS servers reserve the name {@code .snapshot}. */
    public static final List<String> FORMER_DRAFTS =
            List.of(".snapshot", ".snapshot.part", ".snapshot" + SnapshotCompression.SUFFIX);

    private static final Pattern CHANGES = Pattern.compile(".*Z\\.changes(\\.\\d+)?");

    public static final Comparator<StoredSnapshot> NEWEST_FIRST = Comparator.comparing(StoredSnapshot::saved)
            .thenComparingLong(StoredSnapshot::revision)
            .reversed()
            .thenComparing(StoredSnapshot::name);

    /** Names that etcd, k3s, RKE2 and their users give to snapshots. */
    private static final Pattern COMMON_NAME = Pattern.compile("(?i)\\.db\\.|snap|etcd|on-demand");

    /** Whether a file may be a snapshot, by its length or its name. A change file of a continuous backup may have that length by chance. */
    static boolean mayBeSnapshot(String name, long size) {
        if (name.startsWith(DRAFT) || FORMER_DRAFTS.contains(name)) {
            return false;
        }
        return Packing.isSuggestedBy(name)
                || (TrailingDigest.within(size) && !CHANGES.matcher(name).matches());
    }

    /** Whether {@code name} ends as that of a plain or compressed snapshot does. */
    public static boolean hasUsualEnding(String name) {
        return name.endsWith(".db") || Packing.isSuggestedBy(name);
    }

    /** Whether it is listed. Without a manifest, only its name distinguishes a compressed snapshot from other archives. */
    boolean isListed() {
        return TrailingDigest.within(size)
                || manifest.isPresent()
                || COMMON_NAME.matcher(name()).find();
    }

    /** A file on this machine. */
    public static StoredSnapshot of(Path file) throws IOException {
        return of(file, Files.getLastModifiedTime(file).toInstant(), Files.size(file), manifest(file));
    }

    public static StoredSnapshot of(Path file, Instant modified, long size, Optional<SnapshotManifest> manifest) {
        return new StoredSnapshot(file, manifest.map(SnapshotManifest::saved).orElse(modified), size, manifest);
    }

    /** Ignores the manifest of an older file with the same name. */
    private static Optional<SnapshotManifest> manifest(Path file) throws IOException {
        Path manifest = SnapshotDirectory.manifest(file);
        if (!Files.isRegularFile(manifest)) {
            return Optional.empty();
        }
        String digest = digest(file);
        long size = Files.size(file);
        return SnapshotManifest.read(manifest)
                .filter(found -> found.describes(file.getFileName().toString(), size, digest));
    }

    private static String digest(Path file) throws IOException {
        ByteBuffer last = ByteBuffer.allocate(TrailingDigest.LENGTH);
        try (FileChannel content = FileChannel.open(file)) {
            content.read(last, Math.max(0, content.size() - last.capacity()));
            return last.hasRemaining() ? "" : HexFormat.of().formatHex(last.array());
        }
    }

    public String name() {
        return file.getFileName().toString();
    }

    public String manifestName() {
        return SnapshotDirectory.manifest(file).getFileName().toString();
    }

    /** Equal for snapshots of one cluster. The name is not enough in a directory that several operators use. */
    public List<String> origin() {
        return List.of(cluster(), manifest.map(SnapshotManifest::clusterId).orElse(""));
    }

    /** 0 without a manifest. */
    public long revision() {
        return manifest.map(SnapshotManifest::revision).orElse(0L);
    }

    public String cluster() {
        return manifest.map(SnapshotManifest::cluster).orElse("");
    }
}
