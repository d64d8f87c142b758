package dev.quorate.format.datadir;

import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.Slice;
import dev.quorate.format.store.StoredMessage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * The raft snapshots of a member. It starts from the newest, and needs a database that has applied all entries up to it.
 *
 * @param names of the files in {@code member/snap}
 */
public record RaftSnapshots(List<String> names) {

    /** etcd names the file after the term and the index. */
    private static final Pattern NAME = Pattern.compile("\\p{XDigit}{16}-(\\p{XDigit}{16})\\.snap");

    /** The log index of the newest snapshot that is not after {@code limit}; 0 if there is none. */
    public long newestIndex(long limit) {
        return names.stream()
                .map(NAME::matcher)
                .filter(Matcher::matches)
                .mapToLong(name -> Long.parseUnsignedLong(name.group(1), 16))
                .filter(index -> index <= limit)
                .max()
                .orElse(0);
    }

    /**
     * Why etcd cannot start with {@code database} ({@code RecoverSnapshotBackend} in etcd). It leaves an empty one behind
     * when it is started without any. The database of a snapshot from the leader may still have its temporary name.
     */
    Optional<String> mismatch(MemberLog log, MemberDatabase database) {
        long needed = newestIndex(log.commitIndex());
        long applied = database.cluster().consistentIndex();
        return applied >= needed || names.contains("%016x.snap.db".formatted(needed))
                ? Optional.empty()
                : Optional.of(
                        "the database ends at index %d, but the log continues from %d".formatted(applied, needed));
    }

    /** Those in {@code directory}, without the files that etcd skips because their checksum is wrong. */
    static RaftSnapshots undamaged(DirectoryFiles files, Path directory) throws IOException, InterruptedException {
        List<String> names = new ArrayList<>();
        for (String name : files.names(directory)) {
            if (!NAME.matcher(name).matches()
                    || content(files, directory.resolve(name)).isPresent()) {
                names.add(name);
            }
        }
        return new RaftSnapshots(names);
    }

    /** @param ids of the voters and learners at the log's {@code index} */
    record Membership(long index, Set<Long> ids) {}

    /** That in the newest undamaged snapshot in {@code directory}. */
    static Optional<Membership> newestMembership(DirectoryFiles files, Path directory)
            throws IOException, InterruptedException {
        for (String name : files.names(directory).reversed()) {
            Optional<Slice> content =
                    NAME.matcher(name).matches() ? content(files, directory.resolve(name)) : Optional.empty();
            if (content.isPresent()) {
                return membership(content.get());
            }
        }
        return Optional.empty();
    }

    /** See {@code SnapshotMetadata} in {@code raft.proto}. */
    private static Optional<Membership> membership(Slice content) {
        try {
            StoredMessage metadata = StoredMessage.of(StoredMessage.of(content).slice(2));
            StoredMessage state = StoredMessage.of(metadata.slice(1));
            Set<Long> ids = new HashSet<>(state.numbers(1));
            ids.addAll(state.numbers(2));
            return ids.isEmpty() ? Optional.empty() : Optional.of(new Membership(metadata.number(2), ids));
        } catch (DamagedException _) {
            return Optional.empty();
        }
    }

    /** Empty if {@code file} is damaged or gone. See {@code Snapshot} in {@code snappb/snap.proto}. */
    private static Optional<Slice> content(DirectoryFiles files, Path file) throws IOException, InterruptedException {
        try (InputStream content = Channels.newInputStream(files.open(file))) {
            byte[] bytes = content.readAllBytes();
            StoredMessage snapshot = StoredMessage.of(new Slice(bytes, 0, bytes.length));
            var checksum = new CRC32C();
            snapshot.all(2).forEach(data -> data.addTo(checksum));
            return !snapshot.all(2).isEmpty() && checksum.getValue() == snapshot.number(1)
                    ? Optional.of(snapshot.slice(2))
                    : Optional.empty();
        } catch (DamagedException | NoSuchFileException _) {
            return Optional.empty();
        }
    }
}
