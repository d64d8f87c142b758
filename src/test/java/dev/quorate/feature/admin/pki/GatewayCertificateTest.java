package dev.quorate.feature.admin.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.adapter.x509.Subject;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.model.pki.AuthorityRotation;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.testing.OpenSsl;
import java.nio.file.Path;
import java.time.Clock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A certificate for Patroni, from {@code pki issue} to the files that Patroni reads. */
class GatewayCertificateTest {

    @TempDir
    Path home;

    private PkiConsole console;

    @BeforeEach
    void createAuthority() {
        console = new PkiConsole(home, Clock.systemUTC());
        console.run("pki", "init");
    }

    @Test
    void hasNoCommonNameAfterARenewalAndARotation() {
        console.run("pki", "issue", "patroni", "--gateway");
        console.run("pki", "renew", "patroni", "--new-key");
        var rotation = new AuthorityRotation(PkiStore.at(console.pki(), Clock.systemUTC()), Clock.systemUTC());
        rotation.prepare(NewAuthority.DEFAULT);
        rotation.adopt(PkiStore.NO_PASSPHRASE);
        rotation.dropFormer();

        assertThat(subject("patroni.crt")).hasToString("OU=patroni");
        OpenSsl.assertVerifies(console.file("ca.crt"), console.file("patroni.crt"), "sslclient");
    }

    @Test
    void aRequestOfSomebodyElseIsSignedWithoutItsCommonName() {
        Path request = home.resolve("apisix.csr");
        OpenSsl.output(
                "req",
                "-new",
                "-newkey",
                "ed25519",
                "-nodes",
                "-subj",
                "/CN=apisix",
                "-keyout",
                home.resolve("key"),
                "-out",
                request);

        console.run("pki", "issue", "apisix", "--gateway", "--from", request.toString());

        assertThat(subject("apisix.crt")).hasToString("OU=apisix");
    }

    @Test
    void anOrdinaryClientCertificateMentionsTheOption() {
        assertThat(console.run("pki", "issue", "patroni", "--profile", "client").notes())
                .anyMatch(note -> note.contains("Patroni") && note.contains("--gateway"));
    }

    @ParameterizedTest
    @CsvSource({
        "a --subject /CN=a, must not have a common name",
        "a --profile server --san a, only for client certificates",
        "--client a, for one certificate"
    })
    void refusesFlagsThatContradictIt(String words, String message) {
        assertThatThrownBy(() -> console.run(("pki issue --gateway " + words).split(" ")))
                .isInstanceOf(OperatorException.class)
                .hasMessageContaining(message);
        assertThat(console.file("a.crt")).doesNotExist();
    }

    @Test
    void aRenewalUpdatesTheThreeExportedFiles() {
        Path directory = home.resolve("tls");
        console.run("pki", "issue", "patroni", "--gateway");
        console.run("pki", "export", "patroni", "--format", "files", "--to", directory.toString());

        console.run("pki", "renew", "patroni", "--new-key");

        assertThat(directory.resolve("patroni.crt")).hasSameTextualContentAs(console.file("patroni.crt"));
        OpenSsl.assertPair(directory.resolve("patroni.crt"), directory.resolve("patroni.key"));
        OpenSsl.assertVerifies(directory.resolve("ca.crt"), directory.resolve("patroni.crt"), "sslclient");
    }

    @Test
    void refusesToExportOverTheFilesOfThePki() {
        console.run("pki", "issue", "patroni", "--gateway");

        assertThatThrownBy(() -> console.run(
                        "pki",
                        "export",
                        "patroni",
                        "--format",
                        "files",
                        "--to",
                        console.pki().toString()))
                .hasMessageContaining("contains a PKI");
    }

    private Subject subject(String file) {
        return PemFiles.certificates(console.file(file)).getFirst().subject();
    }
}
