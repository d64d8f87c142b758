package dev.quorate.model.pki;

import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.DirectoryFailures;
import dev.quorate.adapter.x509.EncryptedKeys;
import dev.quorate.adapter.x509.IssuedCertificate;
import dev.quorate.adapter.x509.Passphrase;
import dev.quorate.adapter.x509.PassphraseSource;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Exports certificates in other formats. Other files of the same name are kept under a new name. */
public record Exports(PkiStore store) {

    /** Writes key, certificate and authority to one PEM file with mode 0600. */
    public Path bundle(IssuedCertificate certificate, Path file) {
        write(pemFiles(certificate, file));
        return file;
    }

    private List<ExportedFile> pemFiles(IssuedCertificate certificate, Path file) {
        String text = keyText(certificate) + PemFiles.read(certificate.certificateFile()) + trusted();
        return List.of(new ExportedFile(file, bytes(text), DirectoryOperations.PRIVATE));
    }

    /** The authorities that clients must trust: during a rotation, the old one and the new one. */
    private String trusted() {
        AuthorityRotation rotation =
                new AuthorityRotation(store, store.directoryPath().clock());
        return PemFiles.read(rotation.trustsFormer() ? rotation.trusted() : store.authorityFile());
    }

    /** What the files of {@code bundle} should contain. If there are several, the CA comes first and the certificate last. */
    List<ExportedFile> contents(ClientBundle bundle) {
        IssuedCertificate certificate = store.require(bundle.certificate());
        return switch (bundle.format()) {
            case PEM -> pemFiles(certificate, bundle.target());
            case FILES -> separateFiles(certificate, ClientFiles.in(bundle.target(), certificate.name()));
            case KUBEADM -> kubeadmFiles(certificate, bundle.target());
            case PKCS12 -> throw new IllegalArgumentException("a PKCS#12 file needs a passphrase");
        };
    }

    /** Writes the CA, the certificate and its key to three files in {@code directory}. */
    public void files(IssuedCertificate certificate, Path directory) {
        write(separateFiles(certificate, ClientFiles.in(directory, certificate.name())));
    }

    /** Writes the CA's file and {@code key}, encrypted, to {@code directory}. {@link AuthorityFiles} finds them there. */
    public void authority(PrivateKey key, Passphrase passphrase, Path directory) {
        write(List.of(
                new ExportedFile(
                        directory.resolve("ca.key"),
                        EncryptedKeys.encrypt(key, passphrase).bytes(),
                        DirectoryOperations.PRIVATE),
                new ExportedFile(
                        directory.resolve("ca.crt"), store.authorityChain().pemBytes(), DirectoryOperations.PUBLIC)));
    }

    /** Writes key, certificate and authority to one PKCS#12 file with mode 0600. */
    public Path pkcs12(IssuedCertificate certificate, Path file, Passphrase passphrase, PassphraseSource ofKey) {
        PrivateKey key = PemFiles.key(certificate.keyFile(), ofKey);
        requirePair(certificate, key);
        X509Certificate[] chain = Stream.concat(
                        Stream.of(certificate.certificate()), store.authorityChain().path().stream())
                .map(Certificate::x509)
                .toArray(X509Certificate[]::new);
        try (ByteArrayOutputStream content = new ByteArrayOutputStream()) {
            KeyStore keyStore = KeyStore.getInstance("PKCS12");
            keyStore.load(null, null);
            keyStore.setKeyEntry(certificate.name(), key, passphrase.characters(), chain);
            keyStore.store(content, passphrase.characters());
            write(List.of(new ExportedFile(file, content.toByteArray(), DirectoryOperations.PRIVATE)));
            return file;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("cannot write PKCS#12", e);
        }
    }

    /**
     * Writes the files that kubeadm needs for an external etcd to {@code directory}, which corresponds to
     * {@code /etc/kubernetes/pki}: {@code etcd/ca.crt} and {@code apiserver-etcd-client.crt} with its key.
     */
    public void kubeadm(IssuedCertificate client, Path directory) {
        write(kubeadmFiles(client, directory));
    }

    private List<ExportedFile> kubeadmFiles(IssuedCertificate client, Path directory) {
        return separateFiles(
                client,
                new ClientFiles(
                        directory.resolve("etcd").resolve("ca.crt"),
                        directory.resolve("apiserver-etcd-client.crt"),
                        directory.resolve("apiserver-etcd-client.key")));
    }

    private List<ExportedFile> separateFiles(IssuedCertificate client, ClientFiles files) {
        byte[] certificate = bytes(PemFiles.read(client.certificateFile()));
        return List.of(
                new ExportedFile(files.authority(), bytes(trusted()), DirectoryOperations.PUBLIC),
                new ExportedFile(files.key(), bytes(keyText(client)), DirectoryOperations.PRIVATE),
                new ExportedFile(files.certificate(), certificate, DirectoryOperations.PUBLIC));
    }

    private static String keyText(IssuedCertificate certificate) {
        if (!PemFiles.isEncryptedKey(certificate.keyFile())) {
            requirePair(certificate, PemFiles.key(certificate.keyFile(), PkiStore.NO_PASSPHRASE));
        }
        return PemFiles.read(certificate.keyFile());
    }

    private static void requirePair(IssuedCertificate certificate, PrivateKey key) {
        if (!certificate.certificate().belongsTo(key)) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    certificate.keyFile() + " is not the key of " + certificate.name(),
                    Hint.repeat("if the certificate is being renewed right now, try again")
                            .plus("; otherwise ", "run: pki renew --new-key " + certificate.name()));
        }
    }

    /** Writes the files that differ. Those of an earlier export keep the owner and the mode that they have now. */
    void write(List<ExportedFile> files) {
        try {
            ExportHistory history = new ExportHistory(store);
            List<ExportedFile> replaced = new ArrayList<>();
            List<ExportedFile> overwritten = new ArrayList<>();
            for (ExportedFile each : files) {
                sort(each, history.isOwn(each), replaced, overwritten);
            }
            history.record(files);
            List<Path> names = replaced.stream().map(ExportedFile::file).toList();
            boolean newPair = files.size() == 3
                    && names.containsAll(
                            List.of(files.get(1).file(), files.get(2).file()));
            ExportedFile.replaceAll(replaced, newPair, store.directoryPath().stamp());
            for (ExportedFile each : overwritten) {
                each.overwrite(present -> history.isOwn(each, present));
            }
        } catch (IOException e) {
            throw DirectoryFailures.of("write", files.getLast().file(), e);
        }
    }

    /** A rename is atomic, so it is used whenever the new file is accessible to the same users. */
    private void sort(ExportedFile file, boolean own, List<ExportedFile> replaced, List<ExportedFile> overwritten)
            throws IOException {
        if (file.hasContent() && (own || file.hasPermissions())) {
            return;
        }
        if (!own || (file.isReplaceableBy(writer()) && file.hasPermissions())) {
            replaced.add(file);
        } else if (!Files.isWritable(file.file()) && file.isReplaceableBy(writer())) {
            replaced.add(file.withPresentPermissions());
        } else {
            overwritten.add(file);
        }
    }

    /** The owner and the group that new files get. */
    PosixFileAttributes writer() throws IOException {
        return Files.readAttributes(store.directory(), PosixFileAttributes.class);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}
