package dev.quorate.model.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.x509.AuthorityRequest;
import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateAuthority;
import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.adapter.x509.IssuedCertificate;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.adapter.x509.Subject;
import dev.quorate.base.failure.OperatorException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExportsTest {

    private static final String CERTIFICATE = "apiserver-etcd-client.crt";
    private static final String KEY = "apiserver-etcd-client.key";

    @TempDir
    Path home;

    private PkiStore store() {
        return PkiStore.at(home.resolve("pki"), Clock.systemUTC());
    }

    private IssuedCertificate issue() {
        CertificateAuthority authority = store().ensureAuthority(AuthorityRequest.of(Subject.ofCommonName("etcd CA")));
        return store().issue(authority, CertificateRequest.of("client", CertificateProfile.CLIENT, List.of()));
    }

    private static List<String> names(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    @Test
    void parksWhatItReplaces() throws IOException {
        Path bundle = Files.writeString(home.resolve("client.pem"), "what somebody else put here");

        new Exports(store()).bundle(issue(), bundle);

        assertThat(names(home)).hasSize(3).contains("client.pem", "pki");
        assertThat(home.resolve(names(home).get(1))).hasContent("what somebody else put here");
    }

    @Test
    void leavesNoKeyBehindWhereItCannotWrite() throws IOException {
        IssuedCertificate client = issue();
        Path directory = Files.createDirectory(home.resolve("folder"));
        Files.writeString(directory.resolve("precious"), "");

        assertThatThrownBy(() -> new Exports(store()).bundle(client, directory)).isInstanceOf(OperatorException.class);

        assertThat(names(home)).containsExactly("folder", "pki");
        assertThat(names(directory)).containsExactly("precious");
    }

    @Test
    void leavesAloneWhatIsThere() throws IOException {
        IssuedCertificate client = issue();
        Path directory = home.resolve("kubernetes");
        new Exports(store()).kubeadm(client, directory);
        FileTime before = Files.getLastModifiedTime(directory.resolve(KEY));

        new Exports(store()).kubeadm(client, directory);

        assertThat(names(directory)).containsExactly(CERTIFICATE, KEY, "etcd");
        assertThat(Files.getLastModifiedTime(directory.resolve(KEY))).isEqualTo(before);
    }

    /** Plain files cannot change at one instant; what must not be is a certificate beside another's key. */
    @Test
    void neverLeavesACertificateBesideAnothersKey() throws IOException {
        boolean alive = false;
        for (int instant = 0; !alive; instant++) {
            Path directory = home.resolve("kubernetes-" + instant);
            IssuedCertificate old = issue();
            new Exports(store()).kubeadm(old, directory);
            IssuedCertificate next = issue();

            alive = survives(next, MortalFiles.of(directory, instant));

            if (Files.exists(directory.resolve(CERTIFICATE))) {
                assertThat(certificate(directory.resolve(CERTIFICATE))
                                .belongsTo(PemFiles.key(directory.resolve(KEY), PkiStore.NO_PASSPHRASE)))
                        .isTrue();
            }
            assertThat(certificates(directory)).contains(old.certificate());
            new Exports(store()).kubeadm(next, directory);
            assertThat(certificate(directory.resolve(CERTIFICATE))).isEqualTo(next.certificate());
        }
    }

    private boolean survives(IssuedCertificate client, Path directory) {
        try {
            new Exports(store()).kubeadm(client, directory);
            return true;
        } catch (MortalFiles.Death _) {
            return false;
        }
    }

    private static Certificate certificate(Path file) {
        return PemFiles.certificates(file).getFirst();
    }

    private static List<Certificate> certificates(Path directory) throws IOException {
        List<Certificate> found = new ArrayList<>();
        for (String name : names(directory)) {
            if (name.startsWith(CERTIFICATE)) {
                found.add(certificate(directory.resolve(name)));
            }
        }
        return found;
    }

    @Test
    void refusesACertificateWhoseKeyIsAnothers() throws IOException {
        IssuedCertificate client = issue();
        Files.copy(store().authorityKeyFile(), home.resolve("other.key"));
        Files.delete(client.keyFile());
        Files.move(home.resolve("other.key"), client.keyFile());

        assertThatThrownBy(() -> new Exports(store()).bundle(client, home.resolve("client.pem")))
                .isInstanceOf(OperatorException.class)
                .hasMessage(client.keyFile() + " is not the key of client");
        assertThat(home.resolve("client.pem")).doesNotExist();
    }
}
