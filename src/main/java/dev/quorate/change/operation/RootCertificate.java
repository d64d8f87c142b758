package dev.quorate.change.operation;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdClientFactory;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.adapter.x509.KeyEncoding;
import dev.quorate.adapter.x509.KeyedCertificate;
import dev.quorate.adapter.x509.PassphraseSource;
import dev.quorate.adapter.x509.Validity;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.AtomicFile;
import dev.quorate.model.pki.PkiStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Logs in as root without a password. Members that verify client certificates take the common name as the user, so whoever has
 * the key of their CA can be root. The certificate is valid for minutes, and its file exists only while it is used.
 *
 * @param file where the certificate and its key are written
 */
public record RootCertificate(PkiStore store, PassphraseSource passphrases, Path file) {
    public static final String USER = "root";

    private static final Duration VALID = Validity.BACKDATE.plusMinutes(10);

    /** Whether the key of the CA is on this machine. */
    public boolean canBeIssued() {
        return store.hasAuthority() && store.signsHere();
    }

    /** Requests that are made as root. */
    @FunctionalInterface
    public interface Requests {
        void make(EtcdClient client) throws InterruptedException;
    }

    /** Connects as {@code defaults} says, but with a new certificate for root. */
    public void use(EtcdClientFactory clients, EtcdSettings defaults, Requests requests) throws InterruptedException {
        KeyedCertificate issued = store.authority(passphrases)
                .issue(CertificateRequest.of(USER, CertificateProfile.CLIENT, List.of())
                        .withValidity(VALID));
        String chain =
                store.authorityChain().sent().stream().map(Certificate::pem).collect(Collectors.joining());
        try {
            AtomicFile.write(file, issued.certificate().pem() + chain + issued.keyPem(KeyEncoding.PKCS8));
            try (EtcdClient client = clients.connect(applyTo(defaults))) {
                requests.make(client);
            } finally {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "cannot write " + file, e);
        }
    }

    private EtcdSettings applyTo(EtcdSettings defaults) {
        var tls = new EtcdSettings.Tls(defaults.tls().caCertificate(), Optional.of(file), Optional.of(file), false);
        return new EtcdSettings(defaults.endpoints(), tls, Optional.empty(), defaults.timeouts(), defaults.keepAlive())
                .withCluster(defaults.cluster());
    }
}
