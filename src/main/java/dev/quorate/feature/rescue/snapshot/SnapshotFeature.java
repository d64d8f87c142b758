package dev.quorate.feature.rescue.snapshot;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.backup.snapshot.DataLoss;
import dev.quorate.backup.snapshot.LastSnapshot;
import dev.quorate.backup.snapshot.LocalStorage;
import dev.quorate.backup.snapshot.OpenedSnapshot;
import dev.quorate.backup.snapshot.SnapshotDirectory;
import dev.quorate.backup.snapshot.StoredSnapshot;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Sleeper;
import dev.quorate.change.schedule.LocalSchedule;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.identity.RecordCopies;
import dev.quorate.cluster.records.RecordWarnings;
import dev.quorate.cluster.records.RevisionRecord;
import dev.quorate.feature.Feature;
import dev.quorate.feature.SharedServices;
import dev.quorate.feature.rescue.snapshot.follow.FollowCommands;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.session.undo.KeyRestore;
import dev.quorate.session.undo.UndoJournal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Commands that save, read, compare and restore snapshots. */
public record SnapshotFeature(SharedServices shared) implements Feature {

    @Override
    public List<CommandGroup> commands() {
        ClusterChoice choice = new ClusterChoice(shared.stateDirectory(), shared.sessions());
        UndoJournal journal = new UndoJournal(shared.stateDirectory(), shared.sessions(), shared.clock());
        BackupCheck check = new BackupCheck(
                shared.backups(),
                () -> new RestoreDrill(restoring(), shared.clients(), shared.stateDirectory(), shared.clock()),
                shared.clock());
        return List.of(
                new SnapshotCommands(
                        new SnapshotWriter(
                                saving(),
                                new DiskSnapshot(choice, shared::clusterHosts),
                                manifests(),
                                shared.stateDirectory()),
                        directory(),
                        new LocalRestore(this::restoring, shared::past),
                        check),
                new FollowCommands(
                        shared,
                        (file, problems) -> manifests()
                                .write(file, saving(Optional.empty()).save(file, _ -> {}, problems), problems)),
                new SnapshotCheckCommands(directory(), check),
                new SnapshotContentCommands(directory(), shared::past),
                new SnapshotChangeCommands(
                        shared.connections(), new KeyRestore(shared.connections(), journal), directory(), shared::past),
                new SnapshotDirectoryCommands(
                        shared.backups(),
                        new SnapshotCopier(shared.stateDirectory()),
                        new DirectoryExport(shared),
                        shared.clock()),
                new ScheduleCommands(
                        choice, shared::operations, shared::clusterHosts, shared.backups(), shared.clock()));
    }

    @Override
    public Map<CompletionKind, Supplier<List<String>>> names() {
        return Map.of(CompletionKind.SNAPSHOT, directory()::names);
    }

    /** Saves a verified snapshot of the cluster that {@code client} is connected to. */
    public void save(EtcdClient client, Path file) throws InterruptedException {
        saving().save(client, file, _ -> {}, _ -> {});
    }

    /** The newest undamaged snapshot on this machine of the running cluster with this name and ID. */
    public Optional<LastSnapshot> lastBackup(String cluster, long id) {
        return firstUndamaged(backups(cluster, id));
    }

    private Stream<StoredSnapshot> backups(String cluster, long id) {
        var directory = new ClusterDirectory(shared.stateDirectory().cluster(cluster));
        return Stream.concat(newestFirst(cluster), new SavedElsewhere(directory).stillOf(cluster).stream())
                .sorted(StoredSnapshot.NEWEST_FIRST)
                .filter(new SnapshotOwner(id, RecordCopies.in(directory))::owns);
    }

    private Optional<LastSnapshot> firstUndamaged(Stream<StoredSnapshot> snapshots) {
        List<Path> skipped = new ArrayList<>();
        for (StoredSnapshot snapshot : snapshots.toList()) {
            Optional<LastSnapshot> found = ifUndamaged(snapshot);
            if (found.isPresent()) {
                return Optional.of(found.get().skipping(skipped));
            }
            skipped.add(snapshot.file());
        }
        return Optional.empty();
    }

    /** The best data to restore {@code cluster} from, of its snapshots on this machine and its continuous backups. */
    public Optional<LastSnapshot> toRestore(ClusterSpec cluster) {
        return best(cluster.name(), new LocalSchedule(Path.of("/"), cluster).snapshots());
    }

    /** The same for a context without a cluster file, which cannot have a schedule. */
    public Optional<LastSnapshot> toRestoreContext(String context) {
        return best(context, List.of());
    }

    /**
     * Without a record of the cluster's revision, the operator has said that the cluster was reset on purpose.
     *
     * @param scheduled those that a schedule has saved on this machine; commands find them by their whole path
     */
    private Optional<LastSnapshot> best(String name, List<StoredSnapshot> scheduled) {
        var cluster = new ClusterDirectory(shared.stateDirectory().cluster(name));
        List<StoredSnapshot> all = Stream.concat(newestFirst(name), scheduled.stream())
                .sorted(StoredSnapshot.NEWEST_FIRST)
                .toList();
        Optional<RevisionRecord> record = RevisionRecord.of(cluster);
        Optional<LastSnapshot> newest = firstUndamaged(
                        (record.isPresent() ? DataLoss.withoutEmptied(all, record) : all).stream())
                .map(found -> found.file().startsWith(cluster.directory())
                        ? found
                        : new LastSnapshot(
                                found.file(),
                                found.saved(),
                                found.revision(),
                                Optional.of(Quoting.of(found.file().toString())),
                                found.skipped(),
                                Optional.empty()));
        return new RestoreSources(shared.backups())
                .best(cluster, newest)
                .map(best -> best.mentioning(new SavedElsewhere(cluster).newerThan(best)));
    }

    /** When the newest snapshot of {@code cluster} on this machine was saved. It is not verified; empty if none can be read. */
    public Optional<Instant> lastSaved(String cluster, long id) {
        try {
            return backups(cluster, id).findFirst().map(StoredSnapshot::saved);
        } catch (OperatorException _) {
            return Optional.empty();
        }
    }

    private Stream<StoredSnapshot> newestFirst(String cluster) {
        Path directory = shared.stateDirectory().cluster(cluster).resolve("snapshots");
        return Files.isDirectory(directory)
                ? new LocalStorage(directory).snapshots().stream().sorted(StoredSnapshot.NEWEST_FIRST)
                : Stream.empty();
    }

    private ManifestWriter manifests() {
        return new ManifestWriter(
                shared.sessions(),
                shared.connections(),
                shared.clock(),
                new RecordWarnings(shared.stateDirectory(), shared.sessions(), shared.sizes(), shared.clock()));
    }

    /** Without a manifest, the time is that of the file, which may be a copy: only the revision tells what a restore loses. */
    private Optional<LastSnapshot> ifUndamaged(StoredSnapshot snapshot) {
        try (OpenedSnapshot opened = OpenedSnapshot.of(new SnapshotFile(snapshot.file()), shared.stateDirectory())) {
            VerifiedSnapshot verified = VerifiedSnapshot.of(opened.file());
            return Optional.of(new LastSnapshot(snapshot.file(), verified.saved(), verified.revision()));
        } catch (OperatorException e) {
            return Optional.empty();
        }
    }

    private SnapshotSaver saving() {
        return saving(Optional.of(Sleeper.real()));
    }

    private SnapshotSaver saving(Optional<Sleeper> reconnect) {
        return new SnapshotSaver(shared.sessions(), shared.connections(), shared.stateDirectory(), reconnect);
    }

    private SnapshotDirectory directory() {
        return new SnapshotDirectory(shared.stateDirectory(), shared.sessions(), shared.clock());
    }

    private SnapshotRestorer restoring() {
        return new SnapshotRestorer(shared.thisMachine(), shared.binaries());
    }
}
