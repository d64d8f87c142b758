package dev.quorate.adapter.x509;

import java.util.List;

/**
 * URLs in a certificate for its revocation list, its issuer's certificate and its OCSP responder. etcd ignores them, and
 * strict clients may wait for a URL that does not answer, so certificates have none by default.
 *
 * @param revocationLists URLs of the revocation list (CRL)
 * @param issuers URLs of the authority's certificate
 * @param responders URLs of OCSP responders
 */
public record Distribution(List<String> revocationLists, List<String> issuers, List<String> responders) {

    public static final Distribution NONE = new Distribution(List.of(), List.of(), List.of());

    public Distribution {
        revocationLists = List.copyOf(revocationLists);
        issuers = List.copyOf(issuers);
        responders = List.copyOf(responders);
    }
}
