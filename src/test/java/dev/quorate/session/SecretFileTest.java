package dev.quorate.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.x509.EncryptedKeys;
import dev.quorate.adapter.x509.Passphrase;
import dev.quorate.adapter.x509.PemFiles;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecretFileTest {

    @TempDir
    private Path directory;

    private Path saved(Charset charset, boolean marked) throws IOException {
        return Files.writeString(
                directory.resolve("secret"), (marked ? "\ufeff" : "") + "s\u00e9same\r\nnote\r\n", charset);
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, false", "UTF-8, true", "UTF-16LE, true", "UTF-16BE, true"})
    void theSecretIsTheSameInEachEncoding(Charset charset, boolean marked) throws IOException {
        Path file = saved(charset, marked);

        assertThat(new String(SecretFile.firstLine("password", file))).isEqualTo("s\u00e9same");
        assertThat(new String(SecretFile.passphrase(file).characters())).isEqualTo("s\u00e9same");
    }

    @Test
    void anotherEncodingIsRefused() throws IOException {
        Path file = saved(StandardCharsets.ISO_8859_1, false);

        assertThatThrownBy(() -> SecretFile.firstLine("password", file))
                .hasMessage("the password file " + file + " is not UTF-8 or UTF-16 text");
        assertThatThrownBy(() -> SecretFile.passphrase(file).characters()).hasMessageContaining("is not UTF-8");
    }

    @ParameterizedTest
    @CsvSource({"UTF-16LE, true", "ISO-8859-1, false"})
    void aKeyThatWasEncryptedWithTheUndecodedFileStillOpens(Charset charset, boolean marked) throws Exception {
        Path file = saved(charset, marked);
        String undecoded = new String(Files.readAllBytes(file), StandardCharsets.UTF_8).split("\r")[0];
        PrivateKey key = KeyPairGenerator.getInstance("EC").generateKeyPair().getPrivate();
        Path keyFile = Files.write(
                directory.resolve("ca.key"),
                EncryptedKeys.encrypt(key, Passphrase.of(undecoded.toCharArray()))
                        .bytes());

        assertThat(PemFiles.key(keyFile, _ -> SecretFile.passphrase(file).copy())
                        .getEncoded())
                .isEqualTo(key.getEncoded());
    }
}
