package dev.quorate.backup.destination;

import dev.quorate.backup.snapshot.WorkDirectory;
import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.changes.KeyDigest;
import dev.quorate.format.changes.KeyHashLog;
import dev.quorate.format.changes.SnapshotHistory;
import dev.quorate.format.snapshot.SnapshotFaults;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.session.StateDirectory;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;

/** The keys that a backup has at one revision, as hashes in a temporary file. */
public final class BackupKeys implements AutoCloseable {
    private final WorkDirectory work;
    private KeyHashLog hashes;

    /** The snapshot that the hashes are those of; empty once changes have been added. */
    private Optional<SnapshotName> snapshot = Optional.empty();

    public BackupKeys(StateDirectory stateDirectory) {
        this.work = WorkDirectory.in(stateDirectory);
        this.hashes = emptyLog();
    }

    private KeyHashLog emptyLog() {
        return new KeyHashLog(work.path().resolve("hashes"));
    }

    boolean isAt(SnapshotName name) {
        return snapshot.equals(Optional.of(name));
    }

    /** Replaces the keys with those of a snapshot. */
    void load(SnapshotName name, SnapshotFile file) throws DamagedException {
        snapshot = Optional.empty();
        hashes.close();
        hashes = emptyLog();
        try (BoltDatabase database = file.open()) {
            SnapshotHistory.read(database, hashes::add);
        } catch (DamagedException e) {
            throw new DamagedException(name.text() + " " + e.what());
        } catch (IOException e) {
            throw SnapshotFaults.unreadable(file.path(), e);
        }
        snapshot = Optional.of(name);
    }

    /** Adds the changes from the loaded snapshot up to {@code revision}. Returns false if some are missing or damaged. */
    boolean advanceTo(SeriesReader reader, long revision) throws InterruptedException {
        Optional<SnapshotName> base = snapshot;
        snapshot = Optional.empty();
        return base.isPresent()
                && ChangeChain.replay(
                        reader, base.get(), revision, saved -> saved.events().forEach(hashes::add));
    }

    /** Compares the loaded snapshot and the changes after it with the snapshot {@code next}, which is then the loaded one. */
    SelfCheckResult compareWith(SeriesReader reader, SnapshotName next, SnapshotFile file)
            throws InterruptedException, DamagedException {
        Optional<KeyDigest> expected = advanceTo(reader, next.revision()) ? Optional.of(digest()) : Optional.empty();
        load(next, file);
        if (expected.isEmpty()) {
            return SelfCheckResult.UNKNOWN;
        }
        return expected.get().equals(digest()) ? SelfCheckResult.PASSED : SelfCheckResult.FAILED;
    }

    public KeyDigest digest() {
        return hashes.digest();
    }

    /** See {@link KeyHashLog#containsAny}. */
    public boolean containsAny(Set<Long> keyHashes) {
        return hashes.containsAny(keyHashes);
    }

    @Override
    public void close() {
        hashes.close();
        work.close();
    }
}
