package dev.quorate.model.pki;

import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateAuthority;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.adapter.x509.IssuedCertificate;
import dev.quorate.adapter.x509.KeyPairs;
import dev.quorate.adapter.x509.Pem;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.adapter.x509.PrivateKeys;
import dev.quorate.adapter.x509.SigningRequest;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.PublicKey;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/** Creates requests for an authority elsewhere, finds the requests that certificates answer, and signs requests of others. */
public record StoreRequests(PkiStore store) {

    private static final String SUFFIX = ".csr";

    /**
     * Creates a request, and a key for it if there is none, and returns the request's file. The key stays here. An existing
     * certificate with a suitable key keeps it, so that the certificate works until the answer is imported.
     */
    public Path create(CertificateRequest wanted) {
        Optional<KeyPair> present = store.find(wanted.name()).flatMap(each -> pairOf(each, wanted));
        KeyPair pair = present.orElseGet(() -> KeyPairs.generate(wanted.keyType()));
        Pem request = SigningRequest.create(wanted, pair);
        Pem key = PrivateKeys.encode(pair, wanted.keyEncoding());
        IndexEntry entry = store.directoryPath()
                .entry(IndexEntry.Event.REQUESTED, wanted.name())
                .with("profile", wanted.profile().word())
                .withUnlessEmpty("member", wanted.special().member())
                .with(wanted.files());
        store.directoryPath().write(List.of(entry), transaction -> {
            if (present.isEmpty()) {
                transaction.putPrivate(wanted.files().key(), key.bytes());
                transaction.park(wanted.files().certificate());
            }
            transaction.putPublic(wanted.name() + SUFFIX, request.bytes());
        });
        return store.directoryPath().file(wanted.name() + SUFFIX);
    }

    /**
     * The key pair of an existing certificate, if it has the type and the file names of {@code wanted} and is not encrypted.
     */
    private static Optional<KeyPair> pairOf(IssuedCertificate present, CertificateRequest wanted) {
        PublicKey certified = present.certificate().x509().getPublicKey();
        boolean usable = present.files().equals(wanted.files())
                && KeyPairs.typeOf(certified).equals(Optional.of(wanted.keyType()))
                && Files.exists(present.keyFile())
                && !PemFiles.isEncryptedKey(present.keyFile());
        return Optional.of(present)
                .filter(each -> usable)
                .map(each -> PemFiles.key(each.keyFile(), PkiStore.NO_PASSPHRASE))
                .filter(key -> KeyPairs.match(key, certified))
                .map(key -> new KeyPair(certified, key));
    }

    /** Whether there is a request with the subject and names of {@code wanted}, and its key is here. */
    public boolean isOut(CertificateRequest wanted) {
        Path file = store.directoryPath().file(wanted.name() + SUFFIX);
        if (!Files.exists(file)
                || !Files.exists(store.directoryPath().file(wanted.files().key()))) {
            return false;
        }
        SigningRequest present = SigningRequest.read(file);
        return present.subject().equals(wanted.subject())
                && new HashSet<>(present.names()).equals(new HashSet<>(wanted.names()));
    }

    /** The file of the request called {@code name}. */
    public Path file(String name) {
        return store.directoryPath().file(name + SUFFIX);
    }

    /** The latest request that {@code certificate} answers, which means that it certifies the request's key. */
    Optional<IndexEntry> answeredBy(Certificate certificate) {
        return store.entries().stream()
                .filter(entry -> entry.is(IndexEntry.Event.REQUESTED))
                .filter(entry -> isForKey(certificate, store.directoryPath().file(entry.get("name") + SUFFIX)))
                .reduce((first, last) -> last);
    }

    private static boolean isForKey(Certificate certificate, Path request) {
        return Files.exists(request)
                && certificate.isOf(SigningRequest.read(request).publicKey());
    }

    /**
     * Signs a request of somebody else, whose key is not here. The request's own subject and names are used only if
     * {@code terms} has none; anything else it asks for is ignored.
     */
    public IssuedCertificate sign(CertificateAuthority authority, SigningRequest request, CertificateRequest terms) {
        CertificateRequest granted = granted(request, terms);
        requireSubject(granted);
        KeyPairs.requireStrong(request.publicKey(), granted.subject().toString());
        Certificate certificate = authority.sign(granted, request.publicKey());
        IndexEntry entry = store.entry(IndexEntry.Event.ISSUED, granted, certificate);
        boolean keyIsAnothers = store.find(granted.name())
                .filter(each -> !each.certificate().isOf(request.publicKey()))
                .isPresent();
        byte[] content = store.withChain(certificate);
        store.directoryPath().write(List.of(entry), transaction -> {
            transaction.putPublic(granted.files().certificate(), content);
            if (keyIsAnothers) {
                transaction.park(granted.files().key());
            }
        });
        return store.require(granted.name());
    }

    /** {@code terms} with the names and the subject of {@code request}, unless they have their own. */
    public static CertificateRequest granted(SigningRequest request, CertificateRequest terms) {
        return terms.withNames(terms.names().isEmpty() ? request.names() : terms.names())
                .withSubject(terms.subject().attributes().isEmpty() ? request.subject() : terms.subject());
    }

    private static void requireSubject(CertificateRequest granted) {
        if (granted.subject().attributes().isEmpty()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the request " + granted.name() + " has no subject",
                    "specify a subject with --subject");
        }
    }
}
