package dev.quorate.adapter.x509;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.OpenSsl;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class KeyPairsTest {

    @ParameterizedTest
    @EnumSource
    void makesKeysOfEachTypeThatOpensslAccepts(KeyType type, @TempDir Path home) throws Exception {
        KeyPair pair = KeyPairs.generate(type);
        Path key = Files.write(
                home.resolve("key.pem"),
                PrivateKeys.encode(pair, KeyEncoding.PKCS8).bytes());

        assertThat(OpenSsl.output("pkey", "-in", key, "-check", "-noout")).contains("Key is valid");
        assertThat(KeyPairs.typeOf(pair.getPublic())).hasValue(type);
        assertThat(KeyPairs.match(pair.getPrivate(), pair.getPublic())).isTrue();
    }

    @Test
    void tellsKeysOfDifferentPairsApart() {
        KeyPair key = KeyPairs.generate(KeyType.EC_P256);

        for (KeyType type : new KeyType[] {KeyType.EC_P256, KeyType.EC_P384, KeyType.ED25519, KeyType.RSA_2048}) {
            KeyPair other = KeyPairs.generate(type);
            assertThat(KeyPairs.match(key.getPrivate(), other.getPublic())).isFalse();
            assertThat(KeyPairs.match(other.getPrivate(), key.getPublic())).isFalse();
        }
    }
}
