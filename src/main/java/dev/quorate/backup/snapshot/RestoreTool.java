package dev.quorate.backup.snapshot;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.binary.EtcdBinaries;
import dev.quorate.cluster.binary.EtcdProgram;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A program that can restore snapshots and defragment a data directory: {@code etcdutl} since etcd 3.5, {@code etcdctl} before.
 *
 * @param path of the program
 */
public record RestoreTool(Path path, EtcdVersion version) {

    private static final Duration LIMIT = Duration.ofHours(2);
    private static final String ERROR = "Error: ";

    private static final EtcdVersion FIRST_ETCDUTL = new EtcdVersion(3, 5, 0);
    private static final EtcdVersion FIRST_BUMP = new EtcdVersion(3, 5, 10);
    private static final EtcdVersion FIRST_BUMP_OF_ETCDCTL = new EtcdVersion(3, 4, 27);

    /** The tool in {@code directory}, if there is one. */
    public static Optional<RestoreTool> in(Path directory, Host host) throws InterruptedException {
        Optional<RestoreTool> etcdutl = at(directory.resolve("etcdutl"), host);
        if (etcdutl.isPresent()) {
            return etcdutl;
        }
        return at(directory.resolve("etcdctl"), host).filter(etcdctl -> !etcdctl.version.atLeast(FIRST_ETCDUTL));
    }

    /**
     * The {@linkplain #best best} tool on this machine. If there is none, a release is obtained.
     *
     * @param bumps whether it must be able to raise the revision
     */
    public static RestoreTool onThisMachine(Host here, EtcdBinaries binaries, Optional<EtcdVersion> from, boolean bumps)
            throws InterruptedException {
        Optional<RestoreTool> found = best(installed(here, binaries, bumps), from);
        if (found.isPresent()) {
            return found.get();
        }
        binaries.obtain(Optional.empty(), _ -> {}); // the result of the command names the version
        return best(installed(here, binaries, bumps), from)
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.ERROR,
                        "etcdutl" + (bumps ? " 3.5.10 or newer" : "") + " was not found on this machine",
                        "put etcdutl on PATH; it is included in etcd 3.5 and newer"));
    }

    private static List<RestoreTool> installed(Host here, EtcdBinaries binaries, boolean bumps)
            throws InterruptedException {
        List<RestoreTool> tools = new ArrayList<>();
        for (Path directory : binaries.directories()) {
            in(directory, here).filter(tool -> tool.bumps() || !bumps).ifPresent(tools::add);
        }
        return tools;
    }

    /** The file name of the program that restores snapshots in a release of {@code version}. */
    public static String nameIn(EtcdVersion version) {
        return version.atLeast(FIRST_ETCDUTL) ? "etcdutl" : "etcdctl";
    }

    private static Optional<RestoreTool> at(Path path, Host host) throws InterruptedException {
        host.survey(List.of(() -> host.files().exists(path), () -> EtcdProgram.versionOfTool(host, path)));
        return host.files().exists(path)
                ? EtcdProgram.versionOfTool(host, path).map(version -> new RestoreTool(path, version))
                : Optional.empty();
    }

    /**
     * Chooses the tool to restore with: the one of the cluster's minor version, else the next newer one, else the newest.
     *
     * @param from the version of the cluster that the snapshot is from; if it is empty, the first tool is used
     */
    public static Optional<RestoreTool> best(List<RestoreTool> tools, Optional<EtcdVersion> from) {
        if (from.isEmpty()) {
            return tools.stream().findFirst();
        }
        EtcdVersion cluster = from.get();
        Stream<RestoreTool> above = tools.stream()
                .filter(tool -> distance(tool, cluster) >= 0)
                .sorted(Comparator.comparingInt(tool -> distance(tool, cluster)));
        return above.findFirst().or(() -> tools.stream().max(Comparator.comparing(RestoreTool::version)));
    }

    private static int distance(RestoreTool tool, EtcdVersion cluster) {
        return (tool.version.major() - cluster.major()) * 1000 + tool.version.minor() - cluster.minor();
    }

    /** Whether it can raise the revision. */
    public boolean bumps() {
        return bumps(version);
    }

    /** Whether the tool of that release can raise the revision. */
    public static boolean bumps(EtcdVersion version) {
        return version.atLeast(version.atLeast(FIRST_ETCDUTL) ? FIRST_BUMP : FIRST_BUMP_OF_ETCDCTL);
    }

    /**
     * Restores a snapshot on {@code host}.
     *
     * @throws OperatorException with the tool's own words if it fails; it may leave incomplete files behind
     */
    public void restore(Host host, RestoreRequest request) throws InterruptedException {
        run(host, request.words());
    }

    /** Defragments the database of a stopped member. The tool waits as long as another process uses it. */
    public void defragment(Host host, Path dataDirectory) throws InterruptedException {
        run(host, List.of("defrag", "--data-dir", dataDirectory));
    }

    private void run(Host host, List<?> words) throws InterruptedException {
        Object[] arguments =
                Stream.concat(Stream.of("ETCDCTL_API=3", path), words.stream()).toArray();
        CommandResult result = host.run(ShellCommand.changes("env", arguments).within(LIMIT));
        if (!result.succeeded()) {
            throw OperatorException.of(ExitCode.ERROR, name() + ": " + complaint(result));
        }
    }

    private static String complaint(CommandResult result) {
        String printed = result.errorText()
                .lines()
                .filter(line -> line.startsWith(ERROR))
                .map(line -> line.substring(ERROR.length()))
                .collect(Collectors.joining("; "));
        return printed.isEmpty() ? result.errorText().strip() : printed;
    }

    /** Its name and version, such as {@code etcdutl 3.5.30}. */
    public String name() {
        return path.getFileName() + " " + version;
    }
}
