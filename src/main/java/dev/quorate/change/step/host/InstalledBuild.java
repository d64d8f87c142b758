package dev.quorate.change.step.host;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.FileFacts;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.cluster.binary.EtcdProgram;
import dev.quorate.cluster.binary.PackedProgram;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeProgram;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Tells another build of the right version, which a member keeps, from a damaged program. A damaged program may still print its version,
 * so the host keeps a list of the checksums of what was installed. Each line also has the checksum of the first block, which contains
 * Go's build ID and so identifies the build under any file name.
 */
public record InstalledBuild(Node node, NodeProgram program) {

    private static final ShellScript RECORDED = ShellScript.file("recorded-sums", "read the checksums of the binaries");

    /** The list for the programs in the directory of {@code program}. */
    public static Path checksums(Path program) {
        return program.resolveSibling(".etcd.quorate-sums");
    }

    /** Whether any build will do, and the one at the target runs and has the member's version. The target must exist. */
    boolean hasVersion() throws InterruptedException {
        return program.source().isRelease() && version().equals(Optional.of(node.version()));
    }

    /** @param present what is at the target of the program */
    boolean isIntact(PresentFiles present) throws InterruptedException {
        Path target = program.target();
        List<String> recorded = node.run(RECORDED.reads(target, checksums(target)))
                .orThrow()
                .text()
                .lines()
                .toList();
        List<String> known = recorded.isEmpty() ? sumsOfSameSize(present) : recorded;
        return known.isEmpty() || known.stream().anyMatch(sum -> present.has(target, sum));
    }

    /** Without a record, a file that has exactly the size of a build on this machine is taken for a copy of that build. */
    private List<String> sumsOfSameSize(PresentFiles present) throws InterruptedException {
        FileFacts facts = present.facts().get(program.target());
        return program.source().builds(node.host().facts().releaseArchitecture()).stream()
                .filter(build ->
                        facts != null && facts.size() == build.file().toFile().length())
                .map(PackedProgram::sha256)
                .toList();
    }

    private Optional<EtcdVersion> version() throws InterruptedException {
        return program.target().equals(node.program().etcd())
                ? EtcdProgram.versionOfPresent(node.host(), program.target())
                : EtcdProgram.versionOfTool(node.host(), program.target());
    }
}
