package dev.quorate.change.recovery;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.FileChange;
import dev.quorate.adapter.remote.HostFiles;
import dev.quorate.adapter.remote.NewFile;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.cluster.node.DataOwner;
import dev.quorate.cluster.node.MemberStorage;
import dev.quorate.cluster.node.Node;
import dev.quorate.format.datadir.DataDirectories;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.kernel.plan.Change;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The restored data of a member, which replaces its old data entry by entry. Two empty files tell how far that has got, so
 * that it can be continued after any interruption.
 */
final class StagedData {

    private static final String DATA = "data";
    private static final String RESTORED = "restored";
    private static final String PARKED = "parked";
    private static final ShellScript GIVE = new ShellScript("give the data to its owner", "chown -hR -- \"$1\" \"$2\"");

    /** What has been done. */
    enum Progress {
        NOTHING,
        /** The new data is complete, next to the old. */
        RESTORED,
        /** The new data is in the place of the old. */
        REPLACED
    }

    private final Node node;
    private final String mark;
    private final boolean joins;
    private @Nullable List<MemberStorage> directories;

    /** Remembered because it is final, so that the host is not asked again before every later step. */
    private volatile boolean replaced;

    /**
     * @param mark a timestamp, part of the names of new directories
     * @param joins whether its new data is none at all, because it will copy the data of another member
     */
    StagedData(Node node, String mark, boolean joins) {
        this.node = node;
        this.mark = mark;
        this.joins = joins;
    }

    boolean joins() {
        return joins;
    }

    Node node() {
        return node;
    }

    private synchronized List<MemberStorage> directories() throws InterruptedException {
        if (directories == null) {
            directories = MemberStorage.of(node, mark);
        }
        return directories;
    }

    Progress progress() throws InterruptedException {
        if (replaced) {
            return Progress.REPLACED;
        }
        if (joins) {
            replaced = files().exists(receipt(PARKED));
            return replaced ? Progress.REPLACED : Progress.RESTORED;
        }
        Path data = data();
        node.host().survey(List.of(() -> files().exists(receipt(RESTORED)), () -> files().list(data)));
        if (!files().exists(receipt(RESTORED))) {
            return Progress.NOTHING;
        }
        for (MemberStorage directory : directories()) {
            if (!files().list(restored(directory)).isEmpty()) {
                return Progress.RESTORED;
            }
        }
        replaced = true;
        return Progress.REPLACED;
    }

    /** The directory that everything of the recovery is in until it is complete. */
    Path directory() throws InterruptedException {
        return directories().getFirst().staged();
    }

    /** The data directory to restore into. */
    Path data() throws InterruptedException {
        return restored(directories().getFirst());
    }

    /** The directory to restore the write-ahead log into, if the member has it elsewhere than etcd puts it by itself. */
    Optional<Path> log() throws InterruptedException {
        Optional<Path> outside =
                directories().stream().skip(1).map(StagedData::restored).findFirst();
        return outside.isPresent() ? outside : MemberStorage.logInData(node).map(data()::resolve);
    }

    private static Path restored(MemberStorage directory) {
        return directory.staged().resolve(DATA);
    }

    /** Creates the directories for the files of the recovery, without what an interrupted restore has left in them. */
    void begin() throws InterruptedException {
        List<FileChange> changes = new ArrayList<>();
        for (MemberStorage directory : directories()) {
            changes.addAll(directory.staging());
            changes.add(new FileChange.Delete(restored(directory)));
        }
        changes.add(new FileChange.Delete(snapshot()));
        node.host().changeFiles(changes);
    }

    /** Where the snapshot is copied to. */
    Path snapshot() throws InterruptedException {
        return directory().resolve("snapshot.db");
    }

    /** A free name among the files of the recovery, with which the file is deleted. */
    Path scratchFile() throws InterruptedException {
        Path file = directory().resolve("transfer-test");
        List<FileChange> changes = new ArrayList<>(directories().getFirst().staging());
        changes.add(new FileChange.Delete(file));
        node.host().changeFiles(changes);
        return file;
    }

    /** Where the {@link SurvivingData} is kept. */
    Path salvaged() throws InterruptedException {
        return directory().resolve("survivor.db");
    }

    /** Deletes the snapshot, gives the new data to the member's user, and then records that it is complete. */
    void complete(DataOwner user) throws InterruptedException {
        List<FileChange> changes = new ArrayList<>(List.of(new FileChange.Delete(snapshot())));
        for (MemberStorage directory : directories()) {
            Path data = restored(directory);
            user.owner()
                    .ifPresent(owner -> changes.add(new FileChange.Run(
                            GIVE.changes(owner, data).called("give %s to %s".formatted(data, owner)))));
        }
        changes.add(writing(RESTORED));
        node.host().changeFiles(changes);
    }

    /** Asks a distant host at once for all that a swap and its guards need. */
    void survey() throws InterruptedException {
        List<Pending.Work<?>> queries = new ArrayList<>(List.of(
                node::status, this::progress, this::parked, this::hasRemains, () -> files().exists(receipt(PARKED))));
        for (MemberStorage directory : directories()) {
            queries.add(directory::clearing);
            queries.add(() -> directory.fillingFrom(restored(directory)));
        }
        node.host().survey(queries);
    }

    /** The changes of {@link #replace}, as a plan shows them. */
    List<Change> changes() throws InterruptedException {
        List<Change> changes = new ArrayList<>();
        for (MemberStorage directory : directories()) {
            if (!directory.state().isEmpty()) {
                String move = "move the contents of %s to %s".formatted(directory.path(), directory.parked());
                changes.add(new Change.KeepingChange(move, "old data", directory.parked()));
            }
            if (!joins) {
                changes.add(Change.of("move the restored data to " + directory.path()));
            }
        }
        return changes;
    }

    /** Moves the old data aside and the new data to its place. The member must be stopped. */
    void replace() throws InterruptedException {
        boolean cleared = !joins && files().exists(receipt(PARKED));
        List<FileChange> changes = new ArrayList<>();
        for (MemberStorage directory : directories()) {
            if (joins) {
                changes.addAll(directory.staging());
            }
            changes.addAll(cleared ? directory.clearingFor(restored(directory)) : directory.clearing());
        }
        if (!joins && !cleared) {
            changes.add(writing(PARKED));
        }
        for (MemberStorage directory : directories()) {
            changes.addAll(directory.fillingFrom(restored(directory)));
        }
        if (joins) {
            changes.add(writing(PARKED)); // the only sign that such a member is done
        }
        node.host().changeFiles(changes);
    }

    /** Undoes {@link #replace}. The member must be stopped. What it has in place of its old data is moved aside. */
    void putBack() throws InterruptedException {
        boolean swapped = files().exists(receipt(PARKED));
        List<FileChange> changes = new ArrayList<>();
        for (MemberStorage directory : directories()) {
            changes.addAll(
                    swapped ? givenUp(directory).clearing() : givenUp(directory).clearingFor(directory.parked()));
        }
        changes.add(new FileChange.Delete(receipt(RESTORED)));
        changes.add(new FileChange.Delete(receipt(PARKED)));
        for (MemberStorage directory : directories()) {
            changes.addAll(directory.fillingFrom(directory.parked()));
            changes.add(new FileChange.Delete(directory.parked()));
        }
        replaced = false;
        node.host().changeFiles(changes);
    }

    private MemberStorage givenUp(MemberStorage directory) {
        return new MemberStorage(node, directory.path(), directory.kind(), mark + "-given-up");
    }

    /** Where the old data is, for directories that had any. */
    List<Path> parked() throws InterruptedException {
        List<Path> parked = new ArrayList<>();
        for (MemberStorage directory : directories()) {
            if (files().exists(directory.parked())) {
                parked.add(directory.parked());
            }
        }
        return parked;
    }

    /** The old data, after {@link #replace} has moved it aside. */
    Optional<DataDirectory> readParked() throws InterruptedException {
        Path data = directories().getFirst().parked();
        Path log = directories().size() > 1
                ? directories().getLast().parked()
                : data.resolve(MemberStorage.logInData(node).orElse(Path.of("member", "wal")));
        return DataDirectories.on(node.host()).read(data, log);
    }

    /** Whether {@link #replace} has begun to move files. */
    boolean isTouched() throws InterruptedException {
        return !parked().isEmpty() || files().exists(receipt(PARKED)) || progress() == Progress.REPLACED;
    }

    /** Whether there are files of the recovery besides the old data. */
    boolean hasRemains() throws InterruptedException {
        return files().exists(directory());
    }

    void clear() throws InterruptedException {
        for (MemberStorage directory : directories().reversed()) {
            files().delete(directory.staged());
        }
    }

    private Path receipt(String name) throws InterruptedException {
        return directory().resolve(name);
    }

    private FileChange writing(String receipt) throws InterruptedException {
        return new FileChange.Write(new NewFile(receipt(receipt), new byte[0], FileAccess.PRIVATE));
    }

    private HostFiles files() {
        return node.files();
    }
}
