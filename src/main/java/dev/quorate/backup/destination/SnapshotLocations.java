package dev.quorate.backup.destination;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ssh.SshSettings;
import dev.quorate.backup.schedule.InstalledServices;
import dev.quorate.backup.schedule.ScheduleLayout;
import dev.quorate.backup.schedule.ScheduleStatus;
import dev.quorate.backup.snapshot.DataLoss;
import dev.quorate.backup.snapshot.HostStorage;
import dev.quorate.backup.snapshot.LocalStorage;
import dev.quorate.backup.snapshot.OpenedSnapshot;
import dev.quorate.backup.snapshot.RcloneStorage;
import dev.quorate.backup.snapshot.RemoteSnapshot;
import dev.quorate.backup.snapshot.SnapshotDirectory;
import dev.quorate.backup.snapshot.SnapshotStorage;
import dev.quorate.backup.snapshot.StoredSnapshot;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.node.HostSettings;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.format.snapshot.SnapshotFaults;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberSettings;
import dev.quorate.model.spec.NodeSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the storage that a word names: {@code DIRECTORY}, {@code MEMBER:DIRECTORY}, {@code USER@HOST:PORT:DIRECTORY} or
 * {@code rclone:REMOTE:PATH}. As with scp, a word is remote if it has a colon before any slash.
 *
 * @param hosts connects to a host by SSH
 */
public record SnapshotLocations(
        SnapshotDirectory directoryPath,
        ClusterChoice clusters,
        Function<SshSettings, Host> hosts,
        Function<String, SnapshotStorage> rclone) {

    private static final Pattern REMOTE = Pattern.compile("([^/]+):(.*)");

    /** A snapshot and where it is. */
    public record Found(SnapshotStorage storage, StoredSnapshot snapshot) {
        public static List<Found> all(SnapshotStorage storage, List<StoredSnapshot> snapshots) {
            return snapshots.stream()
                    .map(snapshot -> new Found(storage, snapshot))
                    .toList();
        }

        public String location() {
            return storage.location(snapshot.name());
        }
    }

    /**
     * Where a snapshot is copied to.
     *
     * @param name empty if it keeps its own
     */
    public record Target(SnapshotStorage storage, Optional<String> name) {}

    /**
     * A word names a file, unless it ends with a slash or a colon, or is a directory that exists. A new name
     * without a dot is a directory too: scripts rely on its being created, and a bucket has no empty directories.
     */
    public Target target(Optional<String> word) throws InterruptedException {
        String name = word.map(text -> text.substring(nameStart(text))).orElse("");
        if (!name.contains(".") || Files.isDirectory(Path.of(word.orElseThrow()))) {
            return new Target(directory(word), Optional.empty());
        }
        String parent = word.get().substring(0, nameStart(word.get()));
        if (!Files.exists(Path.of(word.get())) && REMOTE.matcher(word.get()).matches()) {
            SnapshotStorage whole = directory(word.get());
            // The first name after a remote may be that of a bucket, which can have dots.
            boolean prefix =
                    whole instanceof RcloneStorage && parent.endsWith(":") && !StoredSnapshot.hasUsualEnding(name);
            if (prefix || whole.exists()) {
                return new Target(whole, Optional.empty());
            }
        }
        return new Target(directory(parent.isEmpty() ? "." : parent), Optional.of(name));
    }

    /** Where the last part of {@code word} begins, after its directory or its host. */
    private static int nameStart(String word) {
        return word.lastIndexOf(word.contains("/") ? '/' : ':') + 1;
    }

    /** The directory that {@code word} names, else that of the cluster in use on this machine. */
    public SnapshotStorage directory(Optional<String> word) throws InterruptedException {
        return word.isPresent() ? directory(word.get()) : new LocalStorage(directoryPath.created());
    }

    public SnapshotStorage directory(String word) throws InterruptedException {
        if (word.startsWith(RcloneStorage.PREFIX)) {
            return rclone.apply(word.substring(RcloneStorage.PREFIX.length()));
        }
        if (word.matches("(s3|gs|https?)://.*")) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "URLs are not supported; object storage is accessed through rclone",
                    "create a remote with 'rclone config', then specify rclone:REMOTE:BUCKET/PATH");
        }
        if (Files.isRegularFile(Path.of(word))) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT, word + " is a file, not a directory", "specify a directory");
        }
        Matcher remote = REMOTE.matcher(word);
        return remote.matches() && !Files.exists(Path.of(word))
                ? onHost(remote.group(1), Path.of(remote.group(2)))
                : new LocalStorage(Path.of(word));
    }

    /** On the host of a member, a relative path begins at the directory of its schedule. */
    private SnapshotStorage onHost(String name, Path path) throws InterruptedException {
        Optional<ClusterSpec> cluster = clusters.fileInUse()
                .map(file -> clusters.cluster(file).spec())
                .filter(spec -> spec.member(name).isPresent());
        if (cluster.isPresent()) {
            NodeLayout member = member(cluster.get(), name);
            return new HostStorage(
                    member.host(), path.isAbsolute() ? path : scheduled(member).resolve(path));
        }
        if (!path.isAbsolute()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    name + " is not a member of the current cluster",
                    "for a host that is not a member, specify an absolute path: " + name + ":/var/backups/");
        }
        return new HostStorage(hosts.apply(SshSettings.of(name).named(name)), path);
    }

    private NodeLayout member(ClusterSpec cluster, String name) {
        MemberOwner.require(OwnerTask.KEEP_SNAPSHOTS, cluster, Map.of("member", name));
        NodeSpec member = cluster.member(name).orElseThrow();
        return new NodeLayout(
                cluster, member, hosts.apply(HostSettings.of(cluster, member)), MemberSettings.State.EXISTING, true);
    }

    private static Path scheduled(NodeLayout member) throws InterruptedException {
        return ScheduleStatus.of(member)
                .map(status -> Path.of(status.directory()))
                .orElse(ScheduleLayout.defaultDirectory(member.spec().name()));
    }

    /**
     * The snapshot that {@code word} names. If it ends with a slash or a colon, that is the newest one of the directory that is not
     * of an emptied cluster.
     *
     * @param notes is told if newer ones are skipped
     * @throws OperatorException if there is none
     */
    public Found snapshot(String word, Consumer<String> notes) throws InterruptedException {
        Path local = Path.of(directoryPath.resolved(word));
        if (Files.isRegularFile(local)) {
            return new Found(
                    new LocalStorage(local.resolveSibling("")),
                    SnapshotFaults.reading(local, () -> StoredSnapshot.of(local)));
        }
        String name = word.substring(nameStart(word));
        Optional<Found> scheduled =
                ScheduledSnapshots.isName(word) ? scheduled().named(word) : Optional.empty();
        if (scheduled.isPresent()) {
            return scheduled.get();
        }
        SnapshotStorage storage = directory(word.substring(0, nameStart(word)));
        if (storage instanceof LocalStorage && !name.isEmpty() && !Files.exists(local)) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    Quoting.of(word) + " does not exist",
                    "check the path; use snapshot list to see the snapshots in a directory");
        }
        List<StoredSnapshot> all = storage.newestFirst();
        return (name.isEmpty()
                        ? newest(storage, all, notes)
                        : all.stream()
                                .filter(snapshot -> snapshot.name().equals(name))
                                .findFirst())
                .map(snapshot -> new Found(storage, snapshot))
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.ERROR,
                        "there is no complete snapshot at " + storage.location(name),
                        "use snapshot list to see the snapshots in a directory; to copy the newest one, end the"
                                + " directory name with /"));
    }

    private Optional<StoredSnapshot> newest(SnapshotStorage storage, List<StoredSnapshot> all, Consumer<String> notes) {
        Optional<StoredSnapshot> newest = DataLoss.withoutEmptied(all, directoryPath.revisionRecord()).stream()
                .findFirst();
        if (newest.isPresent() && !newest.get().equals(all.getFirst())) {
            notes.accept(
                    "warning: the snapshots after %s are skipped, because the cluster had lost its data by then; to use the newest of them, specify %s"
                            .formatted(
                                    newest.get().name(),
                                    Quoting.of(storage.location(all.getFirst().name()))));
        }
        return newest;
    }

    /** Opens the snapshot that {@code word} names. One on a host or in a bucket is fetched first. */
    public OpenedSnapshot open(String word) throws InterruptedException {
        Optional<Found> found = elsewhere(word);
        return found.isPresent() ? fetch(found.get()) : directoryPath.open(word);
    }

    public OpenedSnapshot fetch(Found found) throws InterruptedException {
        return OpenedSnapshot.fetched(found.storage(), found.snapshot(), directoryPath.stateDirectory());
    }

    /** The snapshot on a host or in a bucket that {@code word} names; empty if it names a file on this machine. */
    public Optional<Found> elsewhere(String word) throws InterruptedException {
        if (Files.exists(Path.of(directoryPath.resolved(word)))
                || !(isElsewhere(word) || ScheduledSnapshots.isName(word))) {
            return Optional.empty();
        }
        return Optional.of(snapshot(word, _ -> {}));
    }

    /**
     * {@code found} as the host of {@code member} reads it; empty if it is on another host, or in storage that has no temporary links.
     *
     * @throws OperatorException if the host cannot read it
     */
    public Optional<RemoteSnapshot> seenFrom(ClusterSpec cluster, String member, Found found)
            throws InterruptedException {
        StoredSnapshot stored = found.snapshot();
        return switch (found.storage()) {
            case HostStorage(Host host, Path directory)
            when host.name().equals(member) && isInUse(cluster) && !isAmongData(cluster, member, directory) ->
                Optional.of(RemoteSnapshot.onHost(host, directory.resolve(stored.name()), stored.size()));
            case RcloneStorage bucket ->
                bucket.temporaryLink(stored.name())
                        .map(url -> RemoteSnapshot.atUrl(
                                member(cluster, member).host(), Path.of(found.location()), url, stored.size()));
            default -> Optional.empty();
        };
    }

    /** A recovery moves such a file aside, so an interrupted one would not find it again. */
    private boolean isAmongData(ClusterSpec cluster, String member, Path directory) {
        return member(cluster, member).node().stateDirectories().stream().anyMatch(directory::startsWith);
    }

    /** The names of hosts are those of the cluster in use. */
    private boolean isInUse(ClusterSpec cluster) {
        return clusters.fileInUse()
                .map(file -> clusters.cluster(file).spec())
                .filter(used -> used.members().equals(cluster.members()))
                .isPresent();
    }

    /** A missing file such as {@code 10:42.db} is not taken for one on a host. */
    private boolean isElsewhere(String word) {
        Matcher remote = REMOTE.matcher(word);
        return remote.matches()
                && (word.startsWith(RcloneStorage.PREFIX)
                        || remote.group(2).startsWith("/")
                        || clusters.fileInUse()
                                .map(file -> clusters.cluster(file).spec())
                                .flatMap(spec -> spec.member(remote.group(1)))
                                .isPresent());
    }

    /** Asks the hosts of the cluster in use. */
    public ScheduledSnapshots scheduled() throws InterruptedException {
        Optional<ClusterSpec> cluster = clusters.fileInUse()
                .map(file -> clusters.cluster(file).spec())
                .filter(spec -> MemberOwner.of(spec).allows(OwnerTask.KEEP_SNAPSHOTS));
        if (cluster.isEmpty() || clusters.hasOtherEndpoints()) {
            return new ScheduledSnapshots(List.of(), List.of());
        }
        return ScheduledSnapshots.of(
                cluster.get(),
                new InstalledServices(new ClusterDirectory(
                        directoryPath.stateDirectory().cluster(cluster.get().name()))),
                name -> member(cluster.get(), name),
                rclone);
    }
}
