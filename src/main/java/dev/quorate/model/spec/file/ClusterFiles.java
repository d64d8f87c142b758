package dev.quorate.model.spec.file;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The cluster files the console keeps: one in the directory of each cluster.
 *
 * @param directory contains one directory for each cluster
 */
public record ClusterFiles(Path directory) {

    /** The name of the sandbox. */
    public static final String PRACTICE = "sandbox";

    /** The file of the cluster called {@code name}, whether or not it exists. */
    public Path of(String name) {
        if (name.isEmpty() || name.startsWith(".") || name.contains("/")) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "\"" + name + "\" is not a valid cluster name",
                    "use only letters, digits, '.', '_' and '-'; to specify a file, use --file");
        }
        return directory.resolve(name).resolve(ClusterFile.NAME);
    }

    public boolean has(String name) {
        return Files.isRegularFile(of(name));
    }

    /** The names of the clusters that have a file, sorted. */
    public List<String> names() {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> directories = Files.list(directory)) {
            return directories
                    .filter(each -> Files.isRegularFile(each.resolve(ClusterFile.NAME)))
                    .map(each -> each.getFileName().toString())
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "cannot read " + directory + ": " + e.getMessage());
        }
    }

    /** The name of the cluster that {@code file} belongs to. */
    public static String nameOf(Path file) {
        Path directory = file.toAbsolutePath().getParent();
        return directory == null ? "" : String.valueOf(directory.getFileName());
    }

    /**
     * The file of the cluster {@code inUse}, empty if it has none. If no cluster is in use, the only cluster file; the
     * sandbox is ignored if there are others.
     */
    public Optional<Path> meant(Optional<String> inUse) {
        if (inUse.isPresent()) {
            return inUse.filter(this::has).map(this::of);
        }
        List<String> all = names();
        List<String> serious =
                all.stream().filter(name -> !name.equals(PRACTICE)).toList();
        List<String> candidates = serious.isEmpty() ? all : serious;
        return candidates.size() == 1 ? Optional.of(of(candidates.getFirst())) : Optional.empty();
    }
}
