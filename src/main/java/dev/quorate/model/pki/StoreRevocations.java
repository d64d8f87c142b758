package dev.quorate.model.pki;

import dev.quorate.adapter.x509.CertificateAuthority;
import dev.quorate.adapter.x509.DirectoryFailures;
import dev.quorate.adapter.x509.IssuedCertificate;
import dev.quorate.adapter.x509.RevocationList;
import dev.quorate.adapter.x509.RevocationReason;
import dev.quorate.adapter.x509.Validity;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The revoked certificates of a store, and the revocation list that etcd reads as {@code client-crl-file} and {@code peer-crl-file}. */
public record StoreRevocations(PkiStore store) {

    /** The revocation list. It is in DER, because etcd 3.6 and later cannot read PEM, and then refuse every client. */
    public static final String LIST = "ca.crl";

    /** Serials in lower-case hexadecimal. */
    public Set<String> serials() {
        return entries().stream().map(entry -> entry.get("serial")).collect(Collectors.toSet());
    }

    private List<IndexEntry> entries() {
        return store.entries().stream()
                .filter(entry -> entry.is(IndexEntry.Event.REVOKED))
                .toList();
    }

    /** @param serials all that this call revoked: that of the current certificate, then those of earlier ones with its name */
    public record Revoked(List<String> serials, Path list) {
        public Revoked {
            serials = List.copyOf(serials);
        }
    }

    /**
     * Revokes {@code certificate} and writes the revocation list. Earlier certificates of the same name that have not expired
     * are revoked too, as they would still give access, in particular with a key that a renewal kept.
     */
    public Revoked revoke(
            CertificateAuthority authority,
            IssuedCertificate certificate,
            RevocationReason reason,
            Duration listValidity) {
        String serial = certificate.certificate().serialText();
        if (serials().contains(serial)) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    certificate.name() + " with serial " + serial + " is already revoked",
                    "to write the revocation list again, run: pki crl");
        }
        if (!certificate.certificate().isSignedBy(authority.certificate())) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    certificate.name() + " was signed by "
                            + certificate.certificate().issuer() + ", not by this CA",
                    "revoke the certificate with the CA that signed it");
        }
        List<String> all = new ArrayList<>(List.of(serial));
        all.addAll(earlier(certificate));
        List<IndexEntry> added = all.stream()
                .map(each -> store.directoryPath()
                        .entry(IndexEntry.Event.REVOKED, certificate.name())
                        .with("serial", each)
                        .with("reason", reason.word()))
                .toList();
        return new Revoked(all, write(authority, added, listValidity));
    }

    private List<String> earlier(IssuedCertificate certificate) {
        Set<String> revoked = serials();
        Instant now = store.directoryPath().clock().instant();
        return store.entries().stream()
                .filter(entry -> entry.get("name").equals(certificate.name())
                        && !entry.get("until").isEmpty()
                        && Instant.parse(entry.get("until")).isAfter(now))
                .map(entry -> entry.get("serial"))
                .filter(serial -> !serial.equals(certificate.certificate().serialText()) && !revoked.contains(serial))
                .distinct()
                .toList();
    }

    /** Whether the list is in PEM, as earlier releases wrote it. */
    public boolean isPem() {
        Path list = store.directoryPath().file(LIST);
        try {
            return Files.isRegularFile(list)
                    && Files.readString(list, StandardCharsets.ISO_8859_1).startsWith("-----BEGIN");
        } catch (IOException e) {
            throw DirectoryFailures.of("read", list, e);
        }
    }

    /** Writes the revocation list again, with a later expiry. */
    public Path refresh(CertificateAuthority authority, Duration listValidity) {
        return write(authority, List.of(), listValidity);
    }

    private Path write(CertificateAuthority authority, List<IndexEntry> added, Duration listValidity) {
        List<RevocationList.Entry> revoked = Stream.concat(entries().stream(), added.stream())
                .map(StoreRevocations::revoked)
                .toList();
        Instant now = store.directoryPath().clock().instant();
        Validity validity = Validity.from(now, listValidity.plus(Validity.BACKDATE));
        byte[] list = new RevocationList(revoked, now, validity).signed(authority);
        store.directoryPath().write(added, transaction -> transaction.putPublic(LIST, list));
        return store.directoryPath().file(LIST);
    }

    private static RevocationList.Entry revoked(IndexEntry entry) {
        return new RevocationList.Entry(
                new BigInteger(entry.get("serial"), 16),
                Instant.parse(entry.get("time")),
                RevocationReason.valueOf(
                        entry.get("reason").toUpperCase(Locale.ROOT).replace('-', '_')));
    }
}
