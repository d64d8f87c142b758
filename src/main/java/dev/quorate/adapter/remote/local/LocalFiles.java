package dev.quorate.adapter.remote.local;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.FileFacts;
import dev.quorate.adapter.remote.HostFiles;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.AtomicFile;
import dev.quorate.base.files.Sha256;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The files of the local machine. Only files below the root of the host can be changed. */
record LocalFiles(String host, Path root) implements HostFiles {

    /** A file operation that may fail. */
    @FunctionalInterface
    interface Attempt<T> {
        T make() throws IOException;
    }

    @Override
    public Optional<FileFacts> stat(Path path) {
        return attempt("inspect", path, () -> {
            try {
                PosixFileAttributes attributes =
                        Files.readAttributes(path, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
                return Optional.of(facts(attributes));
            } catch (NoSuchFileException e) {
                return Optional.empty();
            }
        });
    }

    private static FileFacts facts(PosixFileAttributes attributes) {
        FileAccess.Owner owner = new FileAccess.Owner(
                attributes.owner().getName(), attributes.group().getName());
        return new FileFacts(kindOf(attributes), attributes.size(), Modes.of(attributes.permissions()), owner);
    }

    private static FileFacts.Kind kindOf(PosixFileAttributes attributes) {
        if (attributes.isRegularFile()) {
            return FileFacts.Kind.FILE;
        }
        if (attributes.isDirectory()) {
            return FileFacts.Kind.DIRECTORY;
        }
        return attributes.isSymbolicLink() ? FileFacts.Kind.LINK : FileFacts.Kind.OTHER;
    }

    @Override
    public byte[] read(Path path) {
        return attempt("read", path, () -> Files.readAllBytes(path));
    }

    @Override
    public String sha256(Path path) {
        return attempt("read", path, () -> Sha256.ofFile(path));
    }

    @Override
    public List<String> list(Path directory) {
        return attempt("list", directory, () -> {
            try (Stream<Path> entries = Files.list(directory)) {
                return entries.map(entry -> String.valueOf(entry.getFileName()))
                        .sorted()
                        .toList();
            } catch (NoSuchFileException | NotDirectoryException _) {
                return List.of();
            }
        });
    }

    @Override
    public void write(Path path, byte[] content, FileAccess access) {
        change("write", path, () -> {
            AtomicFile.write(path, content, draft -> give(draft, access));
            return path;
        });
    }

    @Override
    public void upload(Path local, Path path, FileAccess access) {
        change("write", path, () -> {
            AtomicFile.replace(path, draft -> {
                Files.copy(local, draft);
                give(draft, access);
            });
            return path;
        });
    }

    @Override
    public void link(Path local, Path path) {
        change("write", path, () -> {
            Files.createDirectories(path.resolveSibling(""));
            AtomicFile.replace(path, draft -> linkOrCopy(local.toRealPath(), draft));
            return path;
        });
    }

    /** Copies if a hard link is not possible: on another file system, or for a file of another user. */
    private static void linkOrCopy(Path local, Path path) throws IOException {
        try {
            Files.createLink(path, local);
        } catch (IOException | UnsupportedOperationException e) {
            Files.copy(local, path, StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    @Override
    public void makeDirectory(Path path, FileAccess access) {
        change("create directory", path, () -> {
            Files.createDirectories(path);
            return give(path, access);
        });
    }

    @Override
    public void setAccess(Path path, FileAccess access) {
        change("change the owner or mode of", path, () -> give(path, access));
    }

    private static Path give(Path path, FileAccess access) throws IOException {
        if (access.owner().isPresent()) {
            giveTo(path, access.owner().get());
        }
        return Files.setPosixFilePermissions(path, Modes.permissions(access.mode()));
    }

    private static void giveTo(Path path, FileAccess.Owner owner) throws IOException {
        UserPrincipalLookupService names = path.getFileSystem().getUserPrincipalLookupService();
        PosixFileAttributeView view =
                Files.getFileAttributeView(path, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
        view.setOwner(names.lookupPrincipalByName(owner.user()));
        view.setGroup(names.lookupPrincipalByGroupName(owner.group()));
    }

    @Override
    public void rename(Path from, Path to) {
        change("rename", from, () -> {
            if (Files.exists(to, LinkOption.NOFOLLOW_LINKS)) {
                throw new FileAlreadyExistsException(to.toString());
            }
            return Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        });
    }

    @Override
    public void delete(Path path) {
        change("delete", path, () -> {
            if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
                return path;
            }
            try (Stream<Path> all = Files.walk(path)) {
                for (Path each : all.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(each);
                }
            }
            return path;
        });
    }

    /** Refuses a path outside the root: if the host is only a directory, the change would affect the machine itself. */
    private <T> T change(String verb, Path path, Attempt<T> attempt) {
        if (!path.startsWith(root)) {
            throw new IllegalStateException("%s of %s is not below %s".formatted(path, host, root));
        }
        return attempt(verb, path, attempt);
    }

    private <T> T attempt(String verb, Path path, Attempt<T> attempt) {
        try {
            return attempt.make();
        } catch (ClosedByInterruptException e) {
            Thread.interrupted(); // the exception now stands for it, and the runner has yet to look at the members
            throw new Interruption(e);
        } catch (IOException e) {
            String what = "cannot %s %s on %s: %s".formatted(verb, path, host, Reasons.of(e));
            throw OperatorException.of(ExitCode.IO, what, e);
        }
    }
}
