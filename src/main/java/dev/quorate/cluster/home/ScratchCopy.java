package dev.quorate.cluster.home;

import dev.quorate.base.files.PrivateFiles;
import dev.quorate.cluster.state.JournalFile;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.model.spec.file.ClusterFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/**
 * Stands in for what a cluster's directory has copied from the hosts: the journal, the login, and the cluster file if there is none yet. A
 * preview updates this instead of the real files, and so shows the plan that the command would run.
 *
 * @param scratch an empty directory, which the caller deletes
 */
public record ScratchCopy(ClusterDirectory original, Path scratch) {

    private static final ScopedValue<ScratchCopy> CURRENT = ScopedValue.newInstance();

    /** Where the running command has the copied files of the cluster in {@code directory}. */
    static Path placeOf(Path directory) {
        return CURRENT.isBound() && CURRENT.get().original.directory().equals(directory)
                ? CURRENT.get().scratch
                : directory;
    }

    /** The saved cluster file, or the scratch one if there is none yet. */
    static Path clusterFile(ClusterDirectory cluster) {
        Path saved = cluster.directory().resolve(ClusterFile.NAME);
        return Files.exists(saved) ? saved : cluster.copies().resolve(ClusterFile.NAME);
    }

    /** Whether a scratch file stands in for {@code file}. */
    static boolean replaces(ClusterDirectory cluster, Path file) {
        return cluster.isScratch()
                && file.startsWith(cluster.directory())
                && Files.exists(cluster.copies().resolve(cluster.directory().relativize(file)));
    }

    /** Fills the scratch directory with the present files. Their times are kept, because records are compared by them. */
    public ClusterDirectory create() throws IOException {
        List<Path> files = Stream.concat(
                        Stream.of(StateFile.values())
                                .flatMap(kind -> original.files(kind).stream())
                                .map(JournalFile::path),
                        Stream.of(original.memberAuthority(), original.memberCertificate(), original.memberKey()))
                .filter(Files::isRegularFile)
                .toList();
        for (Path file : files) {
            Path copy = scratch.resolve(original.copies().relativize(file));
            PrivateFiles.createDirectory(copy.resolveSibling(""));
            Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES);
        }
        return new ClusterDirectory(original.directory(), scratch);
    }

    /** Runs {@code command}, which finds the scratch files when it opens the cluster's directory. */
    public void run(CommandSpec.Handler command, Invocation invocation) throws Exception {
        ScopedValue.where(CURRENT, this).call(() -> {
            command.run(invocation);
            return invocation;
        });
    }
}
