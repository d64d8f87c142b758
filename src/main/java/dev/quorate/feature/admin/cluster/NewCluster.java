package dev.quorate.feature.admin.cluster;

import dev.quorate.adapter.etcd.Advisories;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adoption.Adoption;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.model.spec.AllowedPeers;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.EtcdSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.model.spec.file.ClusterFiles;
import dev.quorate.model.spec.file.Example;
import dev.quorate.model.spec.file.SpecWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Writes the file of a new cluster, from members that were found elsewhere and the settings on the line. */
record NewCluster(ClusterFiles files, Supplier<String> tokens) {

    /**
     * A cluster of {@code members} with the settings that the line starts from. If {@code members} is empty, the
     * example's members are used.
     */
    ClusterSpec design(Invocation invocation, String name, List<NodeSpec> members) {
        Optional<Example> like = invocation.get(ClusterFlags.LIKE);
        ClusterSpec base = like.map(Example::spec).orElseGet(() -> ClusterSpec.of(name, members));
        ClusterSpec named = base.named(name).withToken(tokens.get());
        ClusterSpec spec = members.isEmpty() ? named : named.withMembers(members);
        ClusterSpec versioned = spec.withEtcd(
                at(spec.etcd(), invocation.get(ClusterFlags.ETCD_VERSION).orElseGet(() -> best(spec))));
        return AllowedPeers.configurable(versioned).withSsh(versioned.ssh().overlaidBy(ClusterFlags.ssh(invocation)));
    }

    /** etcdutl exists since 3.5. */
    private static EtcdSpec at(EtcdSpec etcd, EtcdVersion version) {
        return etcd.withVersion(version)
                .withPrograms(etcd.programs().stream()
                        .filter(program -> !program.equals("etcdutl") || version.atLeast(new EtcdVersion(3, 5, 0)))
                        .toList());
    }

    /** The recommended release, unless etcd comes from another source, which decides the version. */
    private static EtcdVersion best(ClusterSpec spec) {
        return spec.etcd().source() instanceof EtcdSpec.Source.Release
                ? Advisories.known().recommended()
                : spec.etcd().version();
    }

    /** Gives the cluster a new token if it has etcd's default one. */
    ClusterSpec distinct(ClusterSpec spec) {
        return spec.token().equals(Adoption.DEFAULT_TOKEN) ? spec.withToken(tokens.get()) : spec;
    }

    /** The file that the line writes for the cluster {@code name}. */
    Path target(Invocation invocation, String name) {
        return invocation
                .get(ClusterChoice.FILE)
                .orElseGet(() -> files.of(name))
                .toAbsolutePath();
    }

    /** Fails if the file already exists and may not be replaced. Called before the operator is asked anything. */
    void requireFree(Invocation invocation, String name) {
        Path file = target(invocation, name);
        if (Files.exists(file) && !invocation.get(ClusterFlags.FORCE) && !invocation.get(ClusterFlags.PRINT)) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    file + " already exists",
                    "edit the existing file, choose another name, or add --force to replace the file");
        }
    }

    /** Writes {@code spec} to the target of the line, with {@code heading} at the top. */
    ClusterDocument write(Invocation invocation, ClusterSpec spec, String heading) throws IOException {
        return write(invocation, spec.name(), SpecWriter.write(spec, heading));
    }

    ClusterDocument write(Invocation invocation, String name, String text) throws IOException {
        Path file = target(invocation, name);
        ClusterDocument document = ClusterDocument.parse(file, text);
        if (invocation.get(ClusterFlags.PRINT)) {
            invocation.output().write(text.getBytes(StandardCharsets.UTF_8));
            invocation.output().flush();
            return document;
        }
        if (invocation.dryRun()) {
            invocation.note("would write " + file);
            return document;
        }
        ClusterFile.write(file, text, invocation.get(ClusterFlags.FORCE));
        if (!invocation.inner() || !invocation.brief()) {
            invocation.note("wrote " + file);
        }
        return document;
    }
}
