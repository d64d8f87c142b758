package dev.quorate.adapter.etcd.grpc;

import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Finds faults in the certificates a server presents, step by step as Go's verification does.
 *
 * @param shown the server's own certificate first; at least one
 * @param trusted the authorities in {@code source}
 */
record ServerCertificateFaults(List<X509Certificate> shown, List<X509Certificate> trusted, String source, String host) {

    private static final String RENEW =
            "issue a new server certificate: etcd takes it up with the next connection, without a restart";
    private static final int LONGEST = 10;

    ServerCertificateFaults {
        shown = List.copyOf(shown);
        trusted = List.copyOf(trusted);
    }

    Optional<EndpointProblem> look(Instant now) {
        X509Certificate own = shown.getFirst();
        return dates(own, now)
                .or(() -> usage(own))
                .or(() -> weakness(own))
                .or(() -> path(own, 0, now))
                .or(() -> name(own));
    }

    /**
     * Faults that Java ignores once it has found a chain to an authority: weak keys or signatures, and a wrong name.
     */
    Optional<EndpointProblem> besidesTheChain() {
        Optional<EndpointProblem> weak = Optional.empty();
        Optional<X509Certificate> next = Optional.of(shown.getFirst());
        for (int length = 0; weak.isEmpty() && next.isPresent() && length < LONGEST; length++) {
            X509Certificate certificate = next.get();
            weak = weakness(certificate);
            next = trusted.stream().anyMatch(authority -> Certificates.issued(authority, certificate))
                    ? Optional.empty()
                    : signer(certificate);
        }
        return weak.or(() -> name(shown.getFirst()));
    }

    private Optional<X509Certificate> signer(X509Certificate certificate) {
        return shown.stream()
                .filter(other -> !other.equals(certificate)
                        && Certificates.issued(other, certificate)
                        && Certificates.signed(other, certificate))
                .findFirst();
    }

    private Optional<EndpointProblem> dates(X509Certificate certificate, Instant now) {
        String which = certificate.equals(shown.getFirst())
                ? "its certificate"
                : "the certificate of its intermediate " + Certificates.name(certificate);
        if (Certificates.expired(certificate, now)) {
            return found(which + " expired on " + Certificates.date(certificate.getNotAfter()), RENEW);
        }
        if (Certificates.early(certificate, now)) {
            return found(
                    which + " is not valid yet, only from " + Certificates.date(certificate.getNotBefore()),
                    "check the clocks here and there");
        }
        return Optional.empty();
    }

    private static Optional<EndpointProblem> usage(X509Certificate own) {
        return Certificates.withoutUsage(own, Certificates.SERVER_USAGE)
                .map(usages -> new EndpointProblem(
                        "its certificate is not for servers: its usages are " + usages + ", without serverAuth",
                        "issue a certificate with the usage serverAuth"));
    }

    private static Optional<EndpointProblem> weakness(X509Certificate certificate) {
        return Certificates.weakness(certificate)
                .map(weakness ->
                        new EndpointProblem("its certificate " + weakness, "issue a new one, signed with SHA-256"));
    }

    /** Checks the chain up to a trusted authority. */
    private Optional<EndpointProblem> path(X509Certificate certificate, int length, Instant now) {
        List<X509Certificate> anchors = trusted.stream()
                .filter(authority -> authority.equals(certificate) || Certificates.issued(authority, certificate))
                .toList();
        Optional<X509Certificate> anchor = anchors.stream()
                .filter(authority -> authority.equals(certificate) || Certificates.signed(authority, certificate))
                .findFirst();
        if (anchor.isPresent()) {
            return anchor.filter(authority -> !authority.equals(shown.getFirst()))
                    .flatMap(this::forbidden);
        }
        if (!anchors.isEmpty()) {
            return found(
                    "its certificate is signed by a different %s from the one in %s"
                            .formatted(Certificates.issuer(certificate), source),
                    "give the authority that signed it with --cacert: the cluster may have a new one");
        }
        Optional<X509Certificate> next = shown.stream()
                .filter(other -> !other.equals(certificate) && Certificates.issued(other, certificate))
                .findFirst();
        if (next.isPresent() && length < LONGEST) {
            return dates(next.get(), now)
                    .or(() -> weakness(next.get()))
                    .or(() -> forbiddenIntermediate(next.get()))
                    .or(() -> path(next.get(), length + 1, now));
        }
        return found(
                "its certificate is signed by an unknown authority: " + Certificates.issuer(certificate),
                unknownHint(certificate));
    }

    private Optional<EndpointProblem> forbidden(X509Certificate authority) {
        return Certificates.forbiddenToSign(authority)
                .map(why -> new EndpointProblem(
                        "the certificate %s in %s may not sign others: %s"
                                .formatted(Certificates.name(authority), source, why),
                        "give the certificate of the authority with --cacert, or make one that is an authority"));
    }

    private static Optional<EndpointProblem> forbiddenIntermediate(X509Certificate signer) {
        return Certificates.forbiddenToSign(signer)
                .map(why -> new EndpointProblem(
                        "its certificate is signed by %s, which may not sign others: %s"
                                .formatted(Certificates.name(signer), why),
                        "issue a server certificate by an authority"));
    }

    private String unknownHint(X509Certificate last) {
        String give = "give the authority of this cluster with --cacert";
        if (!trusted.isEmpty()
                && trusted.stream()
                        .allMatch(given -> Certificates.forbiddenToSign(given).isPresent())) {
            return "%s; %s has the certificate %s, which is not an authority"
                    .formatted(
                            give, source, Certificates.name(trusted.iterator().next()));
        }
        if (trusted.isEmpty() || Certificates.selfIssued(last)) {
            return give;
        }
        return give + "; if " + Certificates.issuer(last)
                + " is an intermediate of it, the server does not send its certificate: append it to the server's"
                + " cert-file";
    }

    private Optional<EndpointProblem> name(X509Certificate own) {
        ServerNames names = ServerNames.of(own);
        if (names.have(host)) {
            return Optional.empty();
        }
        return found(
                "its certificate " + names.lacking(host),
                "connect by one of the certificate's names, or issue one that has this name");
    }

    private static Optional<EndpointProblem> found(String cause, String hint) {
        return Optional.of(new EndpointProblem(cause, hint));
    }
}
