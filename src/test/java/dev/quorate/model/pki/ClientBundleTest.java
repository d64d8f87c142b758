package dev.quorate.model.pki;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.x509.AuthorityRequest;
import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.adapter.x509.CertificateTemplate;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.adapter.x509.Subject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClientBundleTest {
    private static final int OTHER_USER = 4711;

    @TempDir
    private Path directory;

    private PkiStore store;
    private ClientBundle bundle;
    private ClientFiles files;

    @BeforeEach
    void exportThreeFiles() {
        store = storeOf("staging");
        bundle = new ClientBundle(ClientBundle.Format.FILES, "root", directory.resolve("tls"));
        files = ClientFiles.in(bundle.target(), "root");
        new Exports(store).files(store.require("root"), bundle.target());
    }

    @Test
    void followsARenewalUntilAnotherClusterExportsToTheSameFile() {
        Path file = directory.resolve("root.pem");
        ClientBundle single = new ClientBundle(ClientBundle.Format.PEM, "root", file);
        new Exports(store).bundle(store.require("root"), file);

        renew();
        assertThat(new BundleUpdate(store, single).outdated()).containsExactly(file);

        PkiStore prod = storeOf("prod");
        new Exports(prod).bundle(prod.require("root"), file);
        assertThat(new BundleUpdate(store, single).followed()).isEmpty();
    }

    /** Only root can give the files away, so other users test the mode alone. */
    @ParameterizedTest
    @ValueSource(strings = {"rw-r-----", "r--------"})
    void aRenewalAndARotationKeepTheOwnerAndTheMode(String mode) throws IOException {
        List<Path> all = List.of(files.authority(), files.certificate(), files.key());
        for (Path file : all) {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
            if (Files.getAttribute(file, "unix:uid").equals(0)) {
                Files.setAttribute(file, "unix:uid", OTHER_USER);
                Files.setAttribute(file, "unix:gid", OTHER_USER);
            }
        }
        Map<String, Object> access = access(files.key());

        renew();
        new BundleUpdate(store, bundle).apply();
        assertThat(files.key()).hasSameTextualContentAs(store.require("root").keyFile());
        rotate();

        assertThat(files.certificate())
                .hasSameTextualContentAs(store.require("root").certificateFile());
        assertThat(files.authority()).hasSameTextualContentAs(store.authorityFile());
        assertThat(all).allSatisfy(file -> assertThat(access(file)).isEqualTo(access));
    }

    @Test
    void exportingAgainKeepsTheMode() throws IOException {
        Files.setPosixFilePermissions(files.key(), PosixFilePermissions.fromString("rw-r-----"));
        Map<String, Object> access = access(files.key());
        renew();

        new Exports(store).files(store.require("root"), bundle.target());

        assertThat(files.key()).hasSameTextualContentAs(store.require("root").keyFile());
        assertThat(access(files.key())).isEqualTo(access);
    }

    @Test
    void anEditedAuthorityStaysWhileTheCertificateIsUpdated() throws IOException {
        Files.writeString(files.authority(), "# ours\n", StandardOpenOption.APPEND);
        String edited = Files.readString(files.authority());

        rotate();

        assertThat(files.authority()).hasContent(edited);
        assertThat(files.certificate())
                .hasSameTextualContentAs(store.require("root").certificateFile());
        assertThat(new BundleUpdate(store, bundle).warnings())
                .singleElement()
                .asString()
                .contains(files.authority() + " was changed after the export");
    }

    @Test
    void aCertificateStaysWithTheKeyThatSomebodyHasReplaced() throws IOException {
        Files.writeString(
                files.key(), PemFiles.read(storeOf("prod").require("root").keyFile()));
        String key = Files.readString(files.key());
        String certificate = Files.readString(files.certificate());
        renew();

        new BundleUpdate(store, bundle).apply();

        assertThat(files.key()).hasContent(key);
        assertThat(files.certificate()).hasContent(certificate);
    }

    @Test
    void filesOfAReleaseWithoutChecksumsAreUpdatedUnlessTheyHaveAForeignCertificate() throws IOException {
        Files.delete(store.directory().resolve(".exported-checksums"));
        Files.setPosixFilePermissions(files.key(), PosixFilePermissions.fromString("rw-r-----"));
        Files.writeString(files.authority(), PemFiles.read(storeOf("prod").authorityFile()), StandardOpenOption.APPEND);
        renew();

        assertThat(new BundleUpdate(store, bundle).outdated()).containsExactly(files.key(), files.certificate());
    }

    @Test
    void aRotationThatAnEarlierReleaseBeganIsFollowed() throws IOException {
        AuthorityRotation rotation = new AuthorityRotation(store, Clock.systemUTC());
        rotation.prepare(AuthorityRequest.of(Subject.ofCommonName("new CA")));
        new BundleUpdate(store, bundle).apply();
        rotation.adopt(PkiStore.NO_PASSPHRASE);
        Files.delete(store.directory().resolve(".exported-checksums"));
        rotation.dropFormer();

        assertThat(new BundleUpdate(store, bundle).outdated())
                .containsExactly(files.authority(), files.key(), files.certificate());
    }

    @Test
    void twoCertificatesInOneDirectoryAreBothFollowed() {
        issue(store, "web");
        ClientBundle web = new ClientBundle(ClientBundle.Format.FILES, "web", bundle.target());

        bundle.recordIn(store);
        web.recordIn(store);

        assertThat(ClientBundle.of(store)).containsExactly(bundle, web);
    }

    private static Map<String, Object> access(Path file) throws IOException {
        return Files.readAttributes(file, "unix:uid,gid,mode");
    }

    private void renew() {
        new StoreRenewals(store).renew(store.authority(PkiStore.NO_PASSPHRASE), store.certificates(), true);
    }

    private void rotate() {
        AuthorityRotation rotation = new AuthorityRotation(store, Clock.systemUTC());
        rotation.prepare(AuthorityRequest.of(Subject.ofCommonName("new CA")));
        new BundleUpdate(store, bundle).apply();
        rotation.adopt(PkiStore.NO_PASSPHRASE);
        new BundleUpdate(store, bundle).apply();
        rotation.dropFormer();
        new BundleUpdate(store, bundle).apply();
    }

    private PkiStore storeOf(String cluster) {
        PkiStore created = PkiStore.at(directory.resolve(cluster), Clock.systemUTC());
        issue(created, "root");
        return created;
    }

    private static void issue(PkiStore store, String name) {
        store.issue(
                store.ensureAuthority(AuthorityRequest.of(Subject.ofCommonName("CA"))),
                CertificateTemplate.DEFAULT.request(name, CertificateProfile.CLIENT, List.of()));
    }
}
