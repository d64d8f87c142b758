package dev.quorate.cluster.home;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.file.ClusterFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * For each member that has moved since the cluster file was last applied in full, the file that it has moved to. If the operator takes
 * the edit back, {@link AppliedFile} alone would not show that the member must move back.
 */
public record CompletedMoves(ClusterDirectory cluster) {

    public void add(String member, ClusterDocument document) {
        ClusterFile.write(cluster.moves().resolve(member), document.text(), true);
    }

    Optional<ClusterSpec> of(String member) {
        return Optional.of(cluster.moves().resolve(member))
                .filter(Files::exists)
                .map(ClusterFile::read)
                .filter(file -> file.faults().isEmpty())
                .map(ClusterDocument::spec);
    }

    void clear() {
        if (!Files.exists(cluster.moves())) {
            return;
        }
        try (Stream<Path> files = Files.list(cluster.moves())) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
            Files.delete(cluster.moves());
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "cannot delete " + cluster.moves(), e);
        }
    }
}
