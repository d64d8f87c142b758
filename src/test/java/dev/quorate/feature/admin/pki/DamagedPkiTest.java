package dev.quorate.feature.admin.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.testing.OpenSsl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Base64;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A PKI that was damaged or prepared by somebody else: nothing outside of it changes, and each fault is named. */
class DamagedPkiTest {

    @TempDir
    Path home;

    private PkiConsole console;

    @BeforeEach
    void makeOne() {
        console = new PkiConsole(home, Clock.systemUTC());
        console.run("pki", "init");
        console.run("pki", "issue", "--client", "root");
    }

    private AbstractThrowableAssert<?, ?> assertRefused(String... words) {
        return assertThatThrownBy(() -> console.run(words)).isInstanceOf(OperatorException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {".version-evil", ".version-20991201T050557.418Z"})
    void deletesNothingThatALinkInItLeadsTo(String name) throws IOException {
        Path outside = Files.createDirectory(home.resolve("outside"));
        Path precious = Files.writeString(outside.resolve("precious"), "x");
        Path link = Files.createSymbolicLink(console.file(name), outside);

        console.run("pki", "list");
        console.run("pki", "issue", "--client", "other");

        assertThat(precious).hasContent("x");
        assertThat(link).isSymbolicLink();
    }

    @Test
    void deletesNoDirectoryThatOnlyBeginsLikeAVersion() throws IOException {
        Path directory = Files.createDirectory(console.file(".version-mine"));
        Path precious = Files.writeString(directory.resolve("precious"), "x");

        console.run("pki", "list");
        console.run("pki", "issue", "--client", "other");

        assertThat(precious).hasContent("x");
    }

    @Test
    void isRefusedWhereItsVersionIsALinkOutOfIt() throws IOException {
        Path outside = Files.createDirectory(home.resolve("outside"));
        Path precious = Files.writeString(outside.resolve("root.crt"), "x");
        Files.delete(console.file(".current"));
        Files.createSymbolicLink(console.file(".current"), outside);

        assertRefused("pki", "list").hasMessageContaining(".current points to " + outside);
        assertRefused("pki", "issue", "--client", "root,other").hasMessageContaining(".current points to");

        assertThat(precious).hasContent("x");
        assertThat(outside).isDirectoryContaining(file -> file.endsWith("root.crt"));
        assertThat(outside.toFile().list()).hasSize(1);
    }

    @Test
    void isLockedByNoFileElsewhere() throws IOException {
        Path outside = home.resolve("made-by-a-link");
        Files.delete(console.file(".lock"));
        Files.createSymbolicLink(console.file(".lock"), outside);

        assertRefused("pki", "issue", "--client", "other").hasMessageContaining("cannot write");

        assertThat(outside).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "\"event\":\"issued\"    | \"event\":\"eaten\"        | its field \"event\" has an invalid value",
                "\"profile\":\"client\"  | \"profile\":\"clown\"      | its field \"profile\" has an invalid value",
                "\"name\":\"root\"       | \"name\":\"../root\"       | its field \"name\" has an invalid value",
                "\"root.crt\"            | \"../root.crt\"            | its fields \"certificate\" and \"key\" are not",
                "\"until\":\"2           | \"until\":\"x2             | its field \"until\" has an invalid value",
                "\"serial\":\"           | \"serial\":\"x             | its field \"serial\" has an invalid value",
                "\"name\":\"root\"       | \"name\":7                 | it is not a single JSON object with"
                        + " unique keys and string values",
                "\"name\":\"root\"       | \"name\":\"a\",\"name\":\"b\" | it is not a single JSON object with unique"
                        + " keys and string values",
            })
    void namesTheLineOfTheIndexAndWhatIsWrongWithIt(String whole, String damaged, String reason) throws IOException {
        Path index = console.file("index.jsonl");
        String text = Files.readString(index);
        int second = text.indexOf('\n');
        Files.writeString(
                index, text.substring(0, second) + text.substring(second).replace(whole, damaged));

        assertRefused("pki", "list").hasMessageStartingWith("line 2 of " + index + " is damaged: " + reason);
    }

    @ParameterizedTest
    @ValueSource(strings = {"serial", "reason"})
    void missesWhatARevocationMustSay(String field) throws IOException {
        console.run("pki", "revoke", "root");
        Path index = console.file("index.jsonl");
        String text = Files.readString(index);
        int last = text.lastIndexOf("\n{");
        Files.writeString(
                index, text.substring(0, last) + text.substring(last).replace("\"" + field + "\":", "\"x\":"));

        assertRefused("pki", "crl")
                .hasMessageEndingWith(" is damaged: its field \"" + field + "\" has an invalid value");
    }

    @Test
    void namesALineOfTheIndexThatIsNotText() throws IOException {
        Path index = console.file("index.jsonl");
        byte[] bytes = Files.readAllBytes(index);
        bytes[20] = (byte) 0xff;
        Files.write(index, bytes);

        assertRefused("pki", "list").hasMessage("line 1 of " + index + " is damaged: it is not UTF-8");
    }

    @Test
    void namesTheBlockThatIsDamaged() throws IOException {
        Path file = console.file("root.crt");
        String whole = Files.readString(file);

        Files.writeString(file, whole.substring(0, 200));
        assertRefused("pki", "list")
                .hasMessage("the CERTIFICATE block at line 1 of " + file
                        + " cannot be read: the line -----END CERTIFICATE----- is missing");
        Files.writeString(file, "text\n" + whole.replace("\nMII", "\nM!I"));
        assertRefused("pki", "list")
                .hasMessage("the CERTIFICATE block at line 2 of " + file
                        + " cannot be read: the content is not valid base64");
        Files.writeString(file, whole.replace("\nMII", "\nAAA"));
        assertRefused("pki", "list")
                .hasMessageContaining("cannot be read: it is not a certificate")
                .extracting(thrown -> ((OperatorException) thrown).failure().hint())
                .isEqualTo("the file is damaged; copy it again from its source");
    }

    @Test
    void doesNotDescendIntoAnEndlessNest() throws IOException {
        byte[] nest = new byte[200_000];
        for (int index = 0; index < nest.length; index += 2) {
            nest[index] = 0x30;
            nest[index + 1] = (byte) 0x80;
        }
        String block = Base64.getMimeEncoder().encodeToString(nest);
        for (String type : new String[] {"CERTIFICATE", "PRIVATE KEY", "EC PRIVATE KEY", "CERTIFICATE REQUEST"}) {
            Path file = Files.writeString(
                    home.resolve("nest"), "-----BEGIN " + type + "-----\n" + block + "\n-----END " + type + "-----\n");

            assertRefused("pki", "verify", file.toString()).hasMessageContaining("nest");
            assertRefused("pki", "verify", console.file("root.crt").toString(), file.toString())
                    .hasMessageContaining("nest");
            assertRefused("pki", "issue", "a", "--profile", "client", "--from", file.toString())
                    .hasMessageContaining("nest");
        }
    }

    @Test
    void readsOfADeviceNoMoreThanAFileHas() {
        assertRefused("pki", "show", "/dev/zero").hasMessageContaining("/dev/zero is larger than the limit of 16 MiB");
    }

    @Test
    void saysWhatAFileIsInPlaceOfACertificate() throws IOException {
        Path der = home.resolve("root.der");
        OpenSsl.output("x509", "-in", console.file("root.crt"), "-outform", "der", "-out", der);
        Path key = home.resolve("key.der");
        OpenSsl.output("pkey", "-in", console.file("root.key"), "-outform", "der", "-out", key);
        Path archive = home.resolve("root.p12");
        OpenSsl.output(
                "pkcs12",
                "-export",
                "-in",
                console.file("root.crt"),
                "-inkey",
                console.file("root.key"),
                "-passout",
                "pass:x",
                "-out",
                archive);
        Path cut = Files.writeString(home.resolve("cut.pem"), "0-----BEGIN CERTIFICATE REQUEST-----\nMII");

        assertRefused("pki", "show", key.toString())
                .hasMessageEndingWith("no certificate: the file is a private key in DER format, not PEM");
        assertRefused("pki", "show", archive.toString()).hasMessageEndingWith("the file is a PKCS#12 archive");
        assertRefused("pki", "show", cut.toString()).hasMessageContaining("CERTIFICATE REQUEST");

        assertRefused("pki", "show", der.toString())
                .extracting(thrown -> ((OperatorException) thrown).failure().hint())
                .asString()
                .endsWith("convert it to PEM: openssl x509 -inform der -in " + der + " -out " + der + ".pem");
    }

    @Test
    void refusesACaWhoseOwnSignatureIsWrong() throws IOException {
        Path forged = withAnotherSignature(console.file("ca.crt"));
        Path key = Files.copy(console.file("ca.key"), home.resolve("forged.key"));
        String reason = "the CA CN=etcd CA is self-signed, but its signature is invalid";

        assertRefused("pki", "import", forged.toString(), key.toString(), "--replace")
                .hasMessage(reason);
        Files.write(console.file("ca.crt"), Files.readAllBytes(forged));
        assertRefused("pki", "issue", "--client", "other").hasMessage(reason);
        assertThat(console.run("pki", "list").written()).contains("wrong signature");
        assertRefused(
                "pki",
                "verify",
                console.file("root.crt").toString(),
                console.file("root.key").toString());
        assertRefused("pki", "lint", "--member", "a=10.0.0.1");
    }

    private Path withAnotherSignature(Path certificate) throws IOException {
        Path der = home.resolve("der");
        OpenSsl.output("x509", "-in", certificate, "-outform", "der", "-out", der);
        byte[] bytes = Files.readAllBytes(der);
        bytes[bytes.length - 1] ^= 1;
        Files.write(der, bytes);
        Path forged = home.resolve("forged.crt");
        OpenSsl.output("x509", "-inform", "der", "-in", der, "-out", forged);
        return forged;
    }

    @Test
    void doesNotWorkForYearsToOpenAKey() throws IOException {
        Path key = home.resolve("slow.key");
        OpenSsl.output(
                "pkcs8",
                "-topk8",
                "-in",
                console.file("root.key"),
                "-out",
                key,
                "-v2",
                "aes-256-cbc",
                "-iter",
                "1",
                "-passout",
                "pass:correct horse");
        String text = Files.readString(key);
        byte[] der = Base64.getMimeDecoder().decode(text.replaceAll("-----.*-----", ""));
        int at = indexOf(der, new byte[] {0x02, 0x01, 0x01, 0x30});
        assertThat(at).isPositive();
        byte[] slow = withMoreRounds(der, at);
        Files.writeString(
                key,
                "-----BEGIN ENCRYPTED PRIVATE KEY-----\n"
                        + Base64.getMimeEncoder().encodeToString(slow) + "\n-----END ENCRYPTED PRIVATE KEY-----\n");

        assertRefused(
                        "pki",
                        "verify",
                        console.file("root.crt").toString(),
                        key.toString(),
                        "--passphrase-env",
                        "CA_PASSPHRASE")
                .hasMessageContaining(key.toString());
    }

    /** Two thousand million rounds in place of one; the lengths around it grow by three. */
    private static byte[] withMoreRounds(byte[] der, int at) {
        byte[] more = new byte[der.length + 3];
        System.arraycopy(der, 0, more, 0, at);
        System.arraycopy(new byte[] {0x02, 0x04, 0x7f, 0x7f, 0x7f, 0x7f}, 0, more, at, 6);
        System.arraycopy(der, at + 3, more, at + 6, der.length - at - 3);
        for (int index = 0; index < at; index++) {
            int length = more[index + 1] & 0xff;
            boolean around = more[index] == 0x30 && length < 0x80 && index + 2 + length > at;
            if (around) {
                more[index + 1] = (byte) (more[index + 1] + 3);
            } else if (more[index] == 0x30 && length == 0x81) {
                more[index + 2] = (byte) (more[index + 2] + 3);
            }
        }
        return more;
    }

    private static int indexOf(byte[] all, byte[] part) {
        for (int index = 0; index <= all.length - part.length; index++) {
            if (java.util.Arrays.equals(all, index, index + part.length, part, 0, part.length)) {
                return index;
            }
        }
        return -1;
    }
}
