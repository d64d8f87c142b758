package dev.quorate.change.recovery.clients;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.WatchEvent;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.backup.snapshot.DownloadedSnapshot;
import dev.quorate.backup.snapshot.HostDownload;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.changes.AmendedSnapshot;
import dev.quorate.format.snapshot.SnapshotFaults;
import dev.quorate.format.snapshot.SnapshotFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The files on this machine with which one recovery pauses Patroni. Each appears when it is complete, and stays until the recovery ends. */
public final class PauseFiles {

    private static final ShellScript FIND_PATRONI =
            ShellScript.file("find-patroni", "search the data for Patroni's keys");
    private static final Duration MAX_SEARCH_TIME = Duration.ofMinutes(30);

    private final Path directory;
    private final String token;
    private final Function<SnapshotFile, ApplicationData> contents;

    /**
     * @param token of the recovery
     * @param contents reads a file, or remembers what it has read
     */
    public PauseFiles(ClusterDirectory cluster, String token, Function<SnapshotFile, ApplicationData> contents) {
        this.directory = directory(cluster);
        this.token = token;
        this.contents = contents;
    }

    private static Path directory(ClusterDirectory cluster) {
        return cluster.directory().toAbsolutePath().resolve("restore-paused");
    }

    /** Deletes the files of all recoveries of {@code cluster}. */
    public static void deleteAll(ClusterDirectory cluster) {
        Path directory = directory(cluster);
        if (!Files.isDirectory(directory)) {
            return;
        }
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
            Files.delete(directory);
        } catch (IOException e) {
            throw SnapshotFaults.unwritable(directory, e);
        }
    }

    /** What {@link #paused} changes. An earlier release, whose recovery may be continued, has left the leader of a standby cluster in its copy. */
    List<WatchEvent> changes(SnapshotFile source) {
        ApplicationData data = contents(source);
        if (data.patroni().stream().noneMatch(PatroniScope::isStandby) || !Files.exists(file("paused"))) {
            return data.pause();
        }
        List<Bytes> left = contents(new SnapshotFile(file("paused"))).pause().stream()
                .map(change -> change.keyValue().key())
                .toList();
        return data.pause().stream()
                .filter(change -> !left.contains(change.keyValue().key()))
                .toList();
    }

    private ApplicationData contents(SnapshotFile file) {
        return contents.apply(file);
    }

    /** The copy of data that was only on a host. */
    public Optional<SnapshotFile> downloaded() {
        return Optional.of(file("original")).filter(Files::exists).map(SnapshotFile::new);
    }

    /** Copies {@code data} from {@code host}, unless it certainly has no Patroni cluster. */
    void downloadIfNeeded(Host host, Path data, boolean databaseCopy) throws InterruptedException {
        String found = host.run(FIND_PATRONI.reads(data).within(MAX_SEARCH_TIME))
                .orThrow()
                .text();
        if (found.strip().equals("no")) {
            return;
        }
        if (databaseCopy) {
            DownloadedSnapshot.save(host, data, file("original"), _ -> {});
            return;
        }
        try {
            Path part = freePart();
            try (OutputStream out = Channels.newOutputStream(PrivateFiles.open(part))) {
                HostDownload.copy(host, data, out);
            }
            new SnapshotFile(part, Path.of(host.name() + ":" + data)).checkedDigest();
            Files.move(part, file("original"), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw SnapshotFaults.unwritable(directory, e);
        }
    }

    /** The copy of {@code source} in which Patroni is paused. Its new checksum would hide damage, so the old one is checked first. */
    synchronized Path paused(SnapshotFile source) {
        Path paused = file("paused");
        if (Files.exists(paused)) {
            return paused;
        }
        source.requireUnchanged();
        return SnapshotFaults.reading(source.shown(), () -> {
            try (BoltDatabase database = source.open()) {
                try {
                    Path part = freePart();
                    AmendedSnapshot.write(database, contents(source).pause(), part);
                    return Files.move(part, paused, StandardCopyOption.ATOMIC_MOVE);
                } catch (IOException e) {
                    throw SnapshotFaults.unwritable(paused, e);
                }
            }
        });
    }

    /** A name in the directory that no file has. */
    private Path freePart() throws IOException {
        PrivateFiles.createDirectory(directory);
        Path part = directory.resolve("incomplete.db");
        Files.deleteIfExists(part);
        return part;
    }

    private Path file(String name) {
        return directory.resolve(name + "-" + token + ".db");
    }
}
