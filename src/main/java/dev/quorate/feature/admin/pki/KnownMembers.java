package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.LoopbackRule;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.TunnelFallback;
import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.step.certificate.Handshake;
import dev.quorate.session.Connections;
import dev.quorate.session.Sessions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The members of the current cluster: from its member list, or from the endpoints if no member answers. */
record KnownMembers(Sessions sessions, Connections connections) {

    private static final int PEER_PORT_AFTER_CLIENT_PORT = 1;

    /** Empty if no member answers. A single member can answer, without a quorum. */
    private List<Member> members() {
        try {
            return connections.client().membership().list(false).members();
        } catch (OperatorException e) {
            return List.of();
        }
    }

    List<LintTarget> targets() {
        return members().stream().map(LintTarget::of).toList();
    }

    /** What {@code endpoint} serves. Only the client reaches a pod, and it reports only the server's own certificate. */
    CertificateChain chain(Endpoint endpoint, Duration timeout, TunnelFallback route) {
        LoopbackRule.of(sessions.current().etcd().endpoints()).require(endpoint);
        if (sessions.current().etcd().route().isEmpty()) {
            return Handshake.chain(endpoint, timeout, route);
        }
        return connections
                .client()
                .serverCertificate(endpoint)
                .map(served -> new CertificateChain(List.of(Certificate.of(served))))
                .orElseThrow(
                        () -> OperatorException.of(ExitCode.BAD_CONNECTION, endpoint + " has served no certificate"));
    }

    /** A handshake needs no login, so it is tried even if there can be no client. */
    TunnelFallback route() {
        try {
            return connections.client().fallback();
        } catch (OperatorException _) {
            return TunnelFallback.NONE;
        }
    }

    /** A port where a member serves a certificate. */
    record Port(String member, String role, Endpoint endpoint) {}

    List<Port> ports() {
        List<Port> ports = new ArrayList<>();
        for (Member member : members()) {
            member.clientUrls().stream()
                    .map(Endpoint::new)
                    .filter(endpoint ->
                            endpoint.fault().isPresent() || endpoint.socket().isEmpty())
                    .forEach(endpoint -> ports.add(new Port(member.name(), "server", endpoint)));
            member.peerUrls().forEach(url -> ports.add(new Port(member.name(), "peer", new Endpoint(url))));
        }
        return ports.isEmpty() ? guessed() : ports;
    }

    /** Used if no member answers: the endpoints and, for each, the next port, which is usually the peer port. */
    private List<Port> guessed() {
        List<Port> ports = new ArrayList<>();
        for (Endpoint endpoint : sessions.current().etcd().endpoints()) {
            if (endpoint.socket().isPresent()) {
                continue;
            }
            String host = endpoint.host().indexOf(':') >= 0 ? "[" + endpoint.host() + "]" : endpoint.host();
            ports.add(new Port(endpoint.host(), "server", endpoint));
            Endpoint peer = new Endpoint("https://" + host + ":" + (endpoint.port() + PEER_PORT_AFTER_CLIENT_PORT));
            ports.add(new Port(endpoint.host(), "peer", peer));
        }
        return ports;
    }
}
