package dev.quorate.adapter.x509;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.math.BigInteger;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.operator.ContentSigner;

/** A certificate authority: its certificate and its private key. */
public final class CertificateAuthority {

    private static final Usages AUTHORITY_USAGES =
            new Usages(EnumSet.of(KeyUsage.DIGITAL_SIGNATURE, KeyUsage.KEY_CERT_SIGN, KeyUsage.CRL_SIGN), Set.of());

    private static final int SERIAL_BITS = 128;

    private final Certificate certificate;
    private final PrivateKey key;
    private final Clock clock;

    /** For a certificate and a key that are known to match. Use {@link #of} to check them. */
    public CertificateAuthority(Certificate certificate, PrivateKey key, Clock clock) {
        this.certificate = certificate;
        this.key = key;
        this.clock = clock;
    }

    /** Creates a root: a self-signed authority, valid from now. */
    public static KeyedCertificate create(AuthorityRequest request, Clock clock) {
        KeyPair pair = KeyPairs.generate(request.keyType());
        SignatureDigest digest = request.digest().orElseGet(() -> SignatureDigest.strongEnoughFor(request.keyType()));
        byte[] identifier = CertificateStructure.keyIdentifier(pair.getPublic());
        CertificateStructure structure = new CertificateStructure(
                        SubjectAttributes.encode(request.subject()),
                        request.subject(),
                        pair.getPublic(),
                        Validity.from(clock.instant(), request.validity()),
                        randomSerial())
                .constraints(constraints(request.pathLength()))
                .usages(AUTHORITY_USAGES)
                .identifiers(identifier, identifier)
                .names(request.names())
                .distribution(request.distribution());
        return new KeyedCertificate(structure.sign(KeySigner.of(pair.getPrivate(), digest)), pair);
    }

    private static BasicConstraints constraints(OptionalInt pathLength) {
        return pathLength.isPresent() ? new BasicConstraints(pathLength.getAsInt()) : new BasicConstraints(true);
    }

    /**
     * Creates an authority after checking that {@code certificate} may sign and that {@code key} belongs to it.
     *
     * @throws OperatorException if the certificate is not a CA's or may not sign certificates, or if the key does not match
     */
    public static CertificateAuthority of(Certificate certificate, PrivateKey key, Clock clock) {
        requireSigns(certificate);
        if (!KeyPairs.match(key, certificate.x509().getPublicKey())) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the CA's key does not match its certificate " + certificate.subject(),
                    "find the matching key; to check a pair, run pki verify CERTIFICATE KEY");
        }
        return new CertificateAuthority(certificate, key, clock);
    }

    /** @throws OperatorException if clients would not trust certificates signed by {@code certificate} */
    public static void requireSigns(Certificate certificate) {
        if (!certificate.isAuthority()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the certificate " + certificate.subject() + " is not a CA certificate",
                    "specify the certificate of the CA that issued it; a CA certificate has CA:TRUE in its"
                            + " basic constraints");
        }
        if (!certificate.maySign()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the CA " + certificate.subject()
                            + " is not allowed to sign certificates: its key usage does not include keyCertSign",
                    "use another CA, or create one with pki init; clients would not trust certificates from this CA");
        }
        if (certificate.hasWrongSignature()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the CA " + certificate.subject() + " is self-signed, but its signature is invalid",
                    "the file is damaged or was modified; copy it again from the machine where the CA was created");
        }
        KeyPairs.requireKnown(
                certificate.x509().getPublicKey(), certificate.subject().toString());
    }

    public Certificate certificate() {
        return certificate;
    }

    /** Creates a key and a certificate for it. */
    public KeyedCertificate issue(CertificateRequest request) {
        return issue(request, randomSerial());
    }

    /** The same with a given serial, to test a revocation list. Such a certificate must not be stored. */
    public KeyedCertificate issue(CertificateRequest request, BigInteger serial) {
        KeyPair pair = KeyPairs.generate(request.keyType());
        return new KeyedCertificate(sign(request, pair.getPublic(), serial), pair);
    }

    /** Creates a key and a certificate for each request. */
    public List<KeyedCertificate> issue(List<CertificateRequest> requests) {
        requests.forEach(CertificateAuthority::requireNames);
        return KeyPairs.onAllCpus(requests, this::issue);
    }

    /** Signs a certificate for an existing key. It expires no later than the authority's own certificate. */
    public Certificate sign(CertificateRequest request, PublicKey publicKey) {
        return sign(request, publicKey, randomSerial());
    }

    /** 128 random bits, so that serials do not collide or reveal how many certificates exist. */
    public static BigInteger randomSerial() {
        return new BigInteger(SERIAL_BITS, new SecureRandom());
    }

    private Certificate sign(CertificateRequest request, PublicKey publicKey, BigInteger serial) {
        requireNames(request);
        Instant now = clock.instant();
        requireValid(now);
        Validity validity = Validity.from(now, request.validity()).within(certificate.validity());
        CertificateStructure structure = new CertificateStructure(
                        name(), request.subject(), publicKey, validity, serial)
                .constraints(new BasicConstraints(false))
                .usages(request.usages())
                .identifiers(
                        CertificateStructure.keyIdentifier(publicKey),
                        CertificateFields.keyIdentifier(certificate.x509()))
                .names(request.names())
                .distribution(request.special().distribution());
        return structure.sign(signer(request.special().digest()));
    }

    /** This authority with a certificate from {@link #signItself}. */
    public CertificateAuthority renewed() {
        return new CertificateAuthority(signItself(), key, clock);
    }

    /** Renews its own certificate from now for the same length of time, with the same key, subject and extensions. */
    private Certificate signItself() {
        Validity old = certificate.validity();
        byte[] identifier = CertificateFields.keyIdentifier(certificate.x509());
        CertificateStructure structure = new CertificateStructure(
                        name(),
                        certificate.subject(),
                        certificate.x509().getPublicKey(),
                        Validity.from(clock.instant(), Duration.between(old.notBefore(), old.notAfter())),
                        randomSerial())
                .constraints(constraints(certificate.pathLength()))
                .usages(certificate.usages())
                .identifiers(identifier, identifier)
                .names(certificate.names())
                .distribution(certificate.distribution());
        return structure.sign(signer(Optional.empty()));
    }

    ContentSigner signer(Optional<SignatureDigest> digest) {
        return KeySigner.of(key, digest.orElseGet(this::defaultDigest));
    }

    private SignatureDigest defaultDigest() {
        return KeyPairs.typeOf(certificate.x509().getPublicKey())
                .map(SignatureDigest::strongEnoughFor)
                .orElse(SignatureDigest.SHA256);
    }

    /** The subject exactly as encoded: verifiers compare it with the issuer of the certificates it signed. */
    X500Name name() {
        return X500Name.getInstance(certificate.x509().getSubjectX500Principal().getEncoded());
    }

    private static void requireNames(CertificateRequest request) {
        if (request.profile().needsNames() && request.names().stream().noneMatch(AlternativeName::isHost)) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the " + request.profile().word() + " certificate " + request.name()
                            + " has no DNS name or IP address",
                    "specify the DNS names and IP addresses for the certificate");
        }
    }

    private void requireValid(Instant now) {
        if (!certificate.validity().holdsAt(now)) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "the CA " + certificate.subject() + " is valid only from "
                            + certificate.validity().notBefore() + " until "
                            + certificate.validity().notAfter() + ", and the current time is " + now,
                    "if the clock is correct, renew the CA with pki renew --ca; this keeps the key, so"
                            + " existing certificates stay valid");
        }
    }
}
