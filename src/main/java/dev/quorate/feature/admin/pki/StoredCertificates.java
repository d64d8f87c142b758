package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.IssuedCertificate;
import dev.quorate.change.certificate.Revocation;
import dev.quorate.model.pki.FormerAuthorities;
import dev.quorate.model.pki.IndexEntry;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.pki.StoreRevocations;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.ClusterSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/** A store's certificates as rows, the CA's first. A revocation counts in a running {@code cluster} once its members were seen to refuse. */
record StoredCertificates(PkiStore store, Optional<ClusterSpec> cluster, Instant now) {

    String state(Certificate certificate) {
        for (PkiStore each : Stores.withPeers(store)) {
            if (new StoreRevocations(each).serials().contains(certificate.serialText())) {
                return pending().containsKey(certificate.serialText()) ? "revocation pending" : "revoked";
            }
        }
        return stateAt(certificate, now);
    }

    private List<ClusterAuthority> authorities() {
        return cluster.map(ClusterAuthority::of).orElse(List.of());
    }

    private Map<String, String> pending() {
        Map<String, String> pending = new LinkedHashMap<>();
        authorities().forEach(authority -> pending.putAll(pending(authority)));
        return pending;
    }

    private Map<String, String> pending(ClusterAuthority authority) {
        return new StoreRevocations(authority.store(store)).open(Revocation.isRead(authority));
    }

    /** The revoked certificates that may still work, also those that have no row. */
    Optional<String> pendingRemark() {
        return authorities().stream()
                .filter(authority ->
                        authority.isTrusted() && !pending(authority).isEmpty())
                .findFirst()
                .map(authority -> "warning: members may still accept certificates of %s; to complete the revocation, %s"
                        .formatted(
                                String.join(", ", new TreeSet<>(pending().values())),
                                Revocation.wayToComplete(authority)));
    }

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
        Map<String, IndexEntry> installations = store.installations();
        List<CertificateListView.Row> rows = new ArrayList<>();
        if (store.hasAuthority()) {
            rows.add(row(authority, "ca", store.authorityCertificate(), installations));
        }
        for (IssuedCertificate issued : store.certificates()) {
            rows.add(row(issued.name(), issued.profile().word(), issued.certificate(), installations));
        }
        return rows;
    }

    private CertificateListView.Row row(
            String name, String profile, Certificate certificate, Map<String, IndexEntry> installations) {
        return new CertificateListView.Row(
                name, profile, certificate, state(certificate), installed(certificate, installations));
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
