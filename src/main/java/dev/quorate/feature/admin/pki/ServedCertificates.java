package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.TunnelFallback;
import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.session.EndpointQuery;
import dev.quorate.session.Reply;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The certificates that members actually serve, read by TLS handshakes. Needs no quorum and no client certificate. */
record ServedCertificates(KnownMembers members, Clock clock) {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /**
     * Connecting and the handshake each have their own timeout. This one is longer than both together, so that a slow port
     * reports its own error.
     */
    private static final Duration FOR_ALL = TIMEOUT.plus(TIMEOUT).plusSeconds(1);

    private static final String FOREIGN = "of another CA";

    /** @param remarks a note for each port that served no certificate, or one of another CA */
    record Result(CertificateListView view, List<String> remarks) {}

    /** @param authorities those that should have signed the served certificates; empty if not known */
    Result probe(List<Certificate> authorities) throws InterruptedException {
        List<KnownMembers.Port> ports = members.ports();
        List<Endpoint> endpoints =
                ports.stream().map(KnownMembers.Port::endpoint).toList();
        TunnelFallback route = members.route();
        List<Reply<CertificateChain>> replies =
                EndpointQuery.ask(endpoints, FOR_ALL, endpoint -> members.chain(endpoint, TIMEOUT, route));
        Instant now = clock.instant();
        List<CertificateListView.Row> rows = new ArrayList<>();
        List<String> remarks = new ArrayList<>();
        for (int index = 0; index < ports.size(); index++) {
            KnownMembers.Port port = ports.get(index);
            replies.get(index).value().ifPresent(chain -> {
                boolean foreign =
                        !authorities.isEmpty() && chain.anchor(authorities).isEmpty();
                rows.add(row(port, chain.leaf(), foreign ? FOREIGN : StoredCertificates.stateAt(chain.leaf(), now)));
                if (foreign) {
                    remarks.add(foreign(port, chain.leaf(), authorities.getFirst()));
                }
            });
            replies.get(index).failure().ifPresent(failure -> remarks.add(failure.what()));
        }
        return new Result(new CertificateListView(rows, now), remarks);
    }

    private static String foreign(KnownMembers.Port port, Certificate certificate, Certificate authority) {
        boolean sameName = certificate.issuer().equals(authority.subject());
        return port.endpoint().authority() + " serves a certificate that was not signed by the CA of this PKI ("
                + authority.subject() + "); its issuer is "
                + (sameName
                        ? "a different CA with the same name"
                        : certificate.issuer().toString());
    }

    private static CertificateListView.Row row(KnownMembers.Port port, Certificate certificate, String state) {
        return new CertificateListView.Row(
                port.member(),
                port.role(),
                certificate,
                state,
                List.of(port.endpoint().authority()));
    }
}
