package dev.quorate.cluster.node;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.FileChange;
import dev.quorate.adapter.remote.FileFacts;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.kernel.plan.Change;
import dev.quorate.model.nodeconfig.Setting;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A directory with state of a member, and the directories that are created for it on the same file system, so that a rename
 * moves data between them. A mount point, or the target of a link, stays where it is: only its content is moved or deleted.
 *
 * @param path where the directory really is
 * @param mark a timestamp, part of the new names
 */
public record MemberStorage(Node node, Path path, Kind kind, String mark) {

    /** How the member's path leads to the directory. */
    public enum Kind {
        PLAIN,
        /** The target of a link, or a directory that must stay because of its owner or of other files in it. The other directories are next to it. */
        LINKED,
        /** A mount point, a link to one, or a directory of a container, which may be all of its volume. The other directories are inside it. */
        MOUNTED
    }

    private static final ShellScript MOVE = ShellScript.file("move-content", "move the data aside");
    /** The readlink of busybox has no {@code -m}. */
    private static final ShellScript RESOLVE = new ShellScript(
            "follow symbolic links",
            "for path; do readlink -m -- \"$path\" 2>/dev/null || readlink -f -- \"$path\" || exit; done");

    private static final String GIVE = "chown -hR root:root -- \"$1\" && chmod u+rwX,go= -- \"$1\"";
    private static final Set<String> OF_THE_FILE_SYSTEM = Set.of("lost+found");
    /** An entry of a volume with the locks and records of Quorate. */
    public static final String RECORDS = ".quorate";

    private static final String PARKED = ".parked-";
    private static final String RESTORED = ".restored-";
    private static final String COPIED = ".copy-";
    private static final String STARTED_EMPTY = "started-without-data";

    /** The data directory of {@code node}, then that of its write-ahead log if it is elsewhere. */
    public static List<MemberStorage> of(Node node, String mark) throws InterruptedException {
        List<MemberStorage> directories = new ArrayList<>();
        for (Path path : logInData(node).isPresent() ? List.of(node.dataDirectory()) : node.stateDirectories()) {
            directories.add(at(node, path, mark));
        }
        return directories;
    }

    private static MemberStorage at(Node node, Path path, String mark) throws InterruptedException {
        Isolation isolation = node.runtime().isolation();
        try (var mountPoint = node.host().ask(() -> isolation.isVolume(node, path))) {
            Path real = real(node.host(), path);
            if (path.equals(node.dataDirectory()) && node.runtime().data().parksBesideData(node)) {
                return new MemberStorage(node, real, Kind.LINKED, mark);
            }
            boolean mounted = real.equals(path) ? mountPoint.get() : isolation.isVolume(node, real);
            Kind unmounted = real.equals(path) && needed(node).isEmpty() ? Kind.PLAIN : Kind.LINKED;
            return new MemberStorage(node, real, mounted ? Kind.MOUNTED : unmounted, mark);
        }
    }

    /** The path of the member's {@code wal-dir} within its data directory; empty unless it is there, by its name or through a link. */
    public static Optional<Path> logInData(Node node) throws InterruptedException {
        Optional<Path> log = node.settings().path(Setting.WAL_DIR);
        if (node.stateDirectories().size() == 1) {
            return log.map(node.dataDirectory()::relativize);
        }
        List<Path> real = node.output(RESOLVE.reads(node.dataDirectory(), log.orElseThrow()))
                .lines()
                .map(Path::of)
                .toList();
        return real.getLast().startsWith(real.getFirst())
                ? Optional.of(real.getFirst().relativize(real.getLast()))
                : Optional.empty();
    }

    /** A file or a directory of the member that is known to be neither a mount point nor a link to follow. */
    public static MemberStorage plain(Node node, Path path, String mark) {
        return new MemberStorage(node, path, Kind.PLAIN, mark);
    }

    /** Where etcd is run on the data of {@code node} during a recovery. */
    public static Path workDirectory(Node node) throws InterruptedException {
        return of(node, "survivor").getFirst().copied();
    }

    /** Those of {@link #of} that have state. */
    public static List<MemberStorage> filled(Node node, String mark) throws InterruptedException {
        List<MemberStorage> filled = new ArrayList<>();
        try (var inData = node.host().ask(plain(node, node.dataDirectory(), mark)::state)) {
            for (MemberStorage storage : of(node, mark)) {
                List<String> state = storage.path().equals(node.dataDirectory()) ? inData.get() : storage.state();
                if (!state.isEmpty()) {
                    filled.add(storage);
                }
            }
        }
        return filled;
    }

    /** The directory that {@code path} leads to: next to a symbolic link, there may be another file system. */
    private static Path real(Host host, Path path) throws InterruptedException {
        Optional<FileFacts> facts = host.files().stat(path);
        if (facts.filter(found -> found.kind() == FileFacts.Kind.LINK).isEmpty()) {
            return path;
        }
        CommandResult target = host.run(RESOLVE.reads(path));
        return Path.of(target.orThrow().text().strip());
    }

    /** Where the old data is moved. */
    public Path parked() {
        return beside(PARKED);
    }

    /** The marks of everything that has been moved aside from this directory. */
    public List<String> parkedMarks() throws InterruptedException {
        Path unmarked = marked("").parked();
        String start = unmarked.getFileName().toString();
        return node.files().list(unmarked.resolveSibling("")).stream()
                .filter(name -> name.startsWith(start))
                .map(name -> name.substring(start.length()))
                .toList();
    }

    public MemberStorage marked(String other) {
        return new MemberStorage(node, path, kind, other);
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
        return kind == Kind.MOUNTED ? path.resolve(sign + mark) : path.resolveSibling(path.getFileName() + sign + mark);
    }

    /** The entries that are state of the member. */
    public List<String> state() throws InterruptedException {
        return node.files().list(path).stream()
                .filter(name -> isState(name) && !needed(node).contains(name))
                .toList();
    }

    /** The entries of the data directory with certificates, the configuration or other files without which the member could not start. */
    private static Set<String> needed(Node node) {
        Path data = node.dataDirectory();
        Stream<Path> named = node.settings().values().entrySet().stream()
                .filter(setting -> !setting.getKey().equals(Setting.WAL_DIR)
                        && setting.getValue().startsWith(data + "/"))
                .map(setting -> Path.of(setting.getValue()));
        return Stream.concat(
                        named,
                        Stream.of(node.configuration().file(), node.program().etcd()))
                .filter(file -> file.startsWith(data) && !file.equals(data) && !file.startsWith(node.data()))
                .map(file -> data.relativize(file).getName(0).toString())
                .collect(Collectors.toSet());
    }

    /** The changes of {@link #park}, as a plan shows them. */
    public List<Change> parkingChanges() {
        String move = kind == Kind.PLAIN
                ? "rename " + path + " to " + parked()
                : "move the contents of " + path + " to " + parked();
        Change kept = new Change.KeepingChange(move, "old data", parked());
        return node.owner().isPresent()
                ? List.of(kept, Change.of("chown -R root:root " + parked() + ", so that only root can read it"))
                : List.of(kept);
    }

    /**
     * Moves the state aside, where only root can read it: its owner may be removed later, and the next account with the same
     * id would own it. Files of the user who runs the console keep their owner.
     */
    public void park() throws InterruptedException {
        node.host().changeFiles(parking());
    }

    /** What {@link #park} does. */
    public List<FileChange> parking() throws InterruptedException {
        FileChange move = new FileChange.Rename(path, parked());
        if (kind != Kind.PLAIN) {
            Object[] words =
                    Stream.concat(Stream.of(path, parked()), state().stream()).toArray();
            move = new FileChange.Run(
                    MOVE.changes(words).called("move the contents of %s to %s".formatted(path, parked())));
        }
        return node.owner().isPresent() ? List.of(move, new FileChange.Run(giving(parked()))) : List.of(move);
    }

    public static ShellCommand giving(Path parked) {
        return ShellCommand.changes("sh", "-c", GIVE, "give", parked).called("give " + parked + " to root");
    }

    /** What to tell the operator after {@link #park}. */
    public String parkingNote() {
        return "%s%s was moved to %s%s"
                .formatted(
                        kind == Kind.PLAIN ? "" : "everything in ",
                        path,
                        parked(),
                        node.owner().isPresent() ? ", which only root can read" : "");
    }

    /**
     * Creates {@link #staged}. If that is inside the member's directory and that is missing, it is created for the member's user: the member
     * could not start in a directory of root's.
     */
    public List<FileChange> staging() throws InterruptedException {
        FileChange own = new FileChange.MakeDirectory(staged(), FileAccess.PRIVATE_DIRECTORY);
        return kind == Kind.MOUNTED && !node.files().exists(path) ? List.of(creation(), own) : List.of(own);
    }

    private FileChange creation() throws InterruptedException {
        return new FileChange.MakeDirectory(path, DataOwner.of(node).directory());
    }

    /** Moves the state aside entry by entry, so that a swap can be continued after any interruption. */
    public List<FileChange> clearing() throws InterruptedException {
        return movingAside(state());
    }

    /** For a swap that is continued: moves aside only what is in the way of the entries that are left in {@code source}. */
    public List<FileChange> clearingFor(Path source) throws InterruptedException {
        return movingAside(
                state().stream().filter(node.files().list(source)::contains).toList());
    }

    /** Moves the entries of {@code source} to the member's directory, which must have been cleared by then. */
    public List<FileChange> fillingFrom(Path source) throws InterruptedException {
        List<FileChange> changes = new ArrayList<>();
        NodeDirectory wanted = NodeDirectory.own(path, node.access(FileAccess.PRIVATE_DIRECTORY));
        if (!node.adopted()
                || node.files().stat(path).filter(wanted.asShared()::accepts).isEmpty()) {
            changes.add(creation());
        }
        changes.addAll(moving(node.files().list(source), source, path));
        return changes;
    }

    /**
     * If the host restarted after an interruption, its member was started without data and has written some again, which
     * must not mix with the old.
     */
    private List<FileChange> movingAside(List<String> old) throws InterruptedException {
        if (old.isEmpty()) {
            return List.of();
        }
        boolean again = node.files().list(parked()).stream().anyMatch(old::contains);
        Path target = again ? parked().resolve(STARTED_EMPTY) : parked();
        FileChange directory = new FileChange.MakeDirectory(target, FileAccess.PRIVATE_DIRECTORY);
        return Stream.concat(Stream.of(directory), moving(old, path, target).stream())
                .toList();
    }

    private static List<FileChange> moving(List<String> names, Path from, Path to) {
        return names.stream()
                .<FileChange>map(name -> new FileChange.Rename(from.resolve(name), to.resolve(name)))
                .toList();
    }

    /** What {@link #purge} deletes. Data that was moved aside earlier is not part of it. */
    public List<Path> purged() throws InterruptedException {
        if (kind == Kind.PLAIN) {
            return node.files().exists(path) ? List.of(path) : List.of();
        }
        return state().stream().map(path::resolve).toList();
    }

    public void purge() throws InterruptedException {
        for (Path each : purged()) {
            node.run(ShellCommand.changes("rm", "-rf", "--", each)).orThrow();
        }
    }

    /** Whether {@code name} is that of something that was moved aside. */
    public static boolean isParked(String name) {
        return name.contains(PARKED);
    }

    /** Whether {@code name}, an entry of the directory, is state of the member. */
    public static boolean isState(String name) {
        return !OF_THE_FILE_SYSTEM.contains(name)
                && !name.equals(RECORDS)
                && Stream.of(PARKED, RESTORED, COPIED).noneMatch(name::startsWith);
    }
}
