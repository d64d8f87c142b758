package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.adapter.x509.IssuedCertificate;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.model.pki.AuthorityRotation;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.pki.StoreRevocations;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.ClusterSpec;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** What a rotation does with the keys of members and clients. */
record RotationKeys(ClusterSpec spec, PkiStore store, AuthorityRotation rotation) {

    /**
     * @param asked whether the operator has asked for new keys in so many words
     * @throws OperatorException if the rotation would end without a certificate of the cluster file, or without a passphrase
     */
    void require(boolean asked) {
        if (asked) {
            rotation.requireKeysReplaceable();
        }
        if (rotation.isAdopted()) {
            return;
        }
        rotation.requirePreparable();
        for (CertificateRequest request : ClusterAuthority.ofClients(spec).requests()) {
            if (store.find(request.name())
                    .filter(each -> isRevoked(each) || isLeftOut(each))
                    .isPresent()) {
                throw OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        "the cluster needs the certificate %s, but it would not be reissued, because it is revoked or its key is missing"
                                .formatted(request.name()),
                        "give it a new key first: pki renew %s --new-key".formatted(request.name()));
            }
        }
        if (!asked && !rotation.replacesKeys() && names(this::isEncrypted).isPresent()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the rotation replaces all keys, and these would lose their passphrase: "
                            + names(this::isEncrypted).orElseThrow(),
                    "to accept that, run 'pki rotate-ca %s --new-keys'".formatted(spec.name()));
        }
    }

    List<String> notes() {
        boolean replaced = !rotation.hasSignedOldKeys();
        List<String> notes = new ArrayList<>(
                List.of(
                        replaced
                                ? "this rotation replaces the keys of members and clients, so each client needs its new certificate and its new key"
                                : "this rotation keeps the keys of members and clients, so anyone who has one of them keeps access; to replace them, run another rotation afterwards"));
        names(this::isRevoked).ifPresent(names -> notes.add("not reissued, because revoked: " + names));
        names(this::isLeftOut)
                .ifPresent(names -> notes.add(
                        "not reissued, because the key is not on this machine: %s. After step 2, sign a request with a new key: pki issue --from FILE"
                                .formatted(names)));
        names(each -> replaced && isEncrypted(each))
                .ifPresent(names -> notes.add("warning: the new key will have no passphrase: " + names));
        if (replaced && spec.certificates().peerAuthority().isPresent()) {
            notes.add(
                    "warning: the peer CA and the keys of its certificates are not replaced, so they still give access to the peer port");
        }
        return notes;
    }

    private boolean isRevoked(IssuedCertificate issued) {
        return new StoreRevocations(store)
                .serials()
                .contains(issued.certificate().serialText());
    }

    private boolean isEncrypted(IssuedCertificate issued) {
        return !isRevoked(issued) && Files.exists(issued.keyFile()) && PemFiles.isEncryptedKey(issued.keyFile());
    }

    private boolean isLeftOut(IssuedCertificate issued) {
        return !rotation.isAdopted() && !isRevoked(issued) && !Files.exists(issued.keyFile());
    }

    private Optional<String> names(Predicate<IssuedCertificate> chosen) {
        return store.certificates().stream()
                .filter(chosen)
                .map(IssuedCertificate::name)
                .reduce((first, second) -> first + ", " + second);
    }
}
