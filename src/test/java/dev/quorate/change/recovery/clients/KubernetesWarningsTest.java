package dev.quorate.change.recovery.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.format.bolt.Slice;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KubernetesWarningsTest {
    private static final String FIRST = "k8s:enc:aescbc:v1:key1:x";
    private static final String SECOND = "k8s:enc:kms:v2:vault:x";

    @Test
    void namesOnlyTheKeysThatNoPresentObjectUses() {
        assertThat(KubernetesWarnings.encryption(secrets(FIRST, SECOND), Optional.of(secrets(SECOND))))
                .singleElement()
                .asString()
                .contains("that are encrypted by aescbc with key1. The present");
        assertThat(KubernetesWarnings.encryption(secrets(FIRST), Optional.of(secrets(FIRST, SECOND))))
                .isEmpty();
    }

    @Test
    void secretsFromBeforeTheEncryptionNeedTheIdentityProvider() {
        assertThat(KubernetesWarnings.encryption(secrets("plain"), Optional.of(secrets(FIRST))))
                .singleElement()
                .asString()
                .contains("provider identity");
        assertThat(KubernetesWarnings.encryption(secrets("plain"), Optional.empty()))
                .isEmpty();
    }

    @Test
    void anEmptyClusterProvesNothing() {
        assertThat(KubernetesWarnings.encryption(secrets(FIRST), Optional.of(secrets())))
                .singleElement()
                .asString()
                .contains("with key1. It is unknown");
    }

    private static KubernetesKeys secrets(String... values) {
        var keys = new KubernetesKeys();
        for (String value : values) {
            keys.put(
                    "/registry/secrets/shop/" + value, new Slice(Bytes.of(value).unsafeArray(), 0, value.length()));
        }
        return keys;
    }
}
