package dev.quorate.model.pki;

import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateAuthority;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.adapter.x509.IssuedCertificate;
import dev.quorate.adapter.x509.KeyEncoding;
import dev.quorate.adapter.x509.KeyPairs;
import dev.quorate.adapter.x509.KeyType;
import dev.quorate.adapter.x509.KeyedCertificate;
import dev.quorate.adapter.x509.Pem;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.adapter.x509.PrivateKeys;
import dev.quorate.adapter.x509.Validity;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Renews certificates, keeping their names and usages. Replaced files are kept under a new name. */
public record StoreRenewals(PkiStore store) {

    /** The field of an index entry that marks a renewal with a new key. */
    static final String NEW_KEY = "new-key";

    /** @param key the new key; empty if the old one is kept */
    private record Renewed(
            IssuedCertificate old, CertificateRequest request, Certificate certificate, Optional<Pem> key) {

        void into(StoreTransaction transaction, byte[] content) throws IOException {
            if (key.isPresent()) {
                transaction.putPrivate(request.files().key(), key.get().bytes());
            }
            transaction.putPublic(request.files().certificate(), content);
        }
    }

    /**
     * Renews all certificates or, if one fails, none. Each is valid for as long as it was before.
     *
     * @param newKeys whether to create new keys, of the same type and encoding but unencrypted; otherwise the keys are kept
     */
    public List<IssuedCertificate> renew(
            CertificateAuthority authority, List<IssuedCertificate> certificates, boolean newKeys) {
        // A rotation that replaces the keys may have been interrupted before it has done so.
        boolean rotating = new AuthorityRotation(store, store.directoryPath().clock()).replacesKeys();
        List<Renewed> all = KeyPairs.onAllCpus(
                certificates,
                old -> newKeys || (rotating && !old.certificate().isSignedBy(authority.certificate()))
                        ? withNewKey(authority, old)
                        : withItsKey(authority, old));
        List<byte[]> contents =
                all.stream().map(each -> store.withChain(each.certificate())).toList();
        store.directoryPath().write(all.stream().map(this::entry).toList(), transaction -> {
            for (int i = 0; i < all.size(); i++) {
                all.get(i).into(transaction, contents.get(i));
            }
        });
        return certificates.stream().map(old -> store.require(old.name())).toList();
    }

    private static Renewed withItsKey(CertificateAuthority authority, IssuedCertificate old) {
        CertificateRequest request = asIssued(old);
        Certificate renewed = authority.sign(request, old.certificate().x509().getPublicKey());
        return new Renewed(old, request, renewed, Optional.empty());
    }

    private static Renewed withNewKey(CertificateAuthority authority, IssuedCertificate old) {
        CertificateRequest request = asIssued(old);
        KeyedCertificate renewed = authority.issue(request);
        Pem key = PrivateKeys.encode(renewed.keyPair(), request.keyEncoding());
        return new Renewed(old, request, renewed.certificate(), Optional.of(key));
    }

    private IndexEntry entry(Renewed renewed) {
        return store.entry(IndexEntry.Event.RENEWED, renewed.request(), renewed.certificate())
                .with("replaces", renewed.old().certificate().serialText())
                .withUnlessEmpty(NEW_KEY, renewed.key().map(_ -> "true"));
    }

    /** Renews the authority with the same key and subject, so that all certificates it signed stay valid. */
    public CertificateAuthority renewAuthority(CertificateAuthority authority) {
        if (!authority.certificate().isSelfIssued()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the CA " + authority.certificate().subject() + " was signed by "
                            + authority.certificate().issuer() + ", so only that issuer can renew it",
                    "have the CA signed again by its issuer, then import it with 'pki import'");
        }
        CertificateAuthority renewed = authority.renewed();
        // the other CAs in its file stay trusted
        List<Certificate> trusted = new ArrayList<>(store.authorityChain().certificates());
        trusted.set(0, renewed.certificate());
        store.putAuthority(new CertificateChain(trusted), Optional.empty(), store.authorityFiles());
        return renewed;
    }

    private static CertificateRequest asIssued(IssuedCertificate old) {
        Certificate certificate = old.certificate();
        Validity validity = certificate.validity();
        return new CertificateRequest(
                old.name(),
                old.profile(),
                certificate.subject(),
                certificate.names(),
                KeyPairs.typeOf(certificate.x509().getPublicKey()).orElse(KeyType.EC_P256),
                encoding(old),
                Duration.between(validity.notBefore(), validity.notAfter()),
                old.files(),
                new CertificateRequest.Special(
                        Optional.of(certificate.usages()), certificate.distribution(), Optional.empty(), old.member()));
    }

    private static KeyEncoding encoding(IssuedCertificate old) {
        if (!Files.exists(old.keyFile())) {
            return KeyEncoding.PKCS8;
        }
        return PemFiles.blocks(old.keyFile()).stream()
                .map(Pem::type)
                .filter(type -> type.startsWith("RSA ") || type.startsWith("EC PRIVATE"))
                .findFirst()
                .map(type -> type.startsWith("RSA") ? KeyEncoding.PKCS1 : KeyEncoding.SEC1)
                .orElse(KeyEncoding.PKCS8);
    }
}
