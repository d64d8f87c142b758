package dev.quorate.cluster.clients;

import dev.quorate.adapter.x509.AlternativeName;
import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.pki.StoreRevocations;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A client certificate that was issued on this machine and is not revoked. A client may still have an earlier one of the same name.
 *
 * @param subject etcd takes its common name for the user
 */
public record ClientCertificate(
        String name, String subject, Instant expires, Optional<String> commonName, List<AlternativeName> names) {

    /** The one that expires first comes first. */
    public static List<ClientCertificate> in(PkiStore store) {
        Set<String> revoked = new StoreRevocations(store).serials();
        return store.certificates().stream()
                .filter(issued -> issued.profile() == CertificateProfile.CLIENT
                        && !revoked.contains(issued.certificate().serialText()))
                .map(issued -> new ClientCertificate(
                        issued.name(),
                        issued.certificate().subject().toString(),
                        issued.certificate().validity().notAfter(),
                        issued.certificate().subject().commonName(),
                        issued.certificate().names()))
                .sorted(Comparator.comparing(ClientCertificate::expires))
                .toList();
    }
}
