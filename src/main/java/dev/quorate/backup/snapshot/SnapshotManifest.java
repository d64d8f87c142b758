package dev.quorate.backup.snapshot;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.base.files.AtomicFile;
import dev.quorate.format.snapshot.Packing;
import dev.quorate.kernel.output.JsonRenderer;
import dev.quorate.kernel.output.Tree;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Describes a snapshot and its cluster at the time it was saved. Stored as {@code FILE.json} next to the snapshot.
 *
 * @param cluster name of the context, else the first endpoint
 * @param clusterId in hexadecimal; empty if unknown
 * @param member name of the member it was taken from; empty if unknown
 * @param etcdVersion of that member; empty if unknown
 * @param storageVersion empty before etcd 3.6
 * @param size of the file in bytes
 * @param sha256 of the database; an uncompressed file ends with the same digest
 * @param alarms such as {@code NOSPACE of etcd1}
 */
public record SnapshotManifest(
        Instant saved,
        String cluster,
        String clusterId,
        String endpoint,
        String member,
        String etcdVersion,
        String clusterVersion,
        String storageVersion,
        long revision,
        long size,
        String sha256,
        boolean authentication,
        List<String> alarms) {

    private static final int MAX_BYTES = 1 << 16;

    /** Created when a manifest is first read, so that {@code snapshot save} does not wait for it. */
    private static final class Mapper {
        static final ObjectMapper JSON = new ObjectMapper();
    }

    public SnapshotManifest withSize(long newSize) {
        return new SnapshotManifest(
                saved,
                cluster,
                clusterId,
                endpoint,
                member,
                etcdVersion,
                clusterVersion,
                storageVersion,
                revision,
                newSize,
                sha256,
                authentication,
                alarms);
    }

    /**
     * Whether it belongs to this file, and not to an older one of the same name. A compressed file does not end with its digest.
     *
     * @param lastBytes the last 32 bytes of the file, in hexadecimal
     */
    boolean describes(String name, long fileSize, String lastBytes) {
        return sha256.equals(lastBytes) || (Packing.isSuggestedBy(name) && size == fileSize);
    }

    public String json() {
        var text = new ByteArrayOutputStream();
        new JsonRenderer(text::writeBytes, false).write(tree());
        return text.toString(StandardCharsets.UTF_8) + "\n";
    }

    public Tree tree() {
        return Tree.fields()
                .put("saved", saved.toString())
                .put("cluster", cluster)
                .put("clusterId", clusterId)
                .put("endpoint", endpoint)
                .put("member", member)
                .put("etcdVersion", etcdVersion)
                .put("clusterVersion", clusterVersion)
                .put("storageVersion", storageVersion)
                .put("revision", revision)
                .put("size", size)
                .put("sha256", sha256)
                .put("auth", authentication)
                .put("alarms", Tree.texts(alarms))
                .build();
    }

    /**
     * Writes it next to {@code snapshot}.
     *
     * @param note is told if that is not possible; the snapshot is complete all the same
     */
    public void writeBeside(Path snapshot, Consumer<String> note) {
        Path file = SnapshotDirectory.manifest(snapshot);
        try {
            if (Files.exists(file) && read(file).isEmpty()) {
                note.accept(nameTaken(file.toString()));
            } else {
                AtomicFile.write(file, json());
            }
        } catch (IOException e) {
            note.accept("the snapshot is complete, but its manifest could not be written: " + e.getMessage());
        }
    }

    /** The message for a file at {@code location} that somebody else has written. */
    public static String nameTaken(String location) {
        return "the snapshot is complete, but has no manifest: " + location + " is another file, and was not replaced";
    }

    /** Empty if {@code file} does not exist, or is not a manifest. */
    public static Optional<SnapshotManifest> read(Path file) throws IOException {
        return Files.isRegularFile(file) && Files.size(file) <= MAX_BYTES
                ? parse(new String(Files.readAllBytes(file), StandardCharsets.UTF_8))
                : Optional.empty();
    }

    /** Parses a manifest; empty if {@code text} is not one. */
    public static Optional<SnapshotManifest> parse(String text) {
        try {
            JsonNode fields = Mapper.JSON.readTree(text);
            if (!fields.has("sha256")) {
                return Optional.empty();
            }
            List<String> alarms = new ArrayList<>();
            fields.path("alarms").forEach(alarm -> alarms.add(alarm.asText()));
            return Optional.of(new SnapshotManifest(
                    Instant.parse(fields.path("saved").asText()),
                    fields.path("cluster").asText(),
                    fields.path("clusterId").asText(),
                    fields.path("endpoint").asText(),
                    fields.path("member").asText(),
                    fields.path("etcdVersion").asText(),
                    fields.path("clusterVersion").asText(),
                    fields.path("storageVersion").asText(),
                    fields.path("revision").asLong(),
                    fields.path("size").asLong(),
                    fields.path("sha256").asText(),
                    fields.path("auth").asBoolean(),
                    alarms));
        } catch (JsonProcessingException | DateTimeException e) {
            return Optional.empty();
        }
    }
}
