package dev.quorate.backup.destination;

import dev.quorate.backup.snapshot.LocalStorage;
import dev.quorate.backup.snapshot.SnapshotStorage;
import dev.quorate.backup.snapshot.WorkDirectory;
import dev.quorate.base.concurrent.Lazy;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.changes.ChangeBatch;
import dev.quorate.format.changes.ChangeFileReader;
import dev.quorate.format.changes.ChangeFileSummary;
import dev.quorate.format.snapshot.Packing;
import dev.quorate.format.snapshot.SnapshotFaults;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.format.snapshot.SnapshotUnpacker;
import dev.quorate.session.StateDirectory;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reads the files of a destination. Those that are not on this machine are fetched once, and deleted when this is closed. */
public final class DestinationFiles implements AutoCloseable {

    private final SnapshotStorage storage;
    private final Lazy<WorkDirectory> work;
    private final Map<StoredChangeFile, Path> directories = new HashMap<>();
    private final Map<String, String> damaged = new HashMap<>();

    public DestinationFiles(SnapshotStorage storage, StateDirectory stateDirectory) {
        this.storage = storage;
        this.work = new Lazy<>(() -> WorkDirectory.in(stateDirectory));
    }

    SnapshotStorage storage() {
        return storage;
    }

    /** A private directory that is deleted with the copies. */
    Path work() {
        return work.get().path();
    }

    /** Fetches several at once, which is much faster than one by one. */
    void fetch(List<StoredChangeFile> files) throws InterruptedException {
        List<StoredChangeFile> wanted =
                files.stream().filter(file -> !directories.containsKey(file)).toList();
        if (!wanted.isEmpty()) {
            Path directory = fetchAll(
                    wanted.stream().flatMap(file -> file.parts().stream()).toList());
            wanted.forEach(file -> directories.put(file, directory));
        }
    }

    private Path fetchAll(List<String> names) throws InterruptedException {
        if (storage instanceof LocalStorage local) {
            return local.directory();
        }
        SnapshotStorage.Fetched fetched = storage.fetchAll(names, work());
        names.forEach(damaged::remove);
        damaged.putAll(fetched.damaged());
        for (String name : fetched.damaged().keySet()) {
            Path remains = fetched.directory().resolve(name);
            SnapshotFaults.reading(remains, () -> Files.deleteIfExists(remains));
        }
        return fetched.directory();
    }

    /** @param batches receives those before any damage; without it, only the checksums are checked */
    ChangeFileSummary read(StoredChangeFile file, Optional<Consumer<ChangeBatch>> batches) throws InterruptedException {
        fetch(List.of(file));
        return readFetched(file, batches);
    }

    /** Like {@link #read}, for a file that has been fetched. */
    ChangeFileSummary readFetched(StoredChangeFile file, Optional<Consumer<ChangeBatch>> batches) {
        Path directory = Objects.requireNonNull(directories.get(file));
        Path whole = directory.resolve(file.name().text());
        return SnapshotFaults.reading(whole, () -> {
            if (Files.exists(whole) && Files.size(whole) >= endOfPieces(file, directory)) {
                return ChangeFileReader.read(whole, file.name().text(), batches);
            }
            return file.pieces().isEmpty()
                    ? ChangeFileSummary.unreadable(absence(file.name().text()))
                    : readPieces(file, directory, batches);
        });
    }

    /** Why a file that was to be fetched is not here, to follow its name. */
    private String absence(String name) {
        return damaged.getOrDefault(name, "is missing");
    }

    /** If the whole file is shorter than this, its upload was interrupted. */
    private static long endOfPieces(StoredChangeFile file, Path directory) {
        return file.pieces().stream()
                .mapToLong(offset -> offset
                        + directory.resolve(file.name().piece(offset)).toFile().length())
                .max()
                .orElse(0);
    }

    private ChangeFileSummary readPieces(StoredChangeFile file, Path directory, Optional<Consumer<ChangeBatch>> batches)
            throws IOException {
        Path joined = work().resolve("joined");
        long size = 0;
        Files.deleteIfExists(joined);
        try (OutputStream out = Channels.newOutputStream(PrivateFiles.open(joined))) {
            for (long offset : file.pieces()) {
                Path piece = directory.resolve(file.name().piece(offset));
                if (offset == size && Files.exists(piece)) {
                    size += Files.copy(piece, out);
                }
            }
        }
        ChangeFileSummary read = ChangeFileReader.read(joined, file.name().text(), batches);
        String next = file.name().piece(size);
        if (!damaged.containsKey(next)
                && (size >= file.pieces().getLast() || read.damage().isPresent())) {
            return read;
        }
        return new ChangeFileSummary(
                read.header(),
                read.position(),
                read.end(),
                Optional.of("is incomplete: part " + next + " " + absence(next)));
    }

    /**
     * Fetches a snapshot, and checks its SHA-256 and its revision. A compressed one is unpacked, whatever its size, and replaces the one that was unpacked before.
     *
     * @throws DamagedException with a whole sentence that names it
     */
    SnapshotFile verified(SnapshotName name) throws InterruptedException, DamagedException {
        SnapshotFile file = new SnapshotFile(fetchAll(List.of(name.text())).resolve(name.text()));
        String location = storage.location(name.text());
        if (!Files.exists(file.path())) {
            throw new DamagedException(location + " " + absence(name.text()));
        }
        try {
            SnapshotFile plain = unpacked(file);
            plain.checkedDigest();
            long revision = plain.currentRevision();
            if (revision != name.revision()) {
                throw new DamagedException(location + " unexpectedly contains revision " + revision);
            }
            return plain;
        } catch (OperatorException e) {
            throw new DamagedException(e.failure().what().replace(file.path().toString(), location));
        }
    }

    private SnapshotFile unpacked(SnapshotFile file) {
        Optional<Packing> format = Packing.of(file);
        if (format.isEmpty()) {
            return file;
        }
        Path target = work().resolve("unpacked.db");
        SnapshotFaults.reading(target, () -> Files.deleteIfExists(target));
        return SnapshotUnpacker.unpack(file, format.get(), target, Long.MAX_VALUE);
    }

    /** Deletes the copies, to make room for others. */
    void discardCopies() {
        directories.clear();
        work.ifMade(directory -> SnapshotFaults.reading(directory.path(), () -> {
            try (Stream<Path> copies = Files.list(directory.path())) {
                for (Path copy : copies.toList()) {
                    Files.delete(copy);
                }
            }
            return directory;
        }));
    }

    @Override
    public void close() {
        work.ifMade(WorkDirectory::close);
    }
}
