package dev.quorate.change.step.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.x509.AlternativeName;
import dev.quorate.adapter.x509.AuthorityRequest;
import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.adapter.x509.Passphrase;
import dev.quorate.adapter.x509.PassphraseSource;
import dev.quorate.adapter.x509.Subject;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.step.certificate.IssueCertificates.Signer;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.pki.AuthorityFiles;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.pki.StoreImports;
import dev.quorate.testing.OpenSsl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Authorities that are there already, as openssl and cfssl leave them, and one whose key is elsewhere. */
class AuthorityStepsTest {

    private static final CertificateRequest WANTED = CertificateRequest.of(
            "etcd1", CertificateProfile.COMBINED, List.of(AlternativeName.of("etcd1"), AlternativeName.of("10.0.0.1")));

    @TempDir
    private Path directory;

    private Path theirs;
    private PkiStore store;

    @BeforeEach
    void prepare() throws IOException {
        theirs = Files.createDirectory(directory.resolve("theirs"));
        store = PkiStore.at(directory.resolve("pki"), Clock.systemUTC());
    }

    @Test
    void opensslsAuthorityWithAnEncryptedKeySignsForOnePassphrase() throws Exception {
        Path key = theirs.resolve("ca.key");
        OpenSsl.output("genrsa", "-aes256", "-passout", "pass:open sesame", "-out", key, "2048");
        authority(key, "ca.crt", "-passin", "pass:open sesame");

        assertThat(takeIn(saying("open sesame")).inspect())
                .isEqualTo(StepState.needed(
                        "the CA is not on this machine yet",
                        List.of("import CN=theirs from %s/ca.crt with the key %s".formatted(theirs, key))));
        takeIn(saying("open sesame")).apply();
        issue(saying("open sesame")).apply();

        assertThat(takeIn(PkiStore.NO_PASSPHRASE).inspect()).isEqualTo(StepState.done("CN=theirs"));
        assertThat(issue(PkiStore.NO_PASSPHRASE).inspect()).isEqualTo(StepState.done());
        OpenSsl.assertVerifies(theirs.resolve("ca.crt"), store.require("etcd1").certificateFile(), "sslserver");
        assertThat(Files.readString(store.authorityKeyFile())).contains("ENCRYPTED");
    }

    @Test
    void aWrongPassphraseIsToldAndNothingIsTakenIn() {
        Path key = theirs.resolve("ca.key");
        OpenSsl.output("genrsa", "-aes256", "-passout", "pass:open sesame", "-out", key, "2048");
        authority(key, "ca.crt", "-passin", "pass:open sesame");

        assertThatThrownBy(() -> takeIn(saying("sesam")).apply()).hasMessage("wrong passphrase for " + key);
        assertThat(store.hasAuthority()).isFalse();
    }

    @Test
    void whereTheKeyIsElsewhereRequestsGoOutAndCertificatesComeIn() throws Exception {
        Path away = Files.createDirectory(directory.resolve("away")).resolve("key.pem");
        OpenSsl.output("ecparam", "-name", "prime256v1", "-genkey", "-noout", "-out", away);
        authority(away, "ca.pem");
        takeIn(PkiStore.NO_PASSPHRASE).apply();
        Step step = issue(PkiStore.NO_PASSPHRASE);
        Path request = store.directory().resolve("etcd1.csr");

        assertThat(step.inspect())
                .isEqualTo(StepState.needed(
                        "the CA key is not on this machine",
                        List.of("signing request for the combined certificate etcd1")));
        step.apply();

        assertThat(step.inspect())
                .isEqualTo(StepState.blocked(
                        "the CA key is not on this machine, so these requests must be signed by the owner of the CA: "
                                + request,
                        "have the requests signed, then import the certificates with pki import DIRECTORY --directory "
                                + store.directory()));
        new StoreImports(store)
                .certificate(
                        signed(request, away), Optional.empty(), Optional.empty(), Optional.empty(), saying("none"));
        assertThat(step.inspect()).isEqualTo(StepState.done());
    }

    /** As somebody signs who has terms of his own: fewer usages, other days. */
    private Path signed(Path request, Path key) throws IOException {
        Path extensions = Files.writeString(
                directory.resolve("extensions"),
                "subjectAltName=DNS:etcd1,IP:10.0.0.1\nextendedKeyUsage=serverAuth,clientAuth\n");
        Path certificate = directory.resolve("signed.pem");
        OpenSsl.output(
                "x509",
                "-req",
                "-in",
                request,
                "-CA",
                theirs.resolve("ca.pem"),
                "-CAkey",
                key,
                "-days",
                "90",
                "-extfile",
                extensions,
                "-out",
                certificate);
        return certificate;
    }

    @Test
    void anAuthorityThatHasSignedIsNeverReplaced() throws Exception {
        store.ensureAuthority(AuthorityRequest.of(Subject.ofCommonName("ours")));
        Path key = theirs.resolve("ca-key.pem");
        OpenSsl.output("ecparam", "-name", "prime256v1", "-genkey", "-noout", "-out", key);
        authority(key, "ca.pem");

        assertThat(takeIn(PkiStore.NO_PASSPHRASE).inspect())
                .isEqualTo(StepState.blocked(
                        "the PKI in %s already has the CA CN=ours, but %s/ca.pem contains CN=theirs"
                                .formatted(store.directory(), theirs),
                        "remove certificates.authority.import from the cluster file, or move that directory aside"
                                + " to start again"));
    }

    @Test
    void cfsslsAndOpensslsKeysAreFound() throws IOException {
        Path key = directory.resolve("key");
        OpenSsl.output("ecparam", "-name", "prime256v1", "-genkey", "-noout", "-out", key);
        Path certificate = authority(key, "cacert.pem");
        Path hidden = Files.createDirectory(theirs.resolve("private")).resolve("cakey.pem");

        assertThat(AuthorityFiles.find(theirs).key()).isEmpty();
        Files.copy(key, hidden);
        assertThat(AuthorityFiles.find(theirs)).isEqualTo(new AuthorityFiles(certificate, Optional.of(hidden)));
        Path beside = Files.copy(key, theirs.resolve("cacert-key.pem"));
        assertThat(AuthorityFiles.find(certificate).key()).contains(beside);
    }

    @Test
    void aDirectoryWithSeveralAuthoritiesOrNoneIsRefused() {
        assertThatThrownBy(() -> AuthorityFiles.find(theirs))
                .isInstanceOf(OperatorException.class)
                .hasMessage("there is no CA certificate in " + theirs);
        Path key = theirs.resolve("one.key");
        OpenSsl.output("ecparam", "-name", "prime256v1", "-genkey", "-noout", "-out", key);
        authority(key, "one.crt");
        authority(key, "two.crt");

        assertThatThrownBy(() -> AuthorityFiles.find(theirs))
                .hasMessage("there are several CA certificates in " + theirs + ": one.crt, two.crt");
    }

    private Path authority(Path key, String file, String... more) {
        Path certificate = theirs.resolve(file);
        List<Object> words = new ArrayList<>(List.of(
                "req",
                "-x509",
                "-new",
                "-key",
                key,
                "-subj",
                "/CN=theirs",
                "-addext",
                "keyUsage=critical,keyCertSign,cRLSign",
                "-days",
                "900",
                "-out",
                certificate));
        words.addAll(List.of(more));
        OpenSsl.output(words.toArray());
        return certificate;
    }

    private ImportAuthority takeIn(PassphraseSource passphrases) {
        return new ImportAuthority("prod", store, theirs, passphrases);
    }

    private IssueCertificates issue(PassphraseSource passphrases) {
        return new IssueCertificates("prod", store, new Signer(Optional.empty(), passphrases), List.of(WANTED));
    }

    private static PassphraseSource saying(String text) {
        return what -> Passphrase.of(text.toCharArray());
    }
}
