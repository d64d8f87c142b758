package dev.quorate.model.pki;

import dev.quorate.adapter.x509.AuthorityRequest;
import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateAuthority;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.adapter.x509.FileNames;
import dev.quorate.adapter.x509.KeyEncoding;
import dev.quorate.adapter.x509.KeyedCertificate;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.adapter.x509.PrivateKeys;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The CAs whose keys are lost, and that stay trusted next to the one that signs in {@code store}. Members keep the certificates
 * that these signed, because their clients may trust nothing else. A rotation of the CA ends this.
 */
public record FormerAuthorities(PkiStore store) {

    private static final String FILE = "former-ca.crt";

    /** Creates the CA of the store. Its file {@code name} has {@code former} too, so whoever gets that file trusts them all. */
    public void createSuccessor(AuthorityRequest request, String name, List<Certificate> former) {
        StoreDirectory directory = store.directoryPath();
        KeyedCertificate made = CertificateAuthority.create(request, directory.clock());
        FileNames files =
                store.hasAuthority() ? store.authorityFiles() : new FileNames(name, PkiStore.AUTHORITY + ".key");
        List<Certificate> trusted =
                Stream.concat(Stream.of(made.certificate()), former.stream()).toList();
        IndexEntry entry = directory
                .entry(IndexEntry.Event.AUTHORITY, PkiStore.AUTHORITY)
                .with(made.certificate())
                .with(files);
        directory.write(List.of(entry), transaction -> {
            transaction.putPrivate(
                    files.key(),
                    PrivateKeys.encode(made.keyPair(), KeyEncoding.PKCS8).bytes());
            transaction.putPublic(files.certificate(), new CertificateChain(trusted).pemBytes());
            if (!former.isEmpty()) {
                transaction.putPublic(FILE, new CertificateChain(former).pemBytes());
            }
        });
    }

    /** Those that are still valid and trusted; none once a rotation signs all certificates again. */
    public List<Certificate> certificates() {
        Path file = store.directoryPath().file(FILE);
        if (!Files.exists(file)
                || !store.hasAuthority()
                || new AuthorityRotation(store, store.directoryPath().clock()).isAdopted()) {
            return List.of();
        }
        List<Certificate> trusted = store.authorityChain().certificates();
        return PemFiles.certificates(file).stream()
                .filter(former -> trusted.indexOf(former) > 0 && isValid(former))
                .toList();
    }

    public boolean exist() {
        return !certificates().isEmpty();
    }

    /** Whether one of them signed {@code chain}, and it is still valid. */
    public boolean accept(CertificateChain chain) {
        return chain.path().stream().allMatch(this::isValid)
                && chain.anchor(certificates()).isPresent();
    }

    /** Whether the new CA has signed nothing yet. It does so only after the members have been restarted to trust it. */
    public boolean isSuccessorUnused() {
        return exist()
                && store.certificates().stream()
                        .noneMatch(each -> each.certificate().isSignedBy(store.authorityCertificate()));
    }

    private boolean isValid(Certificate certificate) {
        return certificate.validity().holdsAt(store.directoryPath().clock().instant());
    }
}
