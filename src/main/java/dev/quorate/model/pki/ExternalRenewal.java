package dev.quorate.model.pki;

import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.adapter.x509.Validity;
import java.time.Instant;
import java.util.List;

/** Recognizes certificates that another tool, such as an Ansible role, has renewed with the CA of {@code store}. */
public record ExternalRenewal(PkiStore store) {

    /** Whether {@code found} is valid, has the subject of {@code stored}, and was signed by the store's CA after it. */
    public boolean supersedes(CertificateChain found, Certificate stored) {
        Instant now = store.directoryPath().clock().instant();
        Instant issued = stored.validity().notBefore().plus(Validity.BACKDATE);
        return store.hasAuthority()
                && found.leaf().validity().notBefore().isAfter(issued)
                && found.leaf().subject().equals(stored.subject())
                && found.path().stream().allMatch(each -> each.validity().holdsAt(now))
                && found.anchor(List.of(store.authorityCertificate())).isPresent();
    }
}
