package dev.quorate.format.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.kernel.output.ProtobufMessage;
import dev.quorate.kernel.output.RawText;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KubeValueTest {
    @ParameterizedTest
    @CsvSource({
        "pods/shop/web, pods",
        "deployments/shop/web, deployments",
        "cronjobs/shop/report, cronjobs",
        "configmaps/shop/settings, configmaps",
        "minions/node1, nodes",
        "services/specs/shop/web, services",
        "ingress/shop/web, ingresses",
        "leases/shop/leader, leases",
        "example.com/widgets/shop/blue, widgets"
    })
    void showsWhatKubectlShowed(String path, String resource) {

        String expected = KubeSamples.read(resource + ".yaml");

        assertThat(KubeSamples.shown(KubeSamples.of(path))).isEqualTo(expected);
    }

    @Test
    void masksASecretAndItsCopyInAnAnnotation() {
        KeyValue secret = KubeSamples.of("secrets/shop/db");

        assertThat(KubeSamples.shown(secret))
                .contains("password: '***'", "last-applied-configuration: '***'", "--show-secrets")
                .doesNotContain("hunter2", "aHVudGVyMg");
        assertThat(KubeValue.summary(secret).orElseThrow()).matches("\\(v1 Secret, \\d+ B\\)");
    }

    @Test
    void masksASecretThatIsStoredAsJson() {
        assertThat(shown("{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"data\":{\"a\":\"eA==\"}}"))
                .contains("a: '***'");
    }

    @Test
    void showsNothingOfASecretThatIsCutOff() {
        byte[] whole = KubeSamples.of("secrets/shop/db").value().toArray();

        for (int length = 4; length < whole.length; length++) {
            assertThat(KubeSamples.shown(KubeSamples.holding(Arrays.copyOf(whole, length))))
                    .doesNotContain("hunter2", "aHVudGVyMg");
        }
    }

    @Test
    void namesWhatItCannotDecode() {
        byte[] newField = new ProtobufMessage().number(99, 1).toArray();

        assertThat(KubeSamples.shown(KubeSamples.of("limitranges/shop/limits")))
                .contains("encrypted by aescbc with key1");
        assertThat(KubeSamples.shown(KubeSamples.protobuf("route.openshift.io/v1", "Route", newField)))
                .contains("unknown kind Route of route.openshift.io/v1");
        assertThat(KubeSamples.shown(KubeSamples.protobuf("v1", "Pod", newField)))
                .contains("kind: Pod", "field 99 of v1.Pod");
        assertThat(shown("k8s\0\n\177")).contains("damaged protobuf");
    }

    @ParameterizedTest
    @CsvSource({
        "aescbc, aescbckey-2026-01-02T10:20:30Z",
        "secretbox, secretboxkey-2026-01-02T10:20:30+02:00",
        "aesgcm, team:production",
        "aescbc, key:2",
        "aesgcm, key1"
    })
    void readsTheWholeNameOfAKeyAndNoneOfTheCiphertext(String provider, String name) {
        for (String ciphertext : List.of("################", ":###############", "a7:#####:#######")) {
            assertThat(KubeValue.encryption(Bytes.of("k8s:enc:%s:v1:%s:%s".formatted(provider, name, ciphertext))))
                    .isEqualTo("encrypted by %s with %s", provider, name);
        }
    }

    @Test
    void indentsOtherJsonWithoutChangingIt() {
        assertThat(shown("{\"b\":[1.10,1e400],\"b\":{}}"))
                .isEqualTo("{\n  \"b\": [\n    1.10,\n    1e400\n  ],\n  \"b\": {}\n}\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "text", "12", "{\"a\":1} {}", "[1,", "[::1]:2379"})
    void leavesOtherValuesAsTheyAre(String value) {
        assertThat(shown(value)).isEqualTo(value + "\n");
    }

    private static String shown(String value) {
        return KubeSamples.shown(KubeSamples.holding(RawText.bytes(value)));
    }
}
