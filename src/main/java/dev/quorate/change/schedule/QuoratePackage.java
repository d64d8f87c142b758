package dev.quorate.change.schedule;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.backup.snapshot.LocalStorage;
import dev.quorate.base.environment.OperatingSystem;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Quorate as a package to put on a host.
 *
 * @param path an archive that {@code scripts/package} made, or the directory in which one is installed
 * @param identity differs between two builds
 */
public record QuoratePackage(Path path, String identity) {

    private static final String HINT =
            "specify the archive for the host's architecture with --package; scripts/package archive" + " builds it";

    public static QuoratePackage archive(Path file) {
        if (!Files.isRegularFile(file) || !file.toString().endsWith(".tar.gz")) {
            throw OperatorException.of(ExitCode.INVALID_INPUT, file + " is not a .tar.gz file", HINT);
        }
        return new QuoratePackage(file.toAbsolutePath(), LocalStorage.sha256Of(file));
    }

    /** The package that this program was started from. Only the launcher of one sets the directory of its native libraries. */
    public static QuoratePackage running() {
        if (!OperatingSystem.isLinux()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT, "the host needs a package of Quorate that was built on Linux", HINT);
        }
        return installed(Optional.ofNullable(System.getProperty("library.jline.path"))
                .map(natives -> Path.of(natives).getParent()));
    }

    private static QuoratePackage installed(Optional<Path> library) {
        Path found = library.filter(directory -> Files.isRegularFile(directory.resolve("build")))
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        "this copy of Quorate runs from a source checkout, but the host needs a package",
                        HINT));
        return new QuoratePackage(found.resolve("../.."), LocalStorage.sha256Of(found.resolve("build")));
    }

    /** The archive itself, or one that is made in {@code directory}. */
    Path archiveIn(Path directory, Host here) throws InterruptedException {
        if (!Files.isDirectory(path)) {
            return path;
        }
        Path archive = directory.resolve("quorate.tar");
        here.run(ShellCommand.changes(
                                "tar",
                                "-chf",
                                archive,
                                "--hard-dereference",
                                "--exclude=quorate.aot",
                                "--transform=s,^,quorate/,",
                                "-C",
                                path,
                                "bin/quorate",
                                "lib/quorate")
                        .called("pack this installation"))
                .orThrow();
        return archive;
    }
}
