package dev.quorate.model.pki;

import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.adapter.x509.Validity;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Recognizes certificates that a colleague or another tool, such as an Ansible role, has issued after those of {@code store}.
 *
 * @param alsoTrusted the CAs that the host trusts and keeps, besides that of the store
 */
public record ExternalRenewal(PkiStore store, List<Certificate> alsoTrusted) {

    /** Whether {@code found} is valid, has the subject of {@code stored}, and was issued elsewhere after it. */
    public boolean supersedes(CertificateChain found, Certificate stored) {
        return isExternal(found)
                && found.leaf().subject().equals(stored.subject())
                && isLater(found, stored, stored.validity().notBefore().plus(Validity.BACKDATE), stored.serialText());
    }

    /** Whether {@code found} is valid, and has replaced the key of {@code stored}. Renewing {@code stored} does not make that key new. */
    public boolean retiresKey(CertificateChain found, Certificate stored) {
        return isExternal(found)
                && !found.leaf().isOf(stored.x509().getPublicKey())
                && firstWithKeyOf(stored)
                        .filter(first -> isLater(found, stored, Instant.parse(first.get("time")), first.get("serial")))
                        .isPresent();
    }

    private boolean isExternal(CertificateChain found) {
        Instant now = store.directoryPath().clock().instant();
        return store.hasAuthority()
                && entries(found.leaf().serialText()).findAny().isEmpty()
                && found.path().stream().allMatch(each -> each.validity().holdsAt(now))
                && found.anchor(Stream.concat(Stream.of(store.authorityCertificate()), alsoTrusted.stream())
                                .toList())
                        .isPresent();
    }

    /** Other tools may not backdate. A certificate like {@code stored} that a host has after its installation is a colleague's, and is backdated too. */
    private boolean isLater(CertificateChain found, Certificate stored, Instant issued, String serial) {
        Certificate leaf = found.leaf();
        boolean backdated = entries(serial).anyMatch(entry -> entry.is(IndexEntry.Event.INSTALLED))
                && leaf.usages().equals(stored.usages())
                && leaf.names().containsAll(stored.names());
        return leaf.validity().notBefore().isAfter(backdated ? issued.minus(Validity.BACKDATE) : issued);
    }

    private Optional<IndexEntry> firstWithKeyOf(Certificate stored) {
        String serial = stored.serialText();
        for (IndexEntry entry : store.entries().reversed()) {
            if (entry.get("serial").equals(serial) && !entry.get("profile").isEmpty()) {
                if (!entry.is(IndexEntry.Event.RENEWED)
                        || !entry.get(StoreRenewals.NEW_KEY).isEmpty()) {
                    return Optional.of(entry);
                }
                serial = entry.get("replaces");
            }
        }
        return Optional.empty();
    }

    private Stream<IndexEntry> entries(String serial) {
        return store.entries().stream().filter(entry -> entry.get("serial").equals(serial));
    }
}
