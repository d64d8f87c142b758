package dev.quorate.feature.rescue.backups;

import dev.quorate.backup.snapshot.LocalStorage;
import dev.quorate.feature.rescue.backups.BackupScenario.Event;
import dev.quorate.testing.etcd.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A directory on a disk that can disappear, fill up or refuse deletions. */
final class DirectoryDestination implements Destination {

    private final Path parent;
    private final Path away;
    private final boolean mounted;
    private Event fault = Event.FAULTS_END;

    /** @param mounted whether it gets a file system of its own, which needs root */
    DirectoryDestination(Path directory, boolean mounted) throws IOException {
        this.parent = directory.resolve("mounts");
        this.away = directory.resolve("unmounted");
        this.mounted = mounted;
        Files.createDirectories(parent.resolve("disk"));
        if (mounted) {
            shell("mount -t tmpfs -o size=1g backup disk");
        }
    }

    @Override
    public String location() {
        return parent.resolve("disk/backup").toString();
    }

    @Override
    public Map<String, String> environment() {
        return Map.of();
    }

    @Override
    public void setFault(Event next) throws IOException {
        switch (fault) {
            case ABSENT -> {
                Files.delete(parent);
                Files.move(away, parent);
            }
            case FULL -> shell("mount -o remount,size=1g disk");
            case APPEND_ONLY -> shell("chattr -a disk/backup");
            default -> {}
        }
        fault = next;
        switch (fault) {
            case ABSENT -> {
                Files.move(parent, away);
                Files.createFile(parent); // An agent that starts must not create the directory again.
            }
            case FULL ->
                shell("until mount -o remount,size=$(df -k --output=used disk | tr -dc 0-9)k disk; do :; done");
            case APPEND_ONLY -> shell("chattr +a disk/backup");
            default -> {}
        }
    }

    @Override
    public Path files() {
        return (fault == Event.ABSENT ? away : parent).resolve("disk/backup");
    }

    @Override
    public Set<String> names() {
        return new LocalStorage(files()).names();
    }

    @Override
    public void truncate(String name) throws IOException {
        byte[] whole = Files.readAllBytes(files().resolve(name));
        Files.write(files().resolve(name), Arrays.copyOf(whole, whole.length / 2));
    }

    private void shell(String command) {
        Shell.run(parent, List.of("timeout", "20", "sh", "-c", command));
    }

    @Override
    public void close() throws IOException {
        setFault(Event.FAULTS_END);
        if (mounted) {
            shell("umount --lazy disk");
        }
    }
}
