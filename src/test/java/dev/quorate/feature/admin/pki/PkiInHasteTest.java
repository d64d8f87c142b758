package dev.quorate.feature.admin.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.x509.EncryptedKeys;
import dev.quorate.adapter.x509.Passphrase;
import dev.quorate.adapter.x509.Pem;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.testing.FakeInvocation;
import dev.quorate.testing.OpenSsl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lines that are easily typed in haste: none of them may cost a key, or tell less than it should. */
class PkiInHasteTest {

    @TempDir
    Path home;

    private PkiConsole console;

    @BeforeEach
    void openConsole() {
        console = new PkiConsole(home, Clock.systemUTC());
    }

    private PkiConsole consoleAfter(Duration time) {
        return new PkiConsole(home, Clock.fixed(Instant.now().plus(time), ZoneOffset.UTC));
    }

    private void assertRefused(String message, String... words) {
        assertThatThrownBy(() -> console.run(words))
                .isInstanceOf(OperatorException.class)
                .hasMessage(message);
    }

    @Test
    void noCertificateTakesTheFilesOfAnotherOrOfThePki() throws IOException {
        console.run("pki", "init");
        console.run("pki", "issue", "a", "--profile", "client");
        String authority = Files.readString(console.file("ca.crt"));
        String taken = " in " + console.pki() + " ";

        assertRefused("the name \"ca\" is reserved for the CA", "pki", "issue", "ca", "--profile", "client");
        assertRefused("the name \"ca\" is reserved for the CA", "pki", "request", "ca", "--profile", "client");
        for (String file : List.of("ca.crt", "a.crt", "index.jsonl", "ca.crl", "ca-config.json")) {
            assertThatThrownBy(
                            () -> console.run("pki", "issue", "b", "--profile", "client", "--certificate-file", file))
                    .hasMessageStartingWith("the file " + file + taken)
                    .hasMessageEndingWith(", so it cannot be used for b");
        }
        assertRefused(
                "the file a.crt" + taken + "belongs to a, so it cannot be used for ca",
                "pki",
                "init",
                "--replace",
                "--certificate-file",
                "a.crt");

        assertThat(Files.readString(console.file("ca.crt"))).isEqualTo(authority);
        assertThat(console.file("b.key")).doesNotExist();
    }

    @Test
    void aRevokedCertificateIsNeitherKeptNorRenewedWithItsKey() throws IOException {
        console.run("pki", "init");
        console.run("pki", "issue", "root", "--profile", "client");
        String key = Files.readString(console.file("root.key"));
        console.run("pki", "revoke", "root");

        assertRefused("root is revoked, and its key may be known to others", "pki", "renew", "root");
        FakeInvocation issued = console.run("pki", "issue", "root", "--profile", "client");

        assertThat(issued.written()).contains(", issued,");
        assertThat(Files.readString(console.file("root.key"))).isNotEqualTo(key);
        console.run("pki", "revoke", "root");
        console.run("pki", "renew", "root", "--new-key");
        assertThat(console.run("pki", "list").written())
                .contains("root, client")
                .doesNotContain("revoked");
    }

    @Test
    void tellsOfACertificateThatWasSignedByAnotherAuthority() {
        console.run("pki", "init", "--subject", "CN=old CA");
        console.run("pki", "issue", "root", "--profile", "client");
        console.run("pki", "init", "--replace", "--subject", "CN=new CA");

        FakeInvocation renewed = console.run("pki", "renew", "--all");

        assertThat(renewed.notes())
                .containsExactly(
                        "root was signed by CN=old CA and is now signed by CN=new CA, so clients that trust only"
                                + " the old CA will reject it");
    }

    @Test
    void tellsThatNothingOutlivesAnAuthorityThatEndsSoon() {
        console.run("pki", "init", "--days", "1000");

        FakeInvocation early = console.run("pki", "issue", "a", "--profile", "client");
        FakeInvocation late = consoleAfter(Duration.ofDays(900)).run("pki", "issue", "b", "--profile", "client");

        assertThat(early.notes()).singleElement().asString().startsWith("a.crt and a.key are in ");
        assertThat(late.notes())
                .hasSize(2)
                .first()
                .asString()
                .startsWith("a certificate cannot be valid for longer than its CA, so the certificates expire on ");
    }

    @Test
    void refusesTimesThatNoCertificateCanTellOf() {
        assertThatThrownBy(() -> console.run("pki", "init", "--days", "9999y"))
                .hasMessage("a validity of 3649635 days ends after the year 9999, which certificates do not support");
        console.run("pki", "init", "--days", "7000y");
        assertThatThrownBy(() -> console.run("pki", "crl", "--list-days", "99999y"))
                .hasMessageContaining("year 9999");
    }

    @Test
    void saysThatThereIsNoPkiInsteadOfListingNothing() {
        assertRefused("there is no PKI in " + console.pki(), "pki", "list");
        assertRefused("there is no PKI in " + console.pki(), "pki", "expiring");
        assertThatThrownBy(() ->
                        console.run("pki", "verify", home.resolve("none.crt").toString()))
                .hasMessage("file " + home.resolve("none.crt") + " does not exist");
    }

    @Test
    void aRequestLeavesAPairThatIsThereWhole() throws IOException {
        console.run("pki", "init");
        console.run("pki", "issue", "etcd1", "--profile", "combined", "--san", "etcd1");
        String key = Files.readString(console.file("etcd1.key"));

        console.run("pki", "request", "etcd1", "--profile", "combined", "--san", "etcd1,10.0.0.1");

        assertThat(Files.readString(console.file("etcd1.key"))).isEqualTo(key);
        OpenSsl.assertPair(console.file("etcd1.crt"), console.file("etcd1.key"));

        console.run("pki", "request", "etcd1", "--profile", "combined", "--san", "etcd1", "--key-type", "rsa-2048");

        assertThat(console.file("etcd1.crt")).doesNotExist();
        try (var files = Files.list(console.pki())) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .anyMatch(file -> file.startsWith("etcd1.crt."))
                    .anyMatch(file -> file.startsWith("etcd1.key."));
        }
    }

    @Test
    void aPassphraseThatIsGivenEncryptsTheKey() throws IOException {
        Path file = Files.writeString(home.resolve("passphrase"), "secret\n");
        Path empty = Files.writeString(home.resolve("empty"), "\n");

        assertRefused(
                "the passphrase file " + empty + " begins with an empty line",
                "pki",
                "init",
                "--passphrase-file",
                empty.toString());
        console.run("pki", "init", "--passphrase-file", file.toString());

        assertThat(Files.readString(console.file("ca.key"))).startsWith("-----BEGIN ENCRYPTED PRIVATE KEY-----");
    }

    @Test
    void anAuthorityThatEndedIsRenewedTogetherWithWhatItSigned() {
        console.run("pki", "init", "--days", "30");
        console.run("pki", "issue", "--client", "a,b", "--days", "20");
        PkiConsole later = consoleAfter(Duration.ofDays(40));

        assertThatThrownBy(() -> later.run("pki", "renew", "--all"))
                .satisfies(thrown -> assertThat(
                                ((OperatorException) thrown).failure().hint())
                        .startsWith("if the clock is correct, renew the CA with pki renew --ca; this keeps the key"));
        FakeInvocation renewed = later.run("pki", "renew", "--ca", "--all");

        assertThat(renewed.written().lines())
                .satisfiesExactly(
                        ca -> assertThat(ca).startsWith("ca, ").contains(", 29, "),
                        a -> assertThat(a).startsWith("a, ").contains(", 19, "),
                        b -> assertThat(b).startsWith("b, ").contains(", 19, "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0", "DNS:10.0.0.1", "URI:", "email:", "spiffe://etcd/\u00e4"})
    void refusesNamesByWhichNobodyIsReached(String name) {
        assertThatThrownBy(() -> console.line("pki", "issue", "a", "--profile", "server", "--san", name))
                .hasMessageContaining("invalid value \"" + name + "\" for --san");
    }

    @Test
    void aServerNeedsAHostAmongItsNames() {
        console.run("pki", "init");

        assertRefused(
                "the server certificate a has no DNS name or IP address",
                "pki",
                "issue",
                "a",
                "--profile",
                "server",
                "--san",
                "https://etcd1:2379,ops@example.com");
    }

    @Test
    void takesSubjectsAsTheyAreWritten() {
        console.run("pki", "init", "--subject", "O=#1 Hosting,CN=etcd CA");

        assertThat(OpenSsl.field(console.file("ca.crt"), "Subject")).isEqualTo("O = \"#1 Hosting\", CN = etcd CA");
        assertThatThrownBy(() -> console.line("pki", "init", "--subject", "CN=" + "x".repeat(65)))
                .hasMessageContaining("is not a valid value for CN in a subject");
        assertThatThrownBy(() -> console.line("pki", "init", "--subject", "C=USA"))
                .hasMessageContaining("\"USA\" is not a valid value for C in a subject");
    }

    @Test
    void namesOfThePkiCanBeCompleted() {
        assertThat(console.names()).isEmpty();

        console.run("pki", "init");
        console.run("pki", "issue", "--client", "root,healthcheck");

        assertThat(console.names()).containsExactly("root", "healthcheck");
    }

    @Test
    void anEmptyPathIsNoDirectory() {
        assertThatThrownBy(() -> console.line("pki", "init", "--directory", ""))
                .hasMessageContaining("a path cannot be empty");
    }

    @Test
    void exportsIntoADirectoryUnderTheUsualName() throws IOException {
        console.run("pki", "init");
        console.run("pki", "issue", "root", "--profile", "client");
        Path directory = Files.createDirectory(home.resolve("folder"));

        console.run("pki", "export", "root", "--to", directory.toString());

        assertThat(directory.resolve("root.pem")).isRegularFile();
    }

    @Test
    void aRevokedCertificateOfAnEarlierCaDoesNotFailTheLint() {
        console.run("pki", "init");
        console.run("pki", "issue", "root", "--profile", "client");
        console.run("pki", "revoke", "root");
        console.run("pki", "init", "--replace");

        assertThat(console.run("pki", "lint").written())
                .contains("root is revoked")
                .doesNotContain("blocker");
    }

    @Test
    void aRevokedCertificateIsCalledSoWhereverOneLooks() {
        console.run("pki", "init");
        console.run("pki", "issue", "root", "--profile", "client");
        console.run("pki", "revoke", "root");
        FakeInvocation verify =
                console.line("pki", "verify", console.file("root.crt").toString());

        assertThatThrownBy(() -> console.run(verify)).isInstanceOf(OperatorException.class);

        assertThat(verify.written()).contains("blocker: root.crt is revoked");
        assertThat(console.run("pki", "show", "root").written()).contains("revoked, 364 days left");
        assertThat(console.run("pki", "lint").written())
                .contains("warning: root is revoked; renew the certificate with a new key: pki renew --new-key root");
    }

    @Test
    void whatARenewedCertificateReplacedIsTakenBackWithIt() throws IOException {
        console.run("pki", "init");
        console.run("pki", "issue", "root", "--profile", "client");
        Path stolen = Files.copy(console.file("root.crt"), home.resolve("stolen.crt"));
        console.run("pki", "issue", "other", "--profile", "client");
        console.run("pki", "renew", "root");

        FakeInvocation revoked = console.run("pki", "revoke", "root");

        assertThat(revoked.written()).contains("earlier serials: " + serial(stolen));
        assertThat(OpenSsl.output("crl", "-in", console.file("ca.crl"), "-noout", "-text"))
                .containsIgnoringCase("Serial Number: " + serial(stolen))
                .containsIgnoringCase("Serial Number: " + serial(console.file("root.crt")))
                .doesNotContainIgnoringCase("Serial Number: " + serial(console.file("other.crt")));
    }

    private static String serial(Path certificate) {
        return OpenSsl.output("x509", "-noout", "-serial", "-in", certificate)
                .strip()
                .substring("serial=".length())
                .toLowerCase(Locale.ROOT);
    }

    @Test
    void listsAreListsInJsonHoweverShort() {
        console.run("pki", "init");
        console.run("pki", "issue", "root", "--profile", "client");
        FakeInvocation show = console.line(OutputFormat.JSON, "pki", "show", "root");

        console.run(show);

        assertThat(show.written())
                .contains("\"extendedKeyUsage\":[\"clientAuth\"]")
                .contains("\"ca\":\"no\"")
                .contains("\"validUntil\":");
    }

    @Test
    void aKeyWithAPassphraseIsNotReplacedByOneWithout() throws IOException {
        console.run("pki", "init");
        console.run("pki", "issue", "root", "--profile", "client");
        Path key = console.file("root.key");
        Passphrase passphrase = Passphrase.of("secret".toCharArray());
        Pem encrypted = EncryptedKeys.encrypt(PemFiles.key(key, PkiStore.NO_PASSPHRASE), passphrase);
        Files.write(key, encrypted.bytes());

        assertRefused(
                key + " is protected by a passphrase, but a new key would not be", "pki", "renew", "root", "--new-key");
        assertThat(key).hasBinaryContent(encrypted.bytes());

        Files.delete(key);
        console.run("pki", "renew", "root", "--new-key");
        assertThat(PemFiles.isEncryptedKey(key)).isFalse();
    }

    @Test
    void saysHowToRenewWhatHasExpired() {
        console.run("pki", "init");
        console.run("pki", "issue", "root", "--profile", "client");
        PkiConsole later = consoleAfter(Duration.ofDays(3660));
        FakeInvocation lint = later.line("pki", "lint");
        FakeInvocation verify =
                later.line("pki", "verify", later.file("root.crt").toString());

        assertThatThrownBy(() -> later.run(lint)).isInstanceOf(OperatorException.class);
        assertThatThrownBy(() -> later.run(verify)).isInstanceOf(OperatorException.class);

        assertThat(lint.written())
                .containsPattern("blocker: ca expired on .*; pki renew --ca\n")
                .containsPattern("blocker: root expired on .*; renew the certificate: pki renew root\n");
        assertThat(verify.written())
                .containsPattern("blocker: the CA expired on .*; pki renew --ca\n")
                .containsPattern("blocker: root.crt expired on .*; reissue the certificate\n");
    }
}
