package dev.quorate.backup.agent;

import dev.quorate.backup.destination.ChangeFileName;
import dev.quorate.backup.snapshot.RcloneStorage;
import dev.quorate.backup.snapshot.SnapshotStorage;
import dev.quorate.backup.snapshot.WorkDirectory;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Storage that rclone reaches, in which nothing can be appended. Each write is a piece of its own. A complete file is uploaded
 * once more as a whole and its pieces are deleted, or a week would leave 150,000 objects to list and fetch.
 */
public final class BucketTarget implements DestinationWriter {

    private final RcloneStorage storage;
    private final Consumer<String> note;
    private boolean deleteFailed;
    private final Map<ChangeFileName, SortedMap<Long, byte[]>> pieces = new HashMap<>();

    public BucketTarget(RcloneStorage storage, Consumer<String> note) {
        this.note = note;
        this.storage = storage;
    }

    @Override
    public String destination() {
        return RcloneStorage.PREFIX + storage.remote().replaceFirst("(?<![:/])/+$", "");
    }

    @Override
    public SnapshotStorage storage() {
        return storage;
    }

    @Override
    public Path lock() {
        byte[] digest = Sha256.digest().digest(destination().getBytes(StandardCharsets.UTF_8));
        return storage.stateDirectory()
                .directory()
                .resolve("backups")
                .resolve(HexFormat.of().formatHex(digest) + ".follower");
    }

    @Override
    public void append(ChangeFileName file, long offset, byte[] bytes) throws InterruptedException {
        storage.store(bytes, file.piece(offset));
        pieces.computeIfAbsent(file, _ -> new TreeMap<>()).put(offset, bytes);
    }

    @Override
    public void complete(ChangeFileName file, long offset, byte[] bytes) throws InterruptedException {
        SortedMap<Long, byte[]> uploaded = pieces.getOrDefault(file, Collections.emptySortedMap());
        ByteBuffer whole = ByteBuffer.allocate(Math.toIntExact(offset + bytes.length));
        uploaded.headMap(offset).values().forEach(whole::put);
        storage.store(whole.put(bytes).array(), file.text());
        pieces.remove(file);
        deletePieces(uploaded.keySet().stream().map(file::piece).toList());
    }

    /** A bucket may refuse all deletions. The pieces then take space, but the backup is complete. */
    private void deletePieces(List<String> names) throws InterruptedException {
        try {
            storage.delete(names);
        } catch (OperatorException e) {
            if (!deleteFailed) {
                note.accept("warning: cannot delete the partial uploads of a completed change file: "
                        + e.failure().what() + "; changes are still being saved");
            }
            deleteFailed = true;
        }
    }

    @Override
    public Path draft(WorkDirectory work) {
        return work.path().resolve("snapshot.db");
    }

    @Override
    public void keep(Path draft, String name) throws InterruptedException {
        storage.store(draft, name);
    }
}
