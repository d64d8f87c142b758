package dev.quorate.diagnosis.evidence;

import dev.quorate.base.failure.Failure;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.ProbeResult;
import java.util.List;
import java.util.Optional;

/**
 * What a client on this machine sees of a cluster.
 *
 * @param state what the members say together; empty if no endpoint returned the member list
 * @param refusal why etcd refuses to answer this user, if it does
 * @param silence why the first endpoint does not answer, if none does, or why none can be asked
 * @param expired certificates of this machine that have expired
 * @param serving collected only with a quorum
 */
public record ClientEvidence(
        Optional<ClusterState> state,
        Optional<Failure> refusal,
        Optional<Failure> silence,
        List<EndpointEvidence> endpoints,
        List<ExpiredCertificate> expired,
        ServingEvidence serving) {

    public ClientEvidence {
        endpoints = List.copyOf(endpoints);
        expired = List.copyOf(expired);
    }

    /** Only what one probe has found. */
    public static ClientEvidence of(ProbeResult result, ServingEvidence serving) {
        Optional<ClusterState> state = result instanceof ClusterState found ? Optional.of(found) : Optional.empty();
        return new ClientEvidence(state, result.refusal(), Optional.empty(), List.of(), List.of(), serving);
    }
}
