package dev.quorate.model.application;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PatroniLockoutTest {

    private static PatroniMember node(String value) {
        return PatroniMember.of(new KeyValue(Bytes.of("/a/b/members/pg1"), Bytes.of(value), 1, 1, 1, 7));
    }

    @ParameterizedTest
    @CsvSource({
        "2.1.7, true",
        "3.0.2, true",
        "3.3.8, true",
        "3.3.9, false",
        "4.0.7, true",
        "4.0.8, false",
        "4.0.10, false",
        "4.1.0.dev1, true",
        "4.1.1, false",
        "5.0.0, false"
    })
    void knowsTheFixedReleaseOfEachSeries(String version, boolean old) {
        assertThat(node("{\"version\":\"%s\"}".formatted(version)).isOld()).isEqualTo(old);
    }

    @Test
    void aKeyWithoutAVersionIsUnknown() {
        assertThat(List.of("", "{", "[]", "null", "{}", "postgres://pg1", "{\"version\":{}}", "{\"version\":\"new\"}"))
                .allSatisfy(value -> assertThat(node(value)).isEqualTo(new PatroniMember("pg1", "")));
    }

    @ParameterizedTest
    @CsvSource({
        "3.5.30, true, false, 4.0.7, '.*4.0.7 on pg1, which is too old.*First upgrade.*'",
        "3.4.43, , false, 4.0.7, .*if authentication is enabled.*",
        "3.7.0, true, , 4.0.7, .*unless client-cert-auth.*",
        "3.6.10, true, false, '', .*is unknown.*patroni --version.*",
        "3.5.28, true, true, 4.1.6, .*role root.*later patch release of etcd.",
        "3.5.30, true, false, 4.0.8, ''",
        "3.5.30, false, false, 4.0.7, ''",
        "3.5.30, true, true, 4.0.7, ''",
        "3.4.41, true, false, 4.0.7, ''",
        "3.5.27, true, false, '', ''",
        "3.6.8, true, false, 4.0.7, ''"
    })
    void warnsOnlyWhereItApplies(
            String etcd, Boolean authentication, Boolean certificates, String patroni, String expected) {
        var lockout = new PatroniLockout(
                EtcdVersion.parse(etcd).orElseThrow(),
                Optional.ofNullable(authentication),
                Optional.ofNullable(certificates),
                false);

        assertThat(lockout.warning("Patroni", List.of(new PatroniMember("pg1", patroni)))
                        .orElse(""))
                .matches(expected);
    }

    @Test
    void clientCertificatesDoNotHelpWithTokensThatExpire() {
        var etcd = new EtcdVersion(3, 5, 30);
        NodeSettings mutual = NodeSettings.NONE.with(Setting.CLIENT_CERT_AUTH, true);
        List<PatroniMember> nodes = List.of(new PatroniMember("pg1", "4.0.7"));

        assertThat(PatroniLockout.of(etcd, mutual).warning("Patroni", nodes)).isEmpty();
        assertThat(PatroniLockout.of(etcd, mutual.with(Setting.AUTH_TOKEN, "jwt,ttl=5m"))
                        .warning("Patroni", nodes))
                .hasValueSatisfying(text -> assertThat(text).contains("demotes its primary"));
    }
}
