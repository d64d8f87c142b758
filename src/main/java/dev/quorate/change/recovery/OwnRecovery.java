package dev.quorate.change.recovery;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.state.StateFile;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The paths that this machine has itself used for a recovery. A {@link RecoveryRecord} may come from a host, so a path in it is only
 * text unless this file confirms it. This file is never shared.
 */
record OwnRecovery(ClusterDirectory cluster, RecoveryRecord record) {

    private static final int LINES = 3;

    /** @param snapshot as the operator of this machine has named it */
    void keep(Optional<Path> snapshot, List<Node> nodes) {
        cluster.state(StateFile.OWN_RECOVERY)
                .write("%s\n%s\n%s\n"
                        .formatted(
                                identity(),
                                snapshot.map(OwnRecovery::encoded).orElse(""),
                                encoded(record.of(nodes).directories())));
    }

    /** Empty if no snapshot was named on this machine for the recovery. */
    Optional<Path> snapshot() {
        try {
            return lines().map(lines -> lines.get(1))
                    .filter(line -> !line.isEmpty())
                    .map(line -> Path.of(URLDecoder.decode(line, StandardCharsets.UTF_8)));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /**
     * {@code node} with the directories that the recovery worked on.
     *
     * @throws OperatorException if neither the cluster file nor this machine confirms them
     */
    Node confirmed(Node node) {
        Node recorded = record.asRecorded(node);
        if (record.hasDirectoriesOf(node)
                || lines().filter(lines -> lines.getLast().equals(encoded(record.directories())))
                        .isPresent()) {
            return recorded;
        }
        throw OperatorException.of(
                ExitCode.INVALID_INPUT,
                "the recovery record says that the data of %s is in %s, but the cluster file says %s"
                        .formatted(node.name(), recorded.stateDirectories(), node.stateDirectories()),
                "if the record is right, put those directories in the cluster file; otherwise, delete "
                        + cluster.state(StateFile.RECOVERY));
    }

    private Optional<List<String>> lines() {
        return Optional.of(cluster.state(StateFile.OWN_RECOVERY).lines())
                .filter(lines -> lines.size() == LINES && lines.getFirst().equals(identity()));
    }

    private String identity() {
        return record.mark() + " " + record.token();
    }

    private static String encoded(Object value) {
        return URLEncoder.encode(value.toString(), StandardCharsets.UTF_8);
    }
}
