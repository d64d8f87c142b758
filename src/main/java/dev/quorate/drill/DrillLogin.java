package dev.quorate.drill;

import dev.quorate.etcd.EtcdClient;
import dev.quorate.etcd.EtcdClientFactory;
import dev.quorate.etcd.EtcdSettings;
import dev.quorate.etcd.KeyRange;
import dev.quorate.etcd.RangeRequest;
import dev.quorate.failure.ExitCode;
import dev.quorate.failure.Failure;
import dev.quorate.failure.OperatorException;
import dev.quorate.files.PrivateFiles;
import dev.quorate.operation.ClusterHome;
import dev.quorate.x509.CertificateAuthority;
import dev.quorate.x509.CertificateChain;
import dev.quorate.x509.CertificateProfile;
import dev.quorate.x509.CertificateRequest;
import dev.quorate.x509.KeyEncoding;
import dev.quorate.x509.KeyedCertificate;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * How a drill that locks the operator out gets in itself: by a client certificate for root, which works whatever the password is
 * by then. The files are deleted when the drill ends.
 */
record DrillLogin(ClusterHome home) {

    static final String ROOT = "root";

    private Path certificate() {
        return home.drill().resolve("root.pem");
    }

    private Path password() {
        return home.drill().resolve("root.password");
    }

    boolean exists() {
        return Files.exists(certificate());
    }

    /** Writes the certificate with its key, and returns the password that is to be lost. */
    String create(CertificateAuthority authority, CertificateChain chain) {
        KeyedCertificate root = authority.issue(CertificateRequest.of(ROOT, CertificateProfile.CLIENT, List.of()));
        String password = UUID.randomUUID().toString();
        String pem = root.certificate().pem()
                + new String(chain.pemBytes(), StandardCharsets.US_ASCII)
                + root.keyPem(KeyEncoding.PKCS8);
        try {
            PrivateFiles.write(password(), password.getBytes(StandardCharsets.UTF_8));
            PrivateFiles.write(certificate(), pem.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new OperatorException(Failure.of(ExitCode.IO, "cannot write to " + home.drill()), e);
        }
        return password;
    }

    /** {@code settings} with the certificate, if there is one. */
    EtcdSettings applyTo(EtcdSettings settings) {
        if (!exists()) {
            return settings;
        }
        var tls = new EtcdSettings.Tls(
                settings.tls().caCertificate(), Optional.of(certificate()), Optional.of(certificate()), false);
        return new EtcdSettings(settings.endpoints(), tls, Optional.empty(), settings.timeouts(), settings.keepAlive());
    }

    /** Whether the operator's {@code settings} are refused, and root still has the lost password. */
    boolean locksOut(EtcdClientFactory clients, EtcdSettings settings) {
        try {
            var lost = new EtcdSettings.Credentials(ROOT, Files.readString(password()));
            return !administers(clients, settings) && administers(clients, settings.withCredentials(lost));
        } catch (IOException e) {
            throw new OperatorException(Failure.of(ExitCode.IO, "cannot read " + password()), e);
        }
    }

    private static boolean administers(EtcdClientFactory clients, EtcdSettings settings) {
        try (EtcdClient client = clients.connect(settings)) {
            client.keys().range(RangeRequest.of(KeyRange.all()).withCountOnly(true));
            return true;
        } catch (OperatorException e) {
            if (!e.failure().refusal().isAboutLogin()) {
                throw e;
            }
            return false;
        }
    }
}
