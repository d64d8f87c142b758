package dev.quorate.feature.rescue.recover.plan;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.Host;
import dev.quorate.backup.snapshot.RestoreTool;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.binary.EtcdBinaries;
import dev.quorate.cluster.node.MemberPrograms;
import dev.quorate.cluster.node.Node;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Finds the programs that a recovery runs on a host, and copies them there if they are missing. They must be of the minor version
 * that the member runs, because the files of a member differ between versions.
 */
record HostRestoreTools(EtcdBinaries binaries) {

    private static final List<Path> USUAL = List.of(Path.of("/usr/local/bin"), Path.of("/usr/bin"));

    /** @param free a directory on the host that the program may be copied to */
    RestoreTool on(Node node, Path free) throws InterruptedException {
        EtcdVersion version = node.program().version();
        Optional<RestoreTool> installed = ofMember(node, free);
        for (Path directory : USUAL) {
            installed = installed.isPresent() ? installed : in(node.host(), directory, version);
        }
        return installed.isPresent() ? installed.get() : copied(node.host(), version, free);
    }

    /**
     * The {@code etcd} of the member. If the image of its pod cannot be opened, as under CRI-O without podman, it is that of the same release.
     *
     * @param free a directory on the host that the program may be copied to
     */
    Path etcd(Node node, Path free) throws InterruptedException {
        MemberPrograms programs = node.programs();
        try {
            return programs.provide("etcd", free).resolve(node.program().etcd().getFileName());
        } catch (OperatorException e) {
            if (e.failure().exitCode() != ExitCode.ERROR) {
                throw e;
            }
            copy("etcd", programs.version().orElseThrow(() -> e), node.host(), free);
            return free.resolve("etcd");
        }
    }

    /** The tool of an image fits its pod, whatever the cluster file says. An image may lack the program, or a node the means to open it. The release serves then. */
    private static Optional<RestoreTool> ofMember(Node node, Path free) throws InterruptedException {
        EtcdVersion version = node.program().version();
        try {
            Path directory = node.programs().provide(RestoreTool.nameIn(version), free);
            return RestoreTool.in(directory, node.host())
                    .filter(tool -> node.programs().mayDiffer()
                            ? tool.bumps() == RestoreTool.bumps(version)
                            : fits(tool, version));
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

    /** A tool must raise revisions if those on the other hosts do: members with different revisions would be corrupt. */
    private static boolean fits(RestoreTool tool, EtcdVersion version) {
        return tool.version().minorVersion().equals(version.minorVersion())
                && tool.bumps() == new RestoreTool(tool.path(), version).bumps();
    }

    private RestoreTool copied(Host host, EtcdVersion version, Path free) throws InterruptedException {
        String name = RestoreTool.nameIn(version);
        copy(name, version, host, free);
        return in(host, free, version)
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.ERROR,
                        "%s cannot be run from %s".formatted(name, free),
                        "install %s %s on the host".formatted(name, version)));
    }

    private void copy(String name, EtcdVersion version, Host host, Path free) throws InterruptedException {
        host.files().link(program(name, version, host.facts().releaseArchitecture()), free.resolve(name));
    }

    /** The program on the operator's machine. Hosts wait for each other here, so that it is fetched only once. */
    private synchronized Path program(String name, EtcdVersion version, String architecture)
            throws InterruptedException {
        Path program = binaries.place(version, architecture).resolve(name);
        if (!program.toFile().exists()) {
            binaries.fetch(version, architecture);
        }
        return program;
    }
}
