package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.IssuedCertificate;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.pki.StoreRevocations;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The certificates that a {@code pki revoke} command means.
 *
 * @param store that of their CA
 * @param serials the latest first
 * @param expired whether all have expired, so that the members refuse them anyway
 */
record RevokedCertificates(PkiStore store, String name, List<String> serials, boolean expired) {

    /** @param word a name in the PKI, also that of a retired certificate; otherwise a file */
    static RevokedCertificates of(PkiStore pki, String word, boolean onlyEarlier) {
        for (PkiStore store : Stores.withPeers(pki)) {
            if (store.find(word).isPresent()
                    || !new StoreRevocations(store).unexpired(word).isEmpty()) {
                return named(store, word, onlyEarlier);
            }
        }
        if (!onlyEarlier && (word.contains("/") || Files.isRegularFile(Path.of(word)))) {
            return inFile(pki, Path.of(word));
        }
        throw OperatorException.of(
                ExitCode.INVALID_INPUT,
                "no certificate named %s in %s".formatted(word, pki.directory()),
                word.equals(PkiStore.AUTHORITY)
                        ? "the CA cannot be revoked; to replace it, run 'pki rotate-ca'"
                        : "to list the certificates, run 'pki list'; for one that was issued on another machine, specify its file");
    }

    private static RevokedCertificates named(PkiStore store, String name, boolean onlyEarlier) {
        List<String> unexpired = new StoreRevocations(store).unexpired(name);
        Optional<Certificate> current = store.find(name).map(IssuedCertificate::certificate);
        List<String> serials = new ArrayList<>(unexpired);
        current.ifPresent(certificate -> serials.remove(certificate.serialText()));
        if (current.isPresent() && !onlyEarlier) {
            String serial = current.get().serialText();
            if (!signs(store, current.get())
                    && !new StoreRevocations(store).serials().contains(serial)) {
                throw foreign(name, current.get());
            }
            serials.addFirst(serial);
        }
        if (serials.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "this machine knows no earlier certificate of %s that is still valid".formatted(name),
                    "specify the file of that certificate, without --earlier; or replace all keys with 'pki rotate-ca'");
        }
        return new RevokedCertificates(store, name, serials, unexpired.isEmpty());
    }

    private static RevokedCertificates inFile(PkiStore pki, Path file) {
        Certificate certificate = PemFiles.certificates(file).getFirst();
        if (certificate.isAuthority()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    file + " is the certificate of a CA, which cannot be revoked",
                    "to replace the CA, run 'pki rotate-ca'");
        }
        PkiStore store = Stores.withPeers(pki).stream()
                .filter(each -> signs(each, certificate))
                .findFirst()
                .orElseThrow(() -> foreign(file.toString(), certificate));
        String name = String.valueOf(file.getFileName()).replaceAll("\\p{Cntrl}", "?");
        return new RevokedCertificates(store, name, List.of(certificate.serialText()), false);
    }

    /** During a rotation, the members still trust the former CA, and one list covers both. */
    private static boolean signs(PkiStore store, Certificate certificate) {
        return store.authorityChain().certificates().stream().anyMatch(certificate::isSignedBy);
    }

    private static OperatorException foreign(String name, Certificate certificate) {
        return OperatorException.of(
                ExitCode.INVALID_INPUT,
                name + " was signed by " + certificate.issuer() + ", not by this CA",
                "revoke the certificate with the CA that signed it");
    }

    Map<String, String> bySerial() {
        Map<String, String> names = new LinkedHashMap<>();
        serials.forEach(serial -> names.put(serial, name));
        return names;
    }
}
