package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateChecks;
import dev.quorate.adapter.x509.IssuedCertificate;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.finding.Checks;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.model.pki.IndexEntry;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.pki.StoreRevocations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.PublicKey;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks the certificates and files of a store. */
final class StoreChecks {

    private final PkiStore store;
    private final Instant now;
    private final Certificate authority;
    private final Set<String> revoked;

    StoreChecks(PkiStore store, Instant now) {
        this.store = store;
        this.now = now;
        this.authority = store.authorityCertificate();
        this.revoked = new StoreRevocations(store).serials();
    }

    /** All checks: on each certificate, the authority, shared keys, installations and the clock. */
    Checks<List<IssuedCertificate>> ofAll() {
        return Checks.of(
                (certificates, findings) -> authority(findings),
                (certificates, findings) ->
                        certificates.forEach(each -> ofOne(each).check(each, findings)),
                this::sharedKeys,
                this::installations,
                (certificates, findings) -> clock(findings));
    }

    /** A revoked certificate is not meant to work, so its dates and its CA do not matter. */
    private Checks<IssuedCertificate> ofOne(IssuedCertificate issued) {
        return revoked.contains(issued.certificate().serialText())
                ? Checks.of(this::revocation)
                : Checks.of(this::certificate, this::chain, this::key);
    }

    private void certificate(IssuedCertificate issued, Findings findings) {
        String renewal = "renew the certificate: pki renew " + issued.name();
        findings.addAll(CertificateChecks.of(issued.name(), issued.certificate(), now, renewal));
        findings.addAll(CertificateChecks.of(issued.name(), issued.certificate(), issued.profile()));
    }

    private void revocation(IssuedCertificate issued, Findings findings) {
        findings.warning(
                issued.name() + " is revoked",
                "renew the certificate with a new key: pki renew --new-key " + issued.name());
    }

    private void authority(Findings findings) {
        findings.addAll(CertificateChecks.of(PkiStore.AUTHORITY, authority, now));
        if (!authority.isAuthority()) {
            findings.blocker("the CA certificate does not have CA:TRUE", "create a CA with pki init");
        }
        if (authority.hasWrongSignature()) {
            findings.blocker(
                    "the CA certificate is self-signed, but its signature is invalid",
                    "the file is damaged or was changed; restore " + store.authorityFile() + " from a backup");
        }
        if (new StoreRevocations(store).isPem()) {
            findings.warning(
                    StoreRevocations.LIST + " is in PEM format, so etcd 3.6 and later would refuse every client",
                    "write the list again with 'pki crl'");
        }
        permissions(store.directory(), "rwx------", "chmod 0700 ", findings);
        if (Files.exists(store.authorityKeyFile())) {
            permissions(store.authorityKeyFile(), "rw-------", "chmod 0600 ", findings);
            passphrase(store.authorityKeyFile(), findings);
        }
    }

    /**
     * Notes a CA's key without a passphrase. Members need unencrypted keys, as nobody can type a passphrase when they start,
     * but the CA's key is only used by hand.
     */
    private static void passphrase(Path key, Findings findings) {
        if (!PemFiles.isEncryptedKey(key)) {
            findings.note(
                    "the CA key has no passphrase, so anyone who can read this machine's files, or a copy of"
                            + " them, can sign certificates",
                    "protect all copies of the key, or create a CA with a passphrase: pki init --encrypt");
        }
    }

    private void chain(IssuedCertificate issued, Findings findings) {
        if (!issued.certificate().isSignedBy(authority)) {
            findings.blocker(
                    issued.name() + " was signed by " + issued.certificate().issuer() + ", not by the CA of this PKI",
                    "run 'pki renew " + issued.name()
                            + "' to sign the certificate with this CA, or import the CA that signed it");
        } else if (issued.certificate()
                .validity()
                .notAfter()
                .isAfter(authority.validity().notAfter())) {
            findings.warning(issued.name() + " expires later than its CA", "renew the CA with pki renew --ca");
        }
    }

    /** Reports hosts that still have a certificate that was replaced here. */
    private void installations(List<IssuedCertificate> certificates, Findings findings) {
        Map<String, IndexEntry> places = store.installations();
        for (IssuedCertificate each : certificates) {
            String serial = each.certificate().serialText();
            places.forEach((where, entry) -> {
                if (entry.get("name").equals(each.name())
                        && !entry.get("serial").equals(serial)) {
                    findings.warning(
                            where + " still has the previous certificate " + each.name() + ", with serial "
                                    + entry.get("serial"),
                            "install the new certificate there, then check with: pki list --served");
                }
            });
        }
    }

    private void clock(Findings findings) {
        store.entries().stream()
                .map(entry -> Instant.parse(entry.get("time")))
                .max(Comparator.naturalOrder())
                .filter(last -> last.isAfter(now))
                .ifPresent(last -> findings.warning(
                        "the clock of this machine shows " + now + ", which is before the last change to this PKI at "
                                + last,
                        "correct the clock, because new certificates are valid from the time they are issued"));
    }

    private void key(IssuedCertificate issued, Findings findings) {
        Path key = issued.keyFile();
        if (!Files.exists(key)) {
            findings.note(
                    "the key of " + issued.name() + " is not on this machine",
                    "the certificate was requested from an external CA");
            return;
        }
        permissions(key, "rw-------", "chmod 0600 ", findings);
        writable(issued.certificateFile(), findings);
        try {
            boolean encrypted = PemFiles.isEncryptedKey(key);
            if (encrypted) {
                findings.blocker(key + " is encrypted, so etcd cannot read it", "store the key without a passphrase");
            } else if (!issued.certificate().belongsTo(PemFiles.key(key, what -> {
                throw new IllegalStateException("not encrypted");
            }))) {
                findings.blocker(
                        key + " is not the key of " + issued.name(),
                        "renew the certificate with a new key: pki renew --new-key " + issued.name());
            }
        } catch (OperatorException e) {
            findings.blocker(
                    e.failure().what(), "renew the certificate with a new key: pki renew --new-key " + issued.name());
        }
    }

    private static void permissions(Path path, String wanted, String remedy, Findings findings) {
        try {
            String present = PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
            if (!present.equals(wanted)) {
                findings.warning(path + " has permissions " + present + ", but should have " + wanted, remedy + path);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void writable(Path path, Findings findings) {
        try {
            Set<PosixFilePermission> present = Files.getPosixFilePermissions(path);
            if (present.contains(PosixFilePermission.GROUP_WRITE)
                    || present.contains(PosixFilePermission.OTHERS_WRITE)) {
                findings.warning(path + " is writable by other users", "chmod 0644 " + path);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void sharedKeys(List<IssuedCertificate> certificates, Findings findings) {
        Map<PublicKey, String> owners = new HashMap<>();
        for (IssuedCertificate each : certificates) {
            String before = owners.putIfAbsent(each.certificate().x509().getPublicKey(), each.name());
            if (before != null) {
                findings.warning(
                        each.name() + " has the same key as " + before,
                        "create a separate key with: pki renew --new-key " + each.name());
            }
        }
    }
}
