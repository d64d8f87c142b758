package dev.quorate.model.pki;

import dev.quorate.adapter.x509.AuthorityRequest;
import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateAuthority;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.adapter.x509.EncryptedKeys;
import dev.quorate.adapter.x509.FileNames;
import dev.quorate.adapter.x509.IssuedCertificate;
import dev.quorate.adapter.x509.KeyEncoding;
import dev.quorate.adapter.x509.KeyedCertificate;
import dev.quorate.adapter.x509.Passphrase;
import dev.quorate.adapter.x509.PassphraseSource;
import dev.quorate.adapter.x509.Pem;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.adapter.x509.PrivateKeys;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A directory with a certificate authority and the certificates it issued: plain PEM files, and {@code index.jsonl}, which
 * records every issue, revocation and installation. A certificate and its key are replaced in one atomic step. The replaced
 * files are kept in the directory, with the time added to their names. Several consoles can use one store: writers wait for each
 * other.
 */
public final class PkiStore {

    /** The authority's name in the index. */
    public static final String AUTHORITY = "ca";

    /** cfssl's signing policy, if one was imported. */
    public static final String POLICY = "ca-config.json";

    /** For callers that cannot ask for a passphrase. */
    public static final PassphraseSource NO_PASSPHRASE = what -> {
        throw OperatorException.of(ExitCode.INVALID_INPUT, what + " is encrypted", "unlock it first with pki unlock");
    };

    /** The field of an index entry that ends an installation. */
    private static final String REMOVED = "removed";

    private final StoreDirectory directory;

    private PkiStore(StoreDirectory directory) {
        this.directory = directory;
    }

    /** The store in {@code directory}, which is created when something is first written. */
    public static PkiStore at(Path directory, Clock clock) {
        return new PkiStore(new StoreDirectory(directory, clock));
    }

    public Path directory() {
        return directory.directory();
    }

    /** The store in the directory {@code name} of this one. */
    public PkiStore below(String name) {
        return at(directory.file(name), directory.clock());
    }

    StoreDirectory directoryPath() {
        return directory;
    }

    /** All events in this store, oldest first. Cleans up after an interrupted change first. */
    public List<IndexEntry> entries() {
        return directory.entries();
    }

    public boolean hasAuthority() {
        return authorityEntry().isPresent();
    }

    /** The file of the authority's certificate. */
    public Path authorityFile() {
        return directory.file(authorityFiles().certificate());
    }

    /** The file of the authority's key, which does not exist if the key is kept elsewhere. */
    public Path authorityKeyFile() {
        return directory.file(authorityFiles().key());
    }

    /** Whether the authority's key is here. */
    public boolean signsHere() {
        return Files.exists(authorityKeyFile());
    }

    public Certificate authorityCertificate() {
        return authorityChain().leaf();
    }

    /**
     * The authority's certificate. For an intermediate authority, those that lead to its root follow, as far as the store has
     * them.
     */
    public CertificateChain authorityChain() {
        return new CertificateChain(PemFiles.certificates(authorityFile()));
    }

    /**
     * The content of the file for a new {@code certificate}: the certificate and, for an intermediate authority, the
     * certificates that a server must send after it.
     */
    byte[] withChain(Certificate certificate) {
        List<Certificate> all = new ArrayList<>(List.of(certificate));
        CertificateChain authority = authorityChain();
        if (certificate.isSignedBy(authority.leaf())) {
            all.addAll(authority.sent());
        }
        return new CertificateChain(all).pemBytes();
    }

    FileNames authorityFiles() {
        return authorityEntry().map(IndexEntry::files).orElseThrow(this::noAuthority);
    }

    private OperatorException noAuthority() {
        return OperatorException.of(
                ExitCode.INVALID_INPUT,
                "there is no CA in " + directory.directory(),
                "if the cluster has a CA, import it with 'pki import'; for a new cluster, create a CA with 'pki init'");
    }

    private Optional<IndexEntry> authorityEntry() {
        return entries().stream()
                .filter(entry -> entry.is(IndexEntry.Event.AUTHORITY))
                .reduce((first, last) -> last);
    }

    /**
     * Creates the authority. The files of an existing one are kept under a new name.
     *
     * @param passphrase encrypts the authority's key, if present
     */
    public CertificateAuthority createAuthority(
            AuthorityRequest request, FileNames files, Optional<Passphrase> passphrase) {
        KeyedCertificate made = CertificateAuthority.create(request, directory.clock());
        Pem key = passphrase
                .map(secret -> EncryptedKeys.encrypt(made.keyPair().getPrivate(), secret))
                .orElseGet(() -> PrivateKeys.encode(made.keyPair(), KeyEncoding.PKCS8));
        putAuthority(new CertificateChain(List.of(made.certificate())), Optional.of(key.bytes()), files);
        return new CertificateAuthority(made.certificate(), made.keyPair().getPrivate(), directory.clock());
    }

    void putAuthority(CertificateChain chain, Optional<byte[]> key, FileNames files) {
        Certificate certificate = chain.leaf();
        IndexEntry entry = directory
                .entry(IndexEntry.Event.AUTHORITY, AUTHORITY)
                .with(certificate)
                .with(files);
        boolean keyIsAnothers = key.isEmpty() && hasAuthority() && !authorityHasKeyOf(certificate);
        directory.write(List.of(entry), transaction -> {
            if (key.isPresent()) {
                transaction.putPrivate(files.key(), key.get());
            }
            if (keyIsAnothers) {
                transaction.park(files.key());
            }
            transaction.putPublic(files.certificate(), chain.pemBytes());
        });
    }

    /** Whether {@code certificate} has the same key as the existing authority, as a renewed one does. */
    public boolean authorityHasKeyOf(Certificate certificate) {
        return authorityCertificate().isOf(certificate.x509().getPublicKey());
    }

    /** The existing authority, or else a new one in {@code ca.crt} and {@code ca.key}, with an unencrypted key. */
    public CertificateAuthority ensureAuthority(AuthorityRequest request) {
        return ensureAuthority(request, NO_PASSPHRASE);
    }

    /** @param passphrases used if the key of an existing authority is encrypted */
    public CertificateAuthority ensureAuthority(AuthorityRequest request, PassphraseSource passphrases) {
        if (hasAuthority()) {
            return authority(passphrases);
        }
        return createAuthority(request, FileNames.crt(AUTHORITY), Optional.empty());
    }

    /** @throws OperatorException if there is no authority, its key is elsewhere, or key and certificate do not match */
    public CertificateAuthority authority(PassphraseSource passphrases) {
        Path keyFile = authorityKeyFile();
        if (!Files.exists(keyFile)) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the CA key " + keyFile + " is not on this machine",
                    "create requests with 'pki request', have them signed on the machine that has the key, and"
                            + " import the certificates with 'pki import'");
        }
        PrivateKey key = PemFiles.key(keyFile, passphrases);
        return CertificateAuthority.of(authorityCertificate(), key, directory.clock());
    }

    /** Creates a key and a certificate and stores both. */
    public IssuedCertificate issue(CertificateAuthority authority, CertificateRequest request) {
        return issue(authority, List.of(request)).getFirst();
    }

    /** Issues all certificates or, if one fails, none. */
    public List<IssuedCertificate> issue(CertificateAuthority authority, List<CertificateRequest> requests) {
        List<KeyedCertificate> made = authority.issue(requests);
        List<IndexEntry> entries = new ArrayList<>();
        for (int index = 0; index < made.size(); index++) {
            entries.add(entry(
                    IndexEntry.Event.ISSUED,
                    requests.get(index),
                    made.get(index).certificate()));
        }
        List<byte[]> contents =
                made.stream().map(each -> withChain(each.certificate())).toList();
        directory.write(entries, transaction -> {
            for (int index = 0; index < made.size(); index++) {
                put(transaction, requests.get(index), made.get(index), contents.get(index));
            }
        });
        List<IssuedCertificate> issued = new ArrayList<>();
        for (int index = 0; index < made.size(); index++) {
            issued.add(stored(entries.get(index), made.get(index).certificate()));
        }
        return issued;
    }

    IndexEntry entry(IndexEntry.Event event, CertificateRequest request, Certificate certificate) {
        return directory
                .entry(event, request.name())
                .with("profile", request.profile().word())
                .withUnlessEmpty("member", request.special().member())
                .with(certificate)
                .with(request.files());
    }

    private static void put(
            StoreTransaction transaction, CertificateRequest request, KeyedCertificate made, byte[] content)
            throws IOException {
        Pem key = PrivateKeys.encode(made.keyPair(), request.keyEncoding());
        transaction.putPrivate(request.files().key(), key.bytes());
        transaction.putPublic(request.files().certificate(), content);
    }

    /**
     * The requests that need a new certificate: there is none, or it is revoked, does not satisfy the request or expires
     * soon. If the authority's key is elsewhere, existing certificates need only serve the same purpose.
     */
    public List<CertificateRequest> missing(List<CertificateRequest> requests) {
        return missing(requests, Set.of());
    }

    /** @param revokedElsewhere serials that a colleague may have revoked */
    public List<CertificateRequest> missing(List<CertificateRequest> requests, Set<String> revokedElsewhere) {
        if (!hasAuthority()) {
            return requests;
        }
        Certificate authority = authorityCertificate();
        Map<String, IssuedCertificate> present = byName();
        Set<String> revoked = new HashSet<>(new StoreRevocations(this).serials());
        revoked.addAll(revokedElsewhere);
        Instant now = directory.clock().instant();
        return requests.stream()
                .filter(request -> Optional.ofNullable(present.get(request.name()))
                        .filter(each -> !revoked.contains(each.certificate().serialText()))
                        .filter(each -> signsHere()
                                ? CertificateMatch.fits(each, request, authority, now)
                                : CertificateMatch.serves(each, request, authority, now))
                        .isEmpty())
                .toList();
    }

    /** The {@link #certificates} by name. */
    public Map<String, IssuedCertificate> byName() {
        Map<String, IssuedCertificate> byName = new LinkedHashMap<>();
        certificates().forEach(each -> byName.put(each.name(), each));
        return byName;
    }

    /** All issued and imported certificates, in the order in which their names first appeared. */
    public List<IssuedCertificate> certificates() {
        return latest().values().stream().filter(this::isThere).map(this::load).toList();
    }

    /** Whether a certificate for a member was ever issued or imported here. */
    public boolean hasMemberCertificates() {
        return latest().values().stream()
                .anyMatch(entry -> !entry.get("profile").equals(CertificateProfile.CLIENT.word()));
    }

    public Optional<IssuedCertificate> find(String name) {
        return Optional.ofNullable(latest().get(name)).filter(this::isThere).map(this::load);
    }

    /** @throws OperatorException if there is no certificate with this name */
    public IssuedCertificate require(String name) {
        return find(name)
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        "no certificate named " + name + " in " + directory.directory(),
                        name.equals(AUTHORITY)
                                ? "to renew the CA itself, run 'pki renew --ca'; the CA cannot be revoked"
                                : "to list the certificates, run: pki list"));
    }

    private boolean isThere(IndexEntry entry) {
        return Files.exists(directory.file(entry.files().certificate()));
    }

    private Map<String, IndexEntry> latest() {
        Map<String, IndexEntry> latest = new LinkedHashMap<>();
        for (IndexEntry entry : entries()) {
            if (!entry.get("profile").isEmpty() && !entry.is(IndexEntry.Event.REQUESTED)) {
                latest.put(entry.get("name"), entry);
            }
        }
        return latest;
    }

    private IssuedCertificate load(IndexEntry entry) {
        Path file = directory.file(entry.files().certificate());
        return stored(entry, PemFiles.certificates(file).getFirst());
    }

    private IssuedCertificate stored(IndexEntry entry, Certificate certificate) {
        return new IssuedCertificate(
                entry.get("name"),
                CertificateProfile.valueOf(entry.get("profile").toUpperCase(Locale.ROOT)),
                Optional.of(entry.get("member")).filter(member -> !member.isEmpty()),
                certificate,
                directory.file(entry.files().certificate()),
                directory.file(entry.files().key()));
    }

    /** The latest installation at each location, by location. */
    public Map<String, IndexEntry> installations() {
        Map<String, IndexEntry> places = new LinkedHashMap<>();
        for (IndexEntry entry : entries()) {
            if (entry.is(IndexEntry.Event.INSTALLED)) {
                places.put(entry.get("where"), entry);
            }
        }
        places.values().removeIf(entry -> !entry.get(REMOVED).isEmpty());
        return places;
    }

    /** Records that {@code host} no longer belongs to the cluster. */
    public void forgetInstallations(String host) {
        List<IndexEntry> removed = installations().values().stream()
                .filter(entry -> entry.get("where").startsWith(host + ":"))
                .map(entry -> entry.with(REMOVED, directory.clock().instant().toString()))
                .toList();
        if (!removed.isEmpty()) {
            directory.write(removed, _ -> {});
        }
    }

    /** Takes certificates out of the store. Like replaced files, theirs are kept under new names. */
    public void retire(List<IssuedCertificate> certificates) {
        if (certificates.isEmpty()) {
            return;
        }
        directory.write(List.of(), transaction -> {
            for (IssuedCertificate each : certificates) {
                transaction.park(each.files().certificate());
                transaction.park(each.files().key());
            }
        });
    }

    /** Whether {@code installation} is recorded as the latest one at its location. */
    public boolean knows(Installation installation) {
        IndexEntry last = installations().get(installation.where());
        return last != null
                && last.get("serial")
                        .equals(installation.certificate().certificate().serialText());
    }

    /** Records that certificates were installed on hosts. */
    public void record(List<Installation> installations) {
        if (installations.isEmpty()) {
            return;
        }
        List<IndexEntry> added = installations.stream().map(this::entry).toList();
        directory.write(added, transaction -> {});
    }

    private IndexEntry entry(Installation installation) {
        return directory
                .entry(IndexEntry.Event.INSTALLED, installation.certificate().name())
                .with("serial", installation.certificate().certificate().serialText())
                .with("where", installation.where());
    }
}
