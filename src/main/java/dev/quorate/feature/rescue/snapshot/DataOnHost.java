package dev.quorate.feature.rescue.snapshot;

import dev.quorate.adapter.remote.FileFacts;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.backup.destination.SnapshotLocations;
import dev.quorate.backup.salvage.DataCopy;
import dev.quorate.backup.snapshot.HostDownload;
import dev.quorate.backup.snapshot.HostStorage;
import dev.quorate.backup.snapshot.RcloneStorage;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.format.snapshot.SnapshotFaults;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A data directory that {@code snapshot copy} reads over SSH. */
record DataOnHost(String name, Host host, Path directory) {

    /** Empty unless {@code word} is {@code HOST:/DIRECTORY}, and that has a database. With a final slash, it means a snapshot. */
    static Optional<DataOnHost> of(String word, SnapshotLocations locations) throws InterruptedException {
        if (!word.matches("[^/]+:/.*[^/]")
                || word.startsWith(RcloneStorage.PREFIX)
                || word.contains("://")
                || Files.exists(Path.of(word))) {
            return Optional.empty();
        }
        return locations.directory(word) instanceof HostStorage(Host host, Path directory)
                        && host.files()
                                .stat(directory)
                                .filter(found -> found.kind() != FileFacts.Kind.FILE)
                                .isPresent()
                        && host.files().exists(directory.resolve("member"))
                ? Optional.of(new DataOnHost(word, host, directory))
                : Optional.empty();
    }

    /** @throws OperatorException if its files change meanwhile */
    DataCopy fetch(Path work) throws InterruptedException {
        List<String> before = files();
        try {
            Path member = Files.createTempDirectory(work, "host").resolve("member");
            for (String line : before) {
                String[] words = line.split(" ", 3);
                Path local = member.resolve(words[2]);
                Files.createDirectories(local.resolveSibling(""));
                try (OutputStream out = Files.newOutputStream(local)) {
                    HostDownload.copy(host, directory.resolve("member").resolve(words[2]), out);
                }
                Files.setLastModifiedTime(local, FileTime.from(new BigDecimal(words[0]).longValue(), TimeUnit.SECONDS));
            }
            if (!files().equals(before)) {
                throw OperatorException.of(
                        ExitCode.ERROR,
                        name + " changed while it was being read",
                        "if etcd is running on this directory, stop it first, or use snapshot save");
            }
            return new DataCopy(name, member, member.resolve("wal"));
        } catch (IOException e) {
            throw SnapshotFaults.unwritable(work, e);
        }
    }

    /** The time, size and name of each of etcd's files. */
    private List<String> files() throws InterruptedException {
        return host.output(ShellCommand.reads(
                        "find",
                        "-L",
                        directory.resolve("member"),
                        "-maxdepth",
                        "2",
                        "-type",
                        "f",
                        "-printf",
                        "%T@ %s %P\\n"))
                .lines()
                .filter(line -> line.matches(
                        "[\\d.]+ \\d+ (snap/(db|[\\p{XDigit}-]+\\.snap(\\.db)?)|wal/[\\p{XDigit}-]+\\.wal)"))
                .sorted()
                .toList();
    }
}
