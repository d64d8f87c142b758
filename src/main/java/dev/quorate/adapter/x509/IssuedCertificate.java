package dev.quorate.adapter.x509;

import java.nio.file.Path;
import java.util.Optional;

/**
 * A certificate in a store.
 *
 * @param member name of the member it belongs to; empty for a client's certificate and for one that all members share
 * @param keyFile the file of its key, which does not exist if the key is kept elsewhere
 */
public record IssuedCertificate(
        String name,
        CertificateProfile profile,
        Optional<String> member,
        Certificate certificate,
        Path certificateFile,
        Path keyFile) {

    public FileNames files() {
        return new FileNames(
                certificateFile.getFileName().toString(), keyFile.getFileName().toString());
    }
}
