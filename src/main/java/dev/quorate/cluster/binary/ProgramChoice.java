package dev.quorate.cluster.binary;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** A program on the operator's machine, which may be a different file for each architecture. */
public final class ProgramChoice {

    private final Function<String, Path> files;
    private final Path cache;
    private final boolean release;
    private final Map<Path, PackedProgram> programs = new ConcurrentHashMap<>();

    /**
     * @param files returns the path of the program for an architecture, as etcd's releases name it
     * @param cache directory for packed programs
     */
    public ProgramChoice(Function<String, Path> files, Path cache) {
        this(files, cache, false);
    }

    /** @param release whether the operator has chosen only a version, and not these files */
    public ProgramChoice(Function<String, Path> files, Path cache, boolean release) {
        this.files = files;
        this.cache = cache;
        this.release = release;
    }

    /** Whether any build of the same version will do. */
    public boolean isRelease() {
        return release;
    }

    public PackedProgram of(String architecture) {
        return at(files.apply(architecture));
    }

    /** The builds of a release that this machine has. */
    public List<PackedProgram> builds(String architecture) {
        Path file = files.apply(architecture);
        Path directory = file.resolveSibling("");
        List<Path> all = directory.endsWith(EtcdBuild.OFFICIAL_DIRECTORY)
                ? List.of(file, directory.resolveSibling(file.getFileName()))
                : List.of(file);
        return all.stream().filter(Files::exists).map(this::at).toList();
    }

    private PackedProgram at(Path file) {
        return programs.computeIfAbsent(file, _ -> new PackedProgram(file, cache));
    }
}
