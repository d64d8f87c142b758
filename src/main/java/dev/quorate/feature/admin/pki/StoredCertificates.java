package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.IssuedCertificate;
import dev.quorate.model.pki.FormerAuthorities;
import dev.quorate.model.pki.IndexEntry;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.pki.StoreRevocations;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A store's certificates as rows, the CA's first. */
record StoredCertificates(PkiStore store, Instant now) {

    CertificateListView all() {
        return new CertificateListView(rows(), now);
    }

    private List<CertificateListView.Row> rows() {
        return Stores.withPeers(store).stream()
                .flatMap(each -> rows(each, each.equals(store) ? PkiStore.AUTHORITY : "peer-ca").stream())
                .toList();
    }

    /** What the rows do not show: certificates that members keep although this store has others for them. */
    Optional<String> remark() {
        return Optional.of("members may still have certificates from the previous CA; run 'pki list --served' to see"
                        + " when they expire")
                .filter(_ -> Stores.withPeers(store).stream().anyMatch(each -> new FormerAuthorities(each).exist()));
    }

    private List<CertificateListView.Row> rows(PkiStore store, String authority) {
        Set<String> revoked = new StoreRevocations(store).serials();
        Map<String, IndexEntry> installations = store.installations();
        List<CertificateListView.Row> rows = new ArrayList<>();
        if (store.hasAuthority()) {
            rows.add(row(authority, "ca", store.authorityCertificate(), revoked, installations));
        }
        for (IssuedCertificate issued : store.certificates()) {
            rows.add(row(issued.name(), issued.profile().word(), issued.certificate(), revoked, installations));
        }
        return rows;
    }

    private CertificateListView.Row row(
            String name,
            String profile,
            Certificate certificate,
            Set<String> revoked,
            Map<String, IndexEntry> installations) {
        return new CertificateListView.Row(
                name,
                profile,
                certificate,
                revoked.contains(certificate.serialText()) ? "revoked" : stateAt(certificate, now),
                installed(certificate, installations));
    }

    static String stateAt(Certificate certificate, Instant now) {
        if (certificate.hasWrongSignature()) {
            return "wrong signature";
        }
        if (now.isAfter(certificate.validity().notAfter())) {
            return "expired";
        }
        return certificate.validity().holdsAt(now) ? "valid" : "not yet valid";
    }

    private static List<String> installed(Certificate certificate, Map<String, IndexEntry> installations) {
        return installations.entrySet().stream()
                .filter(entry -> entry.getValue().get("serial").equals(certificate.serialText()))
                .map(Map.Entry::getKey)
                .toList();
    }
}
