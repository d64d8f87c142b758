package dev.quorate.model.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.x509.AuthorityRequest;
import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.model.spec.CertificatesSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The new CA of a rotation never signs an old key. */
class NewKeysTest {

    @TempDir
    private Path directory;

    private PkiStore store;
    private AuthorityRotation rotation;
    private Certificate old;

    @BeforeEach
    void begin() {
        AuthorityRequest request = CertificatesSpec.DEFAULT.authority().request();
        store = PkiStore.at(directory, Clock.systemUTC());
        old = store.issue(
                        store.ensureAuthority(request),
                        CertificateRequest.of("app", CertificateProfile.CLIENT, List.of()))
                .certificate();
        rotation = new AuthorityRotation(store, Clock.systemUTC());
        rotation.prepare(request);
    }

    @Test
    void theKeysAreReplacedWithoutBeingAskedFor() {
        new AuthorityRotation(store, Clock.systemUTC()).adopt(PkiStore.NO_PASSPHRASE);

        assertThat(rotation.unsigned()).isEmpty();
        assertThat(store.require("app").certificate().isOf(old.x509().getPublicKey()))
                .isFalse();
    }

    @Test
    void aCertificateWhoseKeyIsElsewhereLeavesTheStore() throws IOException {
        Files.delete(store.require("app").keyFile());

        rotation.adopt(PkiStore.NO_PASSPHRASE);

        assertThat(store.certificates()).isEmpty();
    }

    @Test
    void aRenewalAfterAnInterruptionReplacesTheKeyToo() {
        rotation.replaceKeys();
        rotation.trustFormerAgain();

        new StoreRenewals(store).renew(store.authority(PkiStore.NO_PASSPHRASE), store.certificates(), false);

        assertThat(store.require("app").certificate().isOf(old.x509().getPublicKey()))
                .isFalse();
    }

    @Test
    void aRotationInWhichAnEarlierReleaseSignedTheOldKeysContinuesWithThem() {
        rotation.trustFormerAgain();

        rotation.adopt(PkiStore.NO_PASSPHRASE);

        assertThat(store.require("app").certificate().isOf(old.x509().getPublicKey()))
                .isTrue();
        assertThatThrownBy(rotation::replaceKeys).hasMessageContaining("has already signed them");
    }
}
