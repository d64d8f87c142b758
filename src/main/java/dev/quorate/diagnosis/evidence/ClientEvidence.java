package dev.quorate.diagnosis.evidence;

import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Refusal;
import dev.quorate.diagnosis.load.LoadEvidence;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.ProbeResult;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a client on this machine sees of a cluster.
 *
 * @param state what the members say together; empty if no endpoint returned the member list
 * @param refusal why etcd refuses to answer this user, if it does
 * @param silence why no endpoint answers, if none does, or why none can be asked
 * @param expired certificates of this machine that have expired
 * @param serving collected only with a quorum
 */
public record ClientEvidence(
        Optional<ClusterState> state,
        Optional<Failure> refusal,
        Optional<Failure> silence,
        List<EndpointEvidence> endpoints,
        List<ExpiredCertificate> expired,
        ServingEvidence serving,
        LoadEvidence load) {

    public ClientEvidence {
        endpoints = List.copyOf(endpoints);
        expired = List.copyOf(expired);
    }

    /** Only what one probe has found. */
    public static ClientEvidence of(ProbeResult result, ServingEvidence serving) {
        Optional<ClusterState> state = result instanceof ClusterState found ? Optional.of(found) : Optional.empty();
        return new ClientEvidence(
                state, result.refusal(), silenceOf(result), List.of(), List.of(), serving, LoadEvidence.NONE);
    }

    public ClientEvidence with(LoadEvidence other) {
        return new ClientEvidence(state, refusal, silence, endpoints, expired, serving, other);
    }

    /** What the endpoints that answer say about themselves. */
    public Stream<EndpointEvidence.Identity> identities() {
        return endpoints.stream().flatMap(endpoint -> endpoint.cluster().stream());
    }

    /** Why no endpoint has answered. A member without a leader tells most, and a failed handshake tells more than a member that is down. */
    public static Optional<Failure> silenceOf(ProbeResult result) {
        List<Failure> failures = result instanceof ProbeResult.Nothing nothing
                ? nothing.replies().stream()
                        .flatMap(reply -> reply.failure().stream())
                        .toList()
                : List.of();
        return failures.stream()
                .filter(ClientEvidence::lacksLeader)
                .findFirst()
                .or(() ->
                        failures.stream().filter(ClientEvidence::isOfHandshake).findFirst())
                .or(() -> failures.stream().findFirst());
    }

    /** Whether members run, and tell nothing because the login fails without a leader. */
    public boolean loginNeedsQuorum() {
        return silence.filter(ClientEvidence::lacksLeader).isPresent();
    }

    private static boolean lacksLeader(Failure failure) {
        return failure.refusal() == Refusal.NO_LEADER;
    }

    /** The {@link #silence}, if it is due to a TLS handshake. */
    public Optional<Failure> failedHandshake() {
        return silence.filter(ClientEvidence::isOfHandshake);
    }

    private static boolean isOfHandshake(Failure failure) {
        return failure.refusal() == Refusal.TLS_FAILED;
    }
}
