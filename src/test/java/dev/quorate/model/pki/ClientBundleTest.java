package dev.quorate.model.pki;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.x509.AuthorityRequest;
import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.adapter.x509.CertificateTemplate;
import dev.quorate.adapter.x509.Subject;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClientBundleTest {
    @TempDir
    private Path directory;

    @Test
    void followsARenewalUntilAnotherClusterExportsToTheSameFile() {
        Path file = directory.resolve("root.pem");
        ClientBundle bundle = new ClientBundle(ClientBundle.Format.PEM, "root", file);
        PkiStore staging = exportedFrom("staging", file);
        Exports exports = new Exports(staging);

        new StoreRenewals(staging).renew(staging.authority(PkiStore.NO_PASSPHRASE), staging.certificates(), true);
        assertThat(exports.canUpdate(bundle)).isTrue();
        assertThat(exports.isCurrent(bundle)).isFalse();

        exportedFrom("prod", file);
        assertThat(exports.canUpdate(bundle)).isFalse();
    }

    private PkiStore exportedFrom(String cluster, Path file) {
        PkiStore store = PkiStore.at(directory.resolve(cluster), Clock.systemUTC());
        new Exports(store)
                .bundle(
                        store.issue(
                                store.ensureAuthority(AuthorityRequest.of(Subject.ofCommonName("CA"))),
                                CertificateTemplate.DEFAULT.request("root", CertificateProfile.CLIENT, List.of())),
                        file);
        return store;
    }
}
