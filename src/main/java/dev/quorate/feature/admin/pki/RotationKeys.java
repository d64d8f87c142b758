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

/**
 * What a rotation does with the keys of members and clients.
 *
 * @param replaced whether they are replaced, because this command or the one that began the rotation has asked for it
 */
record RotationKeys(ClusterSpec spec, PkiStore store, AuthorityRotation rotation, boolean replaced) {

    /** @throws OperatorException if the rotation would end with old keys, or without a certificate of the cluster file */
    void require() {
        if (replaced) {
            rotation.requireKeysReplaceable();
        }
        if (rotation.isAdopted()) {
            return;
        }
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
    }

    List<String> notes() {
        List<String> notes = new ArrayList<>(
                List.of(
                        replaced
                                ? "this rotation replaces the keys of members and clients, so each client needs its new certificate and its new key"
                                : "this rotation keeps the keys of members and clients, so anyone who has one of them keeps access; a rotation with --new-keys replaces them"));
        names(this::isRevoked).ifPresent(names -> notes.add("not reissued, because revoked: " + names));
        names(this::isLeftOut)
                .ifPresent(names -> notes.add(
                        "not reissued, because the key is not on this machine: %s. After step 2, sign a request with a new key: pki issue --from FILE"
                                .formatted(names)));
        names(each -> replaced
                        && !isRevoked(each)
                        && Files.exists(each.keyFile())
                        && PemFiles.isEncryptedKey(each.keyFile()))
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

    private boolean isLeftOut(IssuedCertificate issued) {
        return replaced && !rotation.isAdopted() && !isRevoked(issued) && !Files.exists(issued.keyFile());
    }

    private Optional<String> names(Predicate<IssuedCertificate> chosen) {
        return store.certificates().stream()
                .filter(chosen)
                .map(IssuedCertificate::name)
                .reduce((first, second) -> first + ", " + second);
    }
}
