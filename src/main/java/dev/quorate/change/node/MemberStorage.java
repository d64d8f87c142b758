package dev.quorate.change.node;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.FileFacts;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A directory with state of a member, and the directories that a recovery creates for it on the same file system, so that a
 * rename moves data between them. The directory itself stays, with its owner, mode and label.
 *
 * @param mounted whether it is a mount point: then the other directories are inside it
 * @param mark a timestamp, part of the new names
 */
public record MemberStorage(Path path, boolean mounted, String mark) {

    private static final Set<String> OF_THE_FILE_SYSTEM = Set.of("lost+found");
    private static final String PARKED = ".parked-";
    private static final String RESTORED = ".restored-";
    private static final String COPIED = ".copy-";

    /** The data directory of {@code node}, then that of its write-ahead log if it is elsewhere. */
    public static List<MemberStorage> of(Node node, String mark) throws InterruptedException {
        List<MemberStorage> directories = new ArrayList<>();
        for (Path path : node.stateDirectories()) {
            Path real = real(node.host(), path);
            boolean mounted = node.host()
                    .run(ShellCommand.reads("mountpoint", "-q", real))
                    .succeeded();
            directories.add(new MemberStorage(real, mounted, mark));
        }
        return directories;
    }

    /** The directory that {@code path} leads to: next to a symbolic link, there may be another file system. */
    private static Path real(Host host, Path path) throws InterruptedException {
        Optional<FileFacts> facts = host.files().stat(path);
        if (facts.filter(found -> found.kind() == FileFacts.Kind.LINK).isEmpty()) {
            return path;
        }
        CommandResult target = host.run(ShellCommand.reads("readlink", "-f", "--", path));
        return Path.of(target.orThrow().text().strip());
    }

    /** Where the old data is moved. */
    public Path parked() {
        return beside(PARKED);
    }

    /** Where the new data is until it takes the place of the old. */
    public Path staged() {
        return beside(RESTORED);
    }

    /** Where the data is copied to, to be read by etcd. */
    public Path copied() {
        return beside(COPIED);
    }

    private Path beside(String sign) {
        return mounted ? path.resolve(sign + mark) : path.resolveSibling(path.getFileName() + sign + mark);
    }

    /** Whether {@code name}, an entry of the directory, is state of the member. */
    public static boolean isState(String name) {
        return !OF_THE_FILE_SYSTEM.contains(name)
                && Stream.of(PARKED, RESTORED, COPIED).noneMatch(name::startsWith);
    }
}
