package dev.quorate.model.pki;

import dev.quorate.adapter.x509.AuthorityRequest;
import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateAuthority;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.adapter.x509.IssuedCertificate;
import dev.quorate.adapter.x509.PassphraseSource;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.AtomicFile;
import dev.quorate.base.files.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Replaces the authority of a store by a new one, without interrupting clients that trust what they should. First both
 * authorities are trusted, then the new one signs all certificates, then the old one is dropped. The new one is kept in a
 * store of its own, {@code next}, until the end, so the files show how far an interrupted rotation has come.
 */
public final class AuthorityRotation {

    private static final String NEXT = "next";
    private static final String TRUSTED = "trusted.crt";

    private static final String NEW_KEYS = "new-keys";

    private final PkiStore store;
    private final PkiStore next;
    private final Clock clock;

    public AuthorityRotation(PkiStore store, Clock clock) {
        this.store = store;
        this.clock = clock;
        this.next = PkiStore.at(store.directory().resolve(NEXT), clock);
    }

    /**
     * The file with the authorities that members must trust now, instead of {@code usual}. After the first step of a rotation, the store's own file still lacks
     * the new one, and installing it would undo that step.
     */
    public static Path forMembers(PkiStore store, Path usual) {
        var rotation = new AuthorityRotation(store, store.directoryPath().clock());
        return rotation.isOpen() && !rotation.isAdopted() && usual.equals(store.authorityFile())
                ? rotation.trusted()
                : usual;
    }

    /** Whether a rotation has started and not finished. */
    public boolean isOpen() {
        return next.hasAuthority() && Files.exists(trusted());
    }

    /** Whether the new authority is the one that signs. The store may still have certificates signed by the old one. */
    public boolean isAdopted() {
        return isOpen() && store.authorityCertificate().equals(next.authorityCertificate());
    }

    /** Whether the store still trusts the old authority. */
    public boolean trustsFormer() {
        return isOpen()
                && (!isAdopted() || store.authorityChain().certificates().size() > 1);
    }

    /**
     * Whether the new authority has replaced the old one in this store. Hosts may still have certificates signed by the old
     * one.
     */
    public boolean isFinished() {
        return isAdopted() && !trustsFormer() && unsigned().isEmpty();
    }

    /**
     * Whether the authority to replace has expired, so that nobody trusts it any more. This stays so until the rotation has
     * ended, as hosts may still have its certificates.
     */
    public boolean hasExpired() {
        return !former().validity().holdsAt(clock.instant());
    }

    /** Whether {@code authority} is one that the last step of this rotation removes. */
    public boolean retires(Certificate authority) {
        return retired().stream().anyMatch(old -> old.isOf(authority.x509().getPublicKey()));
    }

    /** The authorities that no longer sign; none until the new one does. */
    public List<Certificate> retired() {
        return isAdopted() ? PemFiles.certificates(trusted()).stream().skip(1).toList() : List.of();
    }

    /** Whether a host that trusts {@code authorities} has had the last step from a copy of this store. */
    public boolean hasEndedElsewhere(List<Certificate> authorities) {
        return trustsFormer() && !hasExpired() && authorities.equals(List.of(next.authorityCertificate()));
    }

    private Certificate former() {
        if (!isAdopted()) {
            return store.authorityCertificate();
        }
        return PemFiles.certificates(trusted()).stream().skip(1).findFirst().orElseGet(store::authorityCertificate);
    }

    /** @throws OperatorException if the store does not have the authority's key, which is needed to replace it */
    public void requireSigner() {
        if (!store.signsHere()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the CA key is not in " + store.directory(),
                    "replace the CA on the machine that has its key, then import the new CA with 'pki import'");
        }
    }

    /** Whether the certificates get new keys. */
    public boolean replacesKeys() {
        return Files.exists(next.directory().resolve(NEW_KEYS));
    }

    /** Whether an earlier release has done the second step, in which it kept the keys. */
    public boolean hasSignedOldKeys() {
        return isAdopted() && !replacesKeys();
    }

    /** @throws OperatorException if the new authority may have signed the old keys: those certificates are public, and stay valid */
    public void requireKeysReplaceable() {
        if (hasSignedOldKeys()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "this rotation cannot replace the keys, because the new CA has already signed them",
                    "finish it with 'pki rotate-ca', then start another with the same command");
        }
    }

    /** Makes the rotation replace the keys, whichever command continues it. */
    public void replaceKeys() {
        requireKeysReplaceable();
        Path mark = next.directory().resolve(NEW_KEYS);
        try {
            PrivateFiles.createDirectory(next.directory());
            AtomicFile.write(mark, "");
        } catch (IOException e) {
            throw unwritable(mark, e);
        }
    }

    /** The file with the certificates of both authorities, the new one first. */
    public Path trusted() {
        return next.directory().resolve(TRUSTED);
    }

    /**
     * Creates the new authority, unless it already exists.
     *
     * @throws OperatorException if the old authority's key is encrypted and there is no new authority yet: the operator must
     *     create it and choose its passphrase
     */
    public void prepare(AuthorityRequest request) {
        requirePreparable();
        if (!next.hasAuthority()) {
            next.ensureAuthority(request);
        }
        if (isOpen()) {
            return;
        }
        List<Certificate> both = new ArrayList<>(List.of(next.authorityCertificate()));
        both.addAll(store.authorityChain().certificates());
        try {
            DirectoryOperations.draft(trusted(), new CertificateChain(both).pemBytes(), DirectoryOperations.PUBLIC);
        } catch (IOException e) {
            throw unwritable(trusted(), e);
        }
    }

    /** @throws OperatorException if the operator must create the new CA, because only the operator can give it a passphrase */
    public void requirePreparable() {
        if (!next.hasAuthority() && PemFiles.isEncryptedKey(store.authorityKeyFile())) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the CA key is encrypted, so the key of the new CA should be encrypted too",
                    "create the new CA first: pki init --encrypt --directory " + next.directory());
        }
    }

    /** The certificates that the new authority has not signed yet, except revoked ones. */
    public List<IssuedCertificate> unsigned() {
        Set<String> revoked = new StoreRevocations(store).serials();
        Certificate authority = next.authorityCertificate();
        return store.certificates().stream()
                .filter(each -> !each.certificate().isSignedBy(authority))
                .filter(each -> !revoked.contains(each.certificate().serialText()))
                .toList();
    }

    /**
     * Makes the new authority sign all certificates again, with new keys. From then on, the store trusts both
     * authorities.
     */
    public void adopt(PassphraseSource passphrases) {
        CertificateAuthority authority = next.authority(passphrases);
        if (!isAdopted()) {
            replaceKeys();
            put(new CertificateChain(PemFiles.certificates(trusted())));
        }
        if (replacesKeys()) {
            parkWithoutKeys();
        }
        new StoreRenewals(store).renew(authority, unsigned(), replacesKeys());
    }

    /** Only their owners can replace those keys. If the certificates stayed in the store, the next renewal would sign the old keys. */
    private void parkWithoutKeys() {
        store.retire(unsigned().stream()
                .filter(each -> !Files.exists(each.keyFile()))
                .toList());
    }

    /** Makes the store trust only the new authority. */
    public void dropFormer() {
        put(new CertificateChain(List.of(next.authorityCertificate())));
    }

    /** Undoes {@link #dropFormer}. */
    public void trustFormerAgain() {
        put(new CertificateChain(PemFiles.certificates(trusted())));
    }

    private void put(CertificateChain chain) {
        try {
            byte[] key = Files.readAllBytes(next.authorityKeyFile());
            store.putAuthority(chain, Optional.of(key), store.authorityFiles());
        } catch (IOException e) {
            throw unwritable(next.authorityKeyFile(), e);
        }
    }

    /** Deletes the store {@code next} once the rotation is finished. */
    public void end() {
        if (!isFinished()) {
            throw new IllegalStateException("the rotation is not finished");
        }
        new StoreRevocations(store).confirmByRotation();
        try {
            for (Path directory : DirectoryOperations.list(next.directory())) {
                if (DirectoryOperations.isDirectory(directory)) {
                    DirectoryOperations.deleteDirectory(directory);
                }
            }
            DirectoryOperations.deleteDirectory(next.directory());
        } catch (IOException e) {
            throw unwritable(next.directory(), e);
        }
    }

    private static OperatorException unwritable(Path path, IOException cause) {
        return OperatorException.of(ExitCode.IO, "cannot read or write " + path, cause);
    }
}
