package dev.quorate.backup.salvage;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.Host;
import dev.quorate.backup.snapshot.RestoreTool;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.binary.EtcdBinaries;
import dev.quorate.cluster.binary.EtcdProgram;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Finds etcd on this machine, and downloads it if it is missing. A newer minor version would write a snapshot that the cluster's own
 * version cannot restore.
 *
 * @param version only its minor version counts
 */
public record LocalSalvageTools(Host here, EtcdBinaries binaries, EtcdVersion version, Consumer<String> notes)
        implements SalvageTools {

    /** Looks for a program in one directory. */
    @FunctionalInterface
    private interface Search<T> {
        Optional<T> in(Path directory) throws InterruptedException;
    }

    @Override
    public Path etcd(Path unused) throws InterruptedException {
        return provided(
                "etcd",
                directory -> EtcdProgram.versionAt(here, directory.resolve("etcd"))
                        .filter(this::fits)
                        .map(_ -> directory.resolve("etcd")));
    }

    @Override
    public RestoreTool restoreTool(Path unused) throws InterruptedException {
        return provided(
                RestoreTool.nameIn(version),
                directory -> RestoreTool.in(directory, here).filter(tool -> fits(tool.version())));
    }

    @Override
    public Path provide(Path local, Path unused) {
        return local;
    }

    private boolean fits(EtcdVersion other) {
        return other.minorVersion().equals(version.minorVersion());
    }

    private <T> T provided(String name, Search<T> search) throws InterruptedException {
        Optional<T> found = find(search);
        Optional<EtcdVersion> release = EtcdBinaries.releaseOf(version);
        if (found.isEmpty() && release.isPresent()) {
            binaries.download(release).ifPresent(notes);
            binaries.obtain(release, notes);
            found = find(search);
        }
        return found.orElseThrow(() -> OperatorException.of(
                ExitCode.ERROR,
                "the data is from etcd %s, and this machine has no %s of that version"
                        .formatted(version.minorVersion(), name),
                Hint.fix("put it on PATH").thenRepeat()));
    }

    private <T> Optional<T> find(Search<T> search) throws InterruptedException {
        for (Path directory : binaries.directories()) {
            Optional<T> found = search.in(directory);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }
}
