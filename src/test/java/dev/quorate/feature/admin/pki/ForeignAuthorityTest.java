package dev.quorate.feature.admin.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.testing.FakeInvocation;
import dev.quorate.testing.OpenSsl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** CAs that other programs made, of kinds that pki init makes none of. */
class ForeignAuthorityTest {

    @TempDir
    Path home;

    private PkiConsole console;

    @BeforeEach
    void openConsole() {
        console = new PkiConsole(home, Clock.systemUTC());
    }

    private String file(String name) {
        return home.resolve(name).toString();
    }

    private void selfSigned(String name, String... more) {
        OpenSsl.output(
                "req",
                "-newkey",
                "rsa:2048",
                "-nodes",
                "-keyout",
                file(name + ".key"),
                "-out",
                file(name + ".csr"),
                "-subj",
                "/CN=" + name);
        Object[] words = new Object[10 + more.length];
        System.arraycopy(
                new Object[] {
                    "x509",
                    "-req",
                    "-in",
                    file(name + ".csr"),
                    "-signkey",
                    file(name + ".key"),
                    "-out",
                    file(name + ".crt"),
                    "-days",
                    "300"
                },
                0,
                words,
                0,
                10);
        System.arraycopy(more, 0, words, 10, more.length);
        OpenSsl.output(words);
    }

    /** As {@code openssl x509 -req -signkey} made them before version 3. */
    private void versionOne(String name) throws IOException {
        selfSigned(name);
        boolean old = !OpenSsl.text(home.resolve(name + ".crt")).contains("Version: 3");
        if (!old) {
            Files.writeString(home.resolve("database"), "");
            Files.writeString(home.resolve("ca.cnf"), """
                [ca]
                default_ca = own
                [own]
                database = %1$s/database
                new_certs_dir = %1$s
                serial = %1$s/serial
                default_md = sha256
                default_days = 300
                policy = any
                [any]
                commonName = supplied
                """.formatted(home));
            OpenSsl.output(
                    "ca",
                    "-batch",
                    "-config",
                    file("ca.cnf"),
                    "-selfsign",
                    "-create_serial",
                    "-in",
                    file(name + ".csr"),
                    "-keyfile",
                    file(name + ".key"),
                    "-out",
                    file(name + ".crt"),
                    "-notext");
        }
    }

    @Test
    void oneOfVersionOneIsTakenForACaWithAWarning() throws IOException {
        versionOne("old");
        assertThat(OpenSsl.text(home.resolve("old.crt"))).contains("Version: 1");

        FakeInvocation invocation = console.run("pki", "import", file("old.crt"), file("old.key"));
        console.run("pki", "issue", "--client", "root");

        assertThat(invocation.notes())
                .anyMatch(note ->
                        note.startsWith("old.crt is an X.509 version 1 CA certificate, which cannot include CA:TRUE"));
        assertThat(console.run("pki", "list").written())
                .contains("ca, ca, CN=old")
                .contains("root, client, CN=root");
        assertThat(OpenSsl.output("verify", "-CAfile", console.file("old.crt"), console.file("root.crt")))
                .endsWith("OK\n");
    }

    @Test
    void oneThatDoesNotSaySoIsRefusedAndNeverAClient() throws IOException {
        Files.writeString(home.resolve("leaf.ext"), "subjectKeyIdentifier=hash\n");
        selfSigned("own", "-extfile", file("leaf.ext"));

        assertThatThrownBy(() -> console.run("pki", "import", file("own.crt"), file("own.key")))
                .isInstanceOf(OperatorException.class)
                .hasMessage(file("own.crt") + " contains a self-signed certificate without CA:TRUE: CN=own");
        assertThatThrownBy(() -> console.run("pki", "import", home.toString()))
                .hasMessageEndingWith(": own.crt is self-signed, but does not have CA:TRUE");
        assertThat(console.pki()).doesNotExist();
    }

    @Test
    void ofAnIntermediateOneTheChainIsKeptAndSentAndTheRootIsNamed() throws IOException {
        chain();

        FakeInvocation invocation = console.run("pki", "import", file("chain.crt"), file("middle.key"));
        console.run("pki", "issue", "--client", "root");

        assertThat(invocation.notes()).contains("this is an intermediate CA, so clients must trust CN=top");
        assertThat(PemFiles.certificates(console.file("chain.crt"))).hasSize(2);
        assertThat(PemFiles.certificates(console.file("root.crt")))
                .extracting(each -> each.subject().toString())
                .containsExactly("CN=root", "CN=middle");
        assertThat(console.run("pki", "show", "ca").written()).containsPattern("clients must trust: +CN=top\n");
        assertThat(console.run("pki", "show", "root").written())
                .contains("CN=middle, or its issuer CN=top, whose certificate is not in this file");
        assertThat(OpenSsl.output(
                        "verify",
                        "-CAfile",
                        file("top.crt"),
                        "-untrusted",
                        console.file("root.crt"),
                        console.file("root.crt")))
                .endsWith("OK\n");
        console.run("pki", "renew", "root");
        assertThat(PemFiles.certificates(console.file("root.crt"))).hasSize(2);
        assertThatThrownBy(() -> console.run("pki", "renew", "--ca"))
                .hasMessage("the CA CN=middle was signed by CN=top, so only that issuer can renew it");
    }

    @Test
    void theCaOfAChainIsTheOneWhoseKeyIsGiven() throws IOException {
        chain();
        Files.writeString(
                home.resolve("reversed.crt"),
                Files.readString(home.resolve("top.crt")) + Files.readString(home.resolve("middle.crt")));

        console.run("pki", "import", file("reversed.crt"), file("middle.key"));

        assertThat(console.run("pki", "list").written()).startsWith("ca, ca, CN=middle");
    }

    private void chain() throws IOException {
        Files.writeString(
                home.resolve("ca.ext"),
                "basicConstraints=critical,CA:TRUE\nkeyUsage=keyCertSign,cRLSign\nsubjectKeyIdentifier=hash\n");
        selfSigned("top", "-extfile", file("ca.ext"));
        OpenSsl.output(
                "req",
                "-newkey",
                "rsa:2048",
                "-nodes",
                "-keyout",
                file("middle.key"),
                "-out",
                file("middle.csr"),
                "-subj",
                "/CN=middle");
        OpenSsl.output(
                "x509",
                "-req",
                "-in",
                file("middle.csr"),
                "-CA",
                file("top.crt"),
                "-CAkey",
                file("top.key"),
                "-CAcreateserial",
                "-days",
                "200",
                "-extfile",
                file("ca.ext"),
                "-out",
                file("middle.crt"));
        Files.writeString(
                home.resolve("chain.crt"),
                Files.readString(home.resolve("middle.crt")) + Files.readString(home.resolve("top.crt")));
    }
}
