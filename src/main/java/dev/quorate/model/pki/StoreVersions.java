package dev.quorate.model.pki;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.Disk;
import dev.quorate.base.files.PrivateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The versions of a store's files, each in a hidden directory of its own, and {@code .current}, the link to the current version.
 * The names that people use are links through it: {@code etcd1.crt} points to {@code .current/etcd1.crt}.
 *
 * @param directory the store's directory
 */
record StoreVersions(Path directory) {

    private static final String PREFIX = ".version-";
    private static final Pattern VERSION = Pattern.compile(Pattern.quote(PREFIX) + "\\d{8}T\\d{6}\\.\\d{3}Z(-\\d+)?");
    private static final Path CURRENT = Path.of(".current");

    /**
     * A file in each version with the name of the version it replaces. The replaced files are renamed once the new version is
     * current.
     */
    private static final String REPLACES = ".replaces";

    /** Creates an empty version. It is not visible until it is published. */
    Path create(String stamp) throws IOException {
        Path version = directory.resolve(PREFIX + stamp);
        for (int count = 2; Files.exists(version); count++) {
            version = directory.resolve(PREFIX + stamp + "-" + count);
        }
        PrivateFiles.createDirectory(version);
        return version;
    }

    /** The current version; empty in a new directory and in one that another program wrote. */
    Optional<Path> current() throws IOException {
        Path link = visible(CURRENT.toString());
        if (!Files.isSymbolicLink(link)) {
            return Optional.empty();
        }
        Path target = Files.readSymbolicLink(link);
        if (target.getNameCount() != 1 || !VERSION.matcher(target.toString()).matches()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    link + " points to " + target + ", which is not a version of this PKI",
                    "the link was created by another program; delete the link, and check that the files in"
                            + " this directory belong to your PKI");
        }
        return Optional.of(visible(target.toString())).filter(DirectoryOperations::isDirectory);
    }

    /**
     * Makes {@code version} the current one. All files change at this moment.
     *
     * @param fresh names of the files in it that have not been flushed to disk yet
     */
    void publish(Path version, Collection<String> fresh) throws IOException {
        String replaced =
                current().map(present -> present.getFileName().toString()).orElse("");
        DirectoryOperations.draft(
                version.resolve(REPLACES), replaced.getBytes(StandardCharsets.UTF_8), DirectoryOperations.PRIVATE);
        List<Path> changed = new ArrayList<>(List.of(directory, version, version.resolve(REPLACES)));
        fresh.forEach(name -> changed.add(version.resolve(name)));
        Disk.flushAll(changed);
        count(version);
    }

    /** Whether a change was interrupted, before or after it was published. */
    boolean isInterrupted() throws IOException {
        return !versions(DirectoryOperations.list(directory))
                .equals(current().stream().toList());
    }

    /**
     * Deletes versions that were never published, and renames the files that the current version replaced. Can be interrupted
     * safely.
     */
    void tidy() throws IOException {
        if (current().isEmpty()) {
            recover();
        }
        Optional<Path> current = current();
        List<Path> present = DirectoryOperations.list(directory);
        dropWhatLeadsNowhere(present);
        for (Path version : versions(present)) {
            if (current.filter(version::equals).isPresent()) {
                continue;
            }
            if (current.isPresent()
                    && replacedBy(current.get()).equals(version.getFileName().toString())) {
                park(version, current.get());
            }
            DirectoryOperations.deleteDirectory(version);
        }
    }

    /**
     * Restores a directory that was copied without its links: the last complete version becomes the current one, as nothing else
     * has its keys. If the links were copied as plain files, those are used.
     */
    private void recover() throws IOException {
        if (Files.exists(visible(StoreIndex.FILE))) {
            return;
        }
        Optional<Path> last = versions(DirectoryOperations.list(directory)).stream()
                .filter(version -> Files.exists(version.resolve(REPLACES)))
                .max(Comparator.naturalOrder());
        if (last.isPresent()) {
            count(last.get());
            for (Path file : DirectoryOperations.listVisible(last.get())) {
                String name = file.getFileName().toString();
                if (!Files.exists(visible(name))) {
                    show(name);
                }
            }
        }
    }

    /** Points the link to {@code version}. Some programs copy a link to a directory as a directory; such a directory is renamed. */
    private void count(Path version) throws IOException {
        Path link = visible(CURRENT.toString());
        if (Files.isDirectory(link, LinkOption.NOFOLLOW_LINKS)) {
            String stamp = version.getFileName().toString().substring(PREFIX.length());
            Files.move(link, directory.resolve("current." + stamp));
        }
        DirectoryOperations.relink(link, version.getFileName());
        Disk.flush(directory);
    }

    /**
     * Deletes broken links. The link for a new name is created before its version is published, so that a certificate and its
     * key appear together. An interrupted change leaves such a link broken.
     */
    private void dropWhatLeadsNowhere(List<Path> present) throws IOException {
        for (Path link : present) {
            boolean unfinished = DirectoryOperations.isHidden(link)
                    && link.toString().endsWith(".new")
                    && Files.isSymbolicLink(link);
            if (unfinished || !DirectoryOperations.isHidden(link) && isOurs(link) && !Files.exists(link)) {
                Files.delete(link);
            }
        }
    }

    private void park(Path old, Path present) throws IOException {
        String stamp = present.getFileName().toString().substring(PREFIX.length());
        for (Path file : DirectoryOperations.listVisible(old)) {
            String name = file.getFileName().toString();
            if (!name.equals(StoreIndex.FILE) && !isSame(file, present.resolve(name))) {
                DirectoryOperations.park(file, directory, name, stamp);
            }
        }
        Disk.flush(directory);
    }

    private static boolean isSame(Path file, Path other) throws IOException {
        return Files.exists(other) && Files.isSameFile(file, other);
    }

    private static String replacedBy(Path version) throws IOException {
        return Files.readString(version.resolve(REPLACES));
    }

    /** Only the directories that are versions. Anything else with a similar name, such as a link, is ignored. */
    private static List<Path> versions(List<Path> present) {
        return present.stream().filter(StoreVersions::isVersion).toList();
    }

    private static boolean isVersion(Path path) {
        return VERSION.matcher(path.getFileName().toString()).matches() && DirectoryOperations.isDirectory(path);
    }

    /** The path by which people reach {@code name}, usually a link. */
    Path visible(String name) {
        return directory.resolve(name);
    }

    void show(String name) throws IOException {
        if (!isOurs(visible(name))) {
            DirectoryOperations.relink(visible(name), CURRENT.resolve(name));
        }
    }

    /** Whether {@code link} points into the current version. */
    boolean isOurs(Path link) throws IOException {
        return Files.isSymbolicLink(link)
                && Files.readSymbolicLink(link)
                        .equals(CURRENT.resolve(link.getFileName().toString()));
    }

    /**
     * Moves a file that another program put at {@code name} into the current version and leaves a link. The file can be read
     * at any time. A file that the version already has under that name is kept under a new one.
     */
    void adopt(String name, String stamp) throws IOException {
        Path file = visible(name);
        if (!Files.exists(file) || isOurs(file)) {
            return;
        }
        if (current().isEmpty()) {
            publish(create(stamp), List.of());
        }
        Path version = current().orElseThrow();
        Path inside = version.resolve(name);
        if (!isSame(file, inside)) {
            if (Files.exists(inside)) {
                DirectoryOperations.park(inside, directory, name, stamp);
                Files.delete(inside);
            }
            takeIn(file, inside);
            Disk.flush(version);
        }
        DirectoryOperations.relink(file, CURRENT.resolve(name));
    }

    private static void takeIn(Path file, Path inside) throws IOException {
        if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            Files.createLink(inside, file);
        } else {
            DirectoryOperations.draft(inside, Files.readAllBytes(file), Files.getPosixFilePermissions(file));
            Disk.flush(inside);
        }
    }
}
