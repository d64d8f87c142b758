package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.IssuedCertificate;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.pki.StoreRevocations;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/**
 * @param chain the leaf first; never empty
 * @param revoked whether the PKI it belongs to has revoked it
 */
record GivenCertificateFile(Path file, List<Certificate> chain, boolean revoked) {

    GivenCertificateFile {
        chain = List.copyOf(chain);
    }

    /**
     * Reads {@code word} as a file if there is one or it contains a slash, otherwise as the name of a certificate in the
     * store.
     */
    static GivenCertificateFile named(String word, Supplier<PkiStore> store) {
        Path path = Path.of(word);
        if (Files.exists(path) && !Files.isDirectory(path) || word.indexOf('/') >= 0) {
            return read(path);
        }
        PkiStore present = store.get();
        if (word.equals(PkiStore.AUTHORITY)) {
            return read(present.authorityFile());
        }
        IssuedCertificate issued = present.require(word);
        boolean revoked = new StoreRevocations(present)
                .serials()
                .contains(issued.certificate().serialText());
        return new GivenCertificateFile(
                issued.certificateFile(), PemFiles.certificates(issued.certificateFile()), revoked);
    }

    private static GivenCertificateFile read(Path path) {
        return new GivenCertificateFile(path, PemFiles.certificates(path), false);
    }
}
