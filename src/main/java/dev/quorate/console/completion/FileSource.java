package dev.quorate.console.completion;

import dev.quorate.base.environment.UserHome;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.output.Quoting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Completes file names, one directory at a time. Hidden files are included once a dot is typed. Only directories are
 * proposed if a directory is expected, and only files with the length of a snapshot if a snapshot is expected.
 */
record FileSource(CompletionKind kind) implements CompletionSource {

    /** Of files whose names begin as typed, no more than this are examined. */
    private static final int MAX_COUNT = 2000;

    @Override
    public Proposals propose(String typed) {
        String directory = typed.substring(0, typed.lastIndexOf('/') + 1);
        String name = typed.substring(directory.length());
        try (Stream<Path> files = Files.list(path(directory))) {
            List<Path> named =
                    files.filter(file -> isNamed(file, name)).limit(MAX_COUNT).toList();
            List<Proposal> proposals = named.stream()
                    .filter(file -> Files.isDirectory(file) || fits(file))
                    .map(file -> proposal(directory, file))
                    .filter(FileSource::keepsItsMeaning)
                    .sorted()
                    .toList();
            return new Proposals(proposals, named.size() < MAX_COUNT);
        } catch (IOException | UncheckedIOException | InvalidPathException e) {
            return Proposals.NONE;
        }
    }

    private static Path path(String directory) {
        if (directory.startsWith("~/")) {
            return Path.of(UserHome.ofThisProcess() + directory.substring(1));
        }
        return Path.of(directory.isEmpty() ? "." : directory);
    }

    /** In quotes, {@code ~} is not the home directory. */
    private static boolean keepsItsMeaning(Proposal file) {
        return !file.value().startsWith("~/") || Quoting.of(file.value()).equals(file.value());
    }

    private static boolean isNamed(Path file, String name) {
        String own = file.getFileName().toString();
        boolean shown = !own.startsWith(".") || name.startsWith(".");
        return shown && own.startsWith(name);
    }

    private boolean fits(Path file) {
        return switch (kind) {
            case DIRECTORY -> false;
            case SNAPSHOT -> looksLikeSnapshot(file);
            default -> true;
        };
    }

    /** A snapshot is a database, whose length is a multiple of 512, followed by its SHA-256 hash of 32 bytes. */
    private static boolean looksLikeSnapshot(Path file) {
        try {
            return Files.size(file) % 512 == 32;
        } catch (IOException e) {
            return false;
        }
    }

    private static Proposal proposal(String directory, Path file) {
        String path = directory + file.getFileName();
        return Files.isDirectory(file) ? Proposal.part(path + "/") : Proposal.of(path);
    }
}
