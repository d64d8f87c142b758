package dev.quorate.model.pki;

import dev.quorate.adapter.x509.AuthorityRequest;
import dev.quorate.adapter.x509.CertificateAuthority;
import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.adapter.x509.Subject;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;

/** A process that renews a certificate with a new key again and again, until it is killed. */
final class EndlessRenewal {

    private EndlessRenewal() {}

    public static void main(String[] arguments) {
        PkiStore store = PkiStore.at(Path.of(arguments[0]), Clock.systemUTC());
        CertificateAuthority authority = store.ensureAuthority(AuthorityRequest.of(Subject.ofCommonName("etcd CA")));
        StoreRenewals renewals = new StoreRenewals(store);
        CertificateRequest client = CertificateRequest.of("client", CertificateProfile.CLIENT, List.of());
        store.missing(List.of(client)).forEach(request -> store.issue(authority, request));
        while (true) {
            renewals.renew(authority, java.util.List.of(store.require("client")), true);
        }
    }
}
