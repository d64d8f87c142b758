package dev.quorate.diagnosis.collect;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.backup.snapshot.LastSnapshot;
import dev.quorate.backup.snapshot.OpenedSnapshot;
import dev.quorate.backup.snapshot.SnapshotDirectory;
import dev.quorate.cluster.records.Replacement;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.RestorableSnapshot;
import dev.quorate.session.EndpointQuery;
import dev.quorate.session.StateDirectory;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads what this machine has for the repair of a cluster of which only the endpoints are known.
 *
 * @param snapshots finds the newest snapshot of a context
 */
public record EndpointRecords(
        StateDirectory stateDirectory,
        SnapshotDirectory directory,
        Function<String, Optional<LastSnapshot>> snapshots) {

    /** @throws OperatorException if {@code word} does not name an undamaged snapshot */
    RestorableSnapshot snapshot(String word) {
        try (OpenedSnapshot opened = directory.open(word)) {
            return RestorableSnapshot.of(opened);
        }
    }

    /** Without a {@code chosen} snapshot, the newest one of the context is used if no member answers. */
    ClusterEvidence addTo(AssessedCluster cluster, ClusterEvidence evidence, Optional<RestorableSnapshot> chosen)
            throws InterruptedException {
        if (evidence.hosts()) {
            return evidence;
        }
        List<Replacement> open = evidence.state().stream()
                .flatMap(state -> Replacement.of(stateDirectory, state.clusterId()).stream()
                        .filter(record -> record.isUnderWay(state)))
                .toList();
        return evidence.with(evidence.records()
                .with(open, chosen.isEmpty() && isGone(cluster, evidence) ? newest(evidence) : chosen));
    }

    /** A member that accepts connections may have newer data, and only lack the quorum that a login or its start needs. */
    private static boolean isGone(AssessedCluster cluster, ClusterEvidence evidence) throws InterruptedException {
        if (evidence.state().isPresent() || evidence.loginRefusal().isPresent()) {
            return false;
        }
        Optional<EtcdClient> client = cluster.client();
        return client.isEmpty()
                || EndpointQuery.ask(
                                client.get().endpoints(),
                                cluster.settings().timeouts().dial(),
                                client.get()::listens)
                        .stream()
                        .noneMatch(reply -> reply.value().orElse(false));
    }

    private Optional<RestorableSnapshot> newest(ClusterEvidence evidence) {
        return evidence.subject()
                .unknown()
                .flatMap(unknown -> snapshots.apply(unknown.name()))
                .filter(last -> last.point().isEmpty())
                .map(last -> snapshot(last.file().toString()));
    }
}
