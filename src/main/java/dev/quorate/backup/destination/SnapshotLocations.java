package dev.quorate.backup.destination;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ssh.SshSettings;
import dev.quorate.backup.schedule.ScheduleLayout;
import dev.quorate.backup.schedule.ScheduleStatus;
import dev.quorate.backup.snapshot.HostStorage;
import dev.quorate.backup.snapshot.LocalStorage;
import dev.quorate.backup.snapshot.RcloneStorage;
import dev.quorate.backup.snapshot.SnapshotDirectory;
import dev.quorate.backup.snapshot.SnapshotStorage;
import dev.quorate.backup.snapshot.StoredSnapshot;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.cluster.node.HostSettings;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.format.snapshot.SnapshotFaults;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberSettings;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.ClusterFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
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
        SnapshotDirectory folder,
        ClusterChoice clusters,
        Function<SshSettings, Host> hosts,
        Function<String, SnapshotStorage> rclone) {

    private static final Pattern REMOTE = Pattern.compile("([^/]+):(.*)");

    /** A snapshot and where it is. */
    public record Found(SnapshotStorage storage, StoredSnapshot snapshot) {
        public String location() {
            return storage.location(snapshot.name());
        }
    }

    /** The directory that {@code word} names, else that of the cluster in use on this machine. */
    public SnapshotStorage directory(Optional<String> word) throws InterruptedException {
        return word.isPresent() ? directory(word.get()) : new LocalStorage(folder.created());
    }

    public SnapshotStorage directory(String word) throws InterruptedException {
        if (word.startsWith(RcloneStorage.PREFIX)) {
            return rclone.apply(RcloneStorage.remoteIn(word)
                    .orElseThrow(() -> OperatorException.of(
                            ExitCode.INVALID_INPUT,
                            "the location does not specify an rclone remote",
                            "use the form rclone:REMOTE:PATH; 'rclone listremotes' lists the remotes")));
        }
        if (word.matches("(s3|gs|https?)://.*")) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "URLs are not supported; object storage is accessed through rclone",
                    "create a remote with 'rclone config', then specify rclone:REMOTE:BUCKET/PATH");
        }
        if (Files.isRegularFile(Path.of(word))) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    word + " is a file, not a directory",
                    "specify a directory; snapshots keep their file names");
        }
        Matcher remote = REMOTE.matcher(word);
        return remote.matches() && !Files.exists(Path.of(word))
                ? onHost(remote.group(1), Path.of(remote.group(2)))
                : new LocalStorage(Path.of(word));
    }

    /** On the host of a member, a relative path begins at the directory of its schedule. */
    private SnapshotStorage onHost(String name, Path path) throws InterruptedException {
        Optional<ClusterSpec> cluster = clusters.fileInUse()
                .map(ClusterFile::load)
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
        if (!cluster.service().onHosts()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "member %s of %s runs on this machine, so it has no separate host".formatted(name, cluster.name()),
                    "specify a local directory");
        }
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
     * The snapshot that {@code word} names; the newest of a directory if it ends with a slash or a colon.
     *
     * @throws OperatorException if there is none
     */
    public Found snapshot(String word) throws InterruptedException {
        Path local = Path.of(folder.resolved(word));
        if (Files.isRegularFile(local)) {
            return new Found(
                    new LocalStorage(local.resolveSibling("")),
                    SnapshotFaults.reading(local, () -> StoredSnapshot.of(local)));
        }
        int start = word.lastIndexOf(word.contains("/") ? '/' : ':') + 1;
        String name = word.substring(start);
        SnapshotStorage storage = directory(word.substring(0, start));
        return storage.newestFirst().stream()
                .filter(snapshot -> name.isEmpty() || snapshot.name().equals(name))
                .findFirst()
                .map(snapshot -> new Found(storage, snapshot))
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.ERROR,
                        "there is no complete snapshot at " + storage.location(name),
                        "use snapshot list to see the snapshots in a directory; to copy the newest one, end the"
                                + " directory name with /"));
    }
}
