package dev.quorate.adapter.x509;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A certificate and the other certificates sent or stored with it.
 *
 * @param certificates the leaf first, the others in any order; never empty
 */
public record CertificateChain(List<Certificate> certificates) {

    public CertificateChain {
        certificates = List.copyOf(certificates);
    }

    /** The same certificates with {@code first}, which is one of them, as the leaf. */
    public CertificateChain from(Certificate first) {
        return new CertificateChain(
                Stream.concat(Stream.of(first), certificates.stream().filter(each -> !each.equals(first)))
                        .toList());
    }

    public Certificate leaf() {
        return certificates.getFirst();
    }

    /**
     * The authority nearest to the leaf that is on the leaf's path or signed a certificate on it. Signatures are verified,
     * since matching names prove nothing.
     */
    public Optional<Certificate> anchor(List<Certificate> authorities) {
        List<Certificate> path = path();
        return path.stream()
                .flatMap(each ->
                        authorities.stream().filter(authority -> each.equals(authority) || each.isSignedBy(authority)))
                .findFirst();
    }

    /**
     * For the chain of an authority: the certificates that a server sends after its own. Roots are left out because clients
     * have them.
     */
    public List<Certificate> sent() {
        return path().stream().filter(each -> !each.isSelfIssued()).toList();
    }

    /** All certificates in PEM, in the same order. */
    public byte[] pemBytes() {
        return certificates.stream()
                .map(Certificate::pem)
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.US_ASCII);
    }

    /** The leaf, the certificate that signed it, and so on, as far as this chain has them. */
    public List<Certificate> path() {
        List<Certificate> path = new ArrayList<>(List.of(leaf()));
        Optional<Certificate> next = signer(path);
        while (next.isPresent()) {
            path.add(next.get());
            next = signer(path);
        }
        return path;
    }

    private Optional<Certificate> signer(List<Certificate> path) {
        Certificate last = path.getLast();
        return certificates.stream()
                .filter(each -> !path.contains(each) && last.isSignedBy(each))
                .findFirst();
    }
}
