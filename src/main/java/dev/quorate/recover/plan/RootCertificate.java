package dev.quorate.recover.plan;

import dev.quorate.etcd.EtcdClient;
import dev.quorate.etcd.EtcdSettings;
import dev.quorate.failure.ExitCode;
import dev.quorate.failure.Failure;
import dev.quorate.failure.OperatorException;
import dev.quorate.files.AtomicFile;
import dev.quorate.pki.store.PkiStore;
import dev.quorate.provision.node.RunningCluster;
import dev.quorate.x509.Certificate;
import dev.quorate.x509.CertificateProfile;
import dev.quorate.x509.CertificateRequest;
import dev.quorate.x509.KeyEncoding;
import dev.quorate.x509.KeyedCertificate;
import dev.quorate.x509.PassphraseSource;
import dev.quorate.x509.Validity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Logs in as root without a password. Members that verify client certificates take the common name as the user, so whoever has
 * the key of their CA can be root. The certificate is valid for minutes, and its files exist only while it is used.
 */
record RootCertificate(RunningCluster cluster, PkiStore store, PassphraseSource passphrases) {
    static final String USER = "root";

    private static final Duration VALID = Validity.BACKDATE.plusMinutes(10);

    boolean canBeIssued() {
        return store.hasAuthority() && store.signsHere();
    }

    void use(Consumer<EtcdClient> work) {
        KeyedCertificate issued = store.authority(passphrases)
                .issue(CertificateRequest.of(USER, CertificateProfile.CLIENT, List.of())
                        .withValidity(VALID));
        String chain =
                store.authorityChain().sent().stream().map(Certificate::pem).collect(Collectors.joining());
        Path file = store.directory().resolveSibling("recover-auth.pem");
        try {
            AtomicFile.write(file, issued.certificate().pem() + chain + issued.keyPem(KeyEncoding.PKCS8));
            try (EtcdClient client = cluster.clients().connect(with(file))) {
                work.accept(client);
            } finally {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new OperatorException(Failure.of(ExitCode.IO, "cannot write " + file), e);
        }
    }

    private EtcdSettings with(Path file) {
        EtcdSettings usual = cluster.settings();
        var tls = new EtcdSettings.Tls(usual.tls().caCertificate(), Optional.of(file), Optional.of(file), false);
        return new EtcdSettings(usual.endpoints(), tls, Optional.empty(), usual.timeouts(), usual.keepAlive());
    }
}
