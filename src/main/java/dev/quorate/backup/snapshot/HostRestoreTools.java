package dev.quorate.backup.snapshot;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.Host;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.binary.EtcdBinaries;
import dev.quorate.cluster.binary.EtcdBuild;
import dev.quorate.cluster.binary.EtcdProgram;
import dev.quorate.cluster.binary.HostRelease;
import dev.quorate.cluster.node.MemberPrograms;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.OwnerTask;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Finds the programs that a recovery runs on a host, and copies them there if they are missing. They must be of the minor version
 * that the member runs, because the files of a member differ between versions.
 */
public final class HostRestoreTools {

    private static final List<Path> DEFAULT = List.of(Path.of("/usr/local/bin"), Path.of("/usr/bin"));

    private final EtcdBinaries binaries;

    /** By the name of the member: what {@link #prepare} has put on its host. */
    private final Map<String, RestoreTool> restoreTools = new ConcurrentHashMap<>();

    private final Map<String, Path> servers = new ConcurrentHashMap<>();

    /** By version and architecture. */
    private final Map<String, HostRelease> releases = new ConcurrentHashMap<>();

    public HostRestoreTools(EtcdBinaries binaries) {
        this.binaries = binaries;
    }

    /** Whether the host of {@code node} has the programs installed, or in {@code free}, so that nothing can fail when they are needed. */
    public boolean areOnHost(Node node, Path free) throws InterruptedException {
        if (node.runtime().owner().allows(OwnerTask.CHANGE_VERSION)
                && installed(node).isPresent()) {
            return true;
        }
        Optional<RestoreTool> prepared = RestoreTool.in(free, node.host()).filter(tool -> fitsMember(tool, node));
        prepared.ifPresent(tool -> restoreTools.put(node.name(), tool));
        if (prepared.isPresent() && node.files().exists(free.resolve("etcd"))) {
            servers.put(node.name(), free.resolve("etcd"));
        }
        return restoreTools.containsKey(node.name());
    }

    /** Copies the programs to {@code free}, where they must stay while they are used. The restore tool is last, so that it shows that all are there. */
    public void prepare(Node node, Path free) throws InterruptedException {
        if (node.files().exists(node.data())) {
            servers.put(node.name(), etcd(node, free));
        }
        restoreTools.put(node.name(), on(node, free));
    }

    /** Whether a restore would have to download etcd's release for {@code node}, which is running. Changes nothing. */
    public boolean needsDownload(Node node) throws InterruptedException {
        EtcdVersion version = node.version();
        return RestoreTool.in(node.programs().directory(), node.host())
                        .filter(tool -> fitsMember(tool, node))
                        .isEmpty()
                && installed(node).isEmpty()
                && !release(version, node.host()).has(RestoreTool.nameIn(version));
    }

    /** Says which build {@code node} gets if it has no programs of its own; empty if that is the preferred one in the cache. */
    public Optional<String> source(Node node) throws InterruptedException {
        HostRelease release = release(node.version(), node.host());
        String tool = RestoreTool.nameIn(node.version());
        return release.has(tool) && !release.isSubstituteOn(node.host())
                ? Optional.empty()
                : Optional.of(release.describe(tool, node.host()));
    }

    /** @param free a directory on the host that the program may be copied to */
    public RestoreTool on(Node node, Path free) throws InterruptedException {
        Optional<RestoreTool> found = Optional.ofNullable(restoreTools.get(node.name()));
        found = found.isPresent() ? found : ofMember(node, free);
        found = found.isPresent() ? found : installed(node);
        return found.isPresent() ? found.get() : copied(node, free);
    }

    private static Optional<RestoreTool> installed(Node node) throws InterruptedException {
        for (Path directory : Stream.concat(Stream.of(node.program().etcd().resolveSibling("")), DEFAULT.stream())
                .distinct()
                .toList()) {
            Optional<RestoreTool> tool = in(node.host(), directory, node.version());
            if (tool.isPresent()) {
                return tool;
            }
        }
        return Optional.empty();
    }

    /**
     * The {@code etcd} of the member. If the image of its pod cannot be opened, as under CRI-O without podman, it is that of the same release.
     *
     * @param free a directory on the host that the program may be copied to
     */
    public Path etcd(Node node, Path free) throws InterruptedException {
        Path prepared = servers.get(node.name());
        if (prepared != null) {
            return prepared;
        }
        MemberPrograms programs = node.programs();
        try {
            return programs.provide("etcd", free).resolve(node.program().etcd().getFileName());
        } catch (OperatorException e) {
            if (e.failure().exitCode() != ExitCode.ERROR) {
                throw e;
            }
            EtcdVersion version = programs.version().orElseThrow(() -> e);
            copy("etcd", version, node.host(), free);
            if (EtcdProgram.versionOfPresent(node.host(), free.resolve("etcd")).isEmpty()) {
                throw notRunning("etcd", release(version, node.host()), free);
            }
            return free.resolve("etcd");
        }
    }

    /** The tool of an image fits its pod, whatever the cluster file says. An image may lack the program, or a node the means to open it. The release serves then. */
    private static Optional<RestoreTool> ofMember(Node node, Path free) throws InterruptedException {
        EtcdVersion version = node.version();
        try {
            Path directory = node.programs().provide(RestoreTool.nameIn(version), free);
            return RestoreTool.in(directory, node.host()).filter(tool -> fitsMember(tool, node));
        } catch (OperatorException e) {
            if (e.failure().exitCode() != ExitCode.ERROR) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private static Optional<RestoreTool> in(Host host, Path directory, EtcdVersion version)
            throws InterruptedException {
        return RestoreTool.in(directory, host).filter(tool -> fits(tool, version));
    }

    private static boolean fitsMember(RestoreTool tool, Node node) {
        EtcdVersion version = node.version();
        return node.programs().mayDiffer() ? tool.bumps() == RestoreTool.bumps(version) : fits(tool, version);
    }

    /** A tool must raise revisions if those on the other hosts do: members with different revisions would be corrupt. */
    private static boolean fits(RestoreTool tool, EtcdVersion version) {
        return tool.version().minorVersion().equals(version.minorVersion())
                && tool.bumps() == RestoreTool.bumps(version);
    }

    private RestoreTool copied(Node node, Path free) throws InterruptedException {
        Host host = node.host();
        EtcdVersion version = node.version();
        String name = RestoreTool.nameIn(version);
        try {
            copy(name, version, host, free);
        } catch (OperatorException e) {
            throw new OperatorException(
                    Failure.of(
                                    e.failure().exitCode(),
                                    "%s has no %s %s, and %s"
                                            .formatted(
                                                    node.name(),
                                                    name,
                                                    version.minorVersion(),
                                                    e.failure().what()))
                            .withHint(Hint.fix("install %s %s in /usr/local/bin on that host".formatted(name, version))
                                    .plus("; or ", e.failure().next())),
                    e);
        }
        HostRelease release = release(version, host);
        return in(host, free, version).orElseThrow(() -> notRunning(name, release, free));
    }

    private static OperatorException notRunning(String name, HostRelease release, Path free) {
        EtcdBuild build = EtcdBuild.in(release.directory());
        return OperatorException.of(
                ExitCode.ERROR,
                "%s cannot be run from %s; it is %s".formatted(name, free, build.description()),
                "install %s %s on the host".formatted(name, release.version())
                        + (build == EtcdBuild.OFFICIAL
                                ? ""
                                : ", or set QUORATE_ETCD_RELEASES to a mirror of the official releases"));
    }

    private void copy(String name, EtcdVersion version, Host host, Path free) throws InterruptedException {
        host.files().link(release(version, host).provide(name, host), free.resolve(name));
    }

    private HostRelease release(EtcdVersion version, Host host) throws InterruptedException {
        String architecture = host.facts().releaseArchitecture();
        return releases.computeIfAbsent(version + " " + architecture, _ -> binaries.release(version, architecture));
    }
}
