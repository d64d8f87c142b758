package dev.quorate.diagnosis.collect;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.records.OwnEndpoints;
import dev.quorate.cluster.records.RecordWarnings;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.EndpointEvidence;
import java.util.List;
import java.util.Optional;

/** Stops a diagnosis whose endpoints lead to another cluster. It would judge the hosts and the records by that cluster's data. */
record EndpointGuard(Optional<OwnEndpoints> own) {
    static EndpointGuard of(AssessedCluster cluster, RecordWarnings records) {
        if (cluster.clusterDirectory().isPresent()) {
            return new EndpointGuard(Optional.of(OwnEndpoints.of(
                    cluster.name(),
                    records.sessions().current(),
                    cluster.clusterDirectory().get(),
                    () -> cluster.known().map(KnownCluster::spec))));
        }
        return new EndpointGuard(
                cluster.known().isEmpty() && cluster.context().isPresent()
                        ? OwnEndpoints.inUse(records.stateDirectory(), records.sessions())
                        : Optional.empty());
    }

    /** @throws OperatorException if the answers are not those of the cluster's members */
    ClusterEvidence require(ClusterEvidence evidence) {
        Optional<Failure> refusal = own.flatMap(endpoints ->
                evidence.state().flatMap(endpoints::refusal).or(() -> endpoints.refusal(added(endpoints, evidence))));
        if (refusal.isPresent()) {
            throw new OperatorException(refusal.get());
        }
        return evidence;
    }

    /** If the saved endpoints themselves lead to two clusters, so may those of clients, and the diagnosis reports that split. */
    private static List<Endpoint> added(OwnEndpoints own, ClusterEvidence evidence) {
        return evidence.client().endpoints().stream()
                .filter(each -> !own.saved().test(each.endpoint()))
                .filter(each -> each.cluster()
                        .filter(found -> !own.include(each.endpoint(), found.clusterId(), found.listed()))
                        .isPresent())
                .map(EndpointEvidence::endpoint)
                .toList();
    }
}
