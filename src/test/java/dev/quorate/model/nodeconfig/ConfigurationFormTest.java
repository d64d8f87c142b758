package dev.quorate.model.nodeconfig;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.testing.Golden;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ConfigurationFormTest {

    private static final EtcdVersion V3_4 = new EtcdVersion(3, 4, 23);
    private static final EtcdVersion V3_5 = new EtcdVersion(3, 5, 30);
    private static final Path FILE = Path.of("/etc/etcd/etcd.conf");

    private final Golden golden = Golden.of(getClass());

    @ParameterizedTest
    @EnumSource(ConfigurationForm.class)
    void writesAMember(ConfigurationForm form) {
        golden.check(form.name().toLowerCase(Locale.ROOT) + ".txt", form.render(member(), V3_5));
    }

    @Test
    void onlyAYamlFileIsNamedOnTheCommandLine() {
        assertThat(ConfigurationForm.YAML_FILE.arguments(member(), V3_5, FILE))
                .containsExactly("--config-file", "/etc/etcd/etcd.conf");
        assertThat(ConfigurationForm.ENVIRONMENT_FILE.arguments(member(), V3_5, FILE))
                .isEmpty();
        assertThat(ConfigurationForm.FLAGS.arguments(member(), V3_5, FILE)).contains("--name=etcd1");
    }

    @Test
    void namesEverySettingThatAVersionLacks() {
        NodeSettings settings = member().with(Setting.TLS_MAX_VERSION, "TLS1.3");

        assertThatThrownBy(() -> ConfigurationForm.YAML_FILE.render(settings, V3_4))
                .hasMessage("etcd 3.4.23 has no option tls-min-version: it was added in 3.4.25; etcd 3.4.23 has no"
                        + " option tls-max-version: it was added in 3.4.25");
    }

    @ParameterizedTest
    @CsvSource({
        "tls-min-version, 3.4.24, false",
        "tls-min-version, 3.4.25, true",
        "tls-min-version, 3.5.7, false",
        "tls-min-version, 3.5.8, true",
        "experimental-compact-hash-check-enabled, 3.5.4, false",
        "experimental-compact-hash-check-enabled, 3.5.5, true",
        "experimental-compact-hash-check-enabled, 3.7.0, false",
        "enable-v2, 3.5.30, true",
        "enable-v2, 3.6.0, false",
        "max-learners, 3.5.33, false",
        "max-learners, 3.9.0, true",
        "name, 3.1.0, true",
    })
    void knowsWhichVersionsHaveASetting(String flag, String version, boolean known) {
        assertThat(Setting.ofFlag(flag).orElseThrow().knownTo(version(version))).isEqualTo(known);
    }

    @ParameterizedTest
    @CsvSource({
        "heartbeat-interval, 100ms, a whole number",
        "peer-client-cert-auth, yes, true or false",
        "grpc-keepalive-interval, 5, a duration such as 5s",
        "feature-gates, LeaseCheckpoint, feature gates such as InitialCorruptCheck=true",
        "auto-compaction-mode, hourly, 'one of periodic, revision'",
        "name, 'two\nlines', one line of text",
    })
    void refusesAValueOfAnotherKind(String flag, String value, String expected) {
        Setting setting = Setting.ofFlag(flag).orElseThrow();

        assertThatThrownBy(() -> NodeSettings.NONE.with(setting, value))
                .hasMessage("\"" + value + "\" is not a valid value for --" + flag)
                .extracting("failure.hint")
                .isEqualTo("specify " + expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        3.5.30 | experimental-corrupt-check-time: 1h      | experimental-corrupt-check-time: 1h
        3.5.30 | corrupt-check-time: 1h                   | experimental-corrupt-check-time: 1h
        3.6.16 | experimental-corrupt-check-time: 1h      | corrupt-check-time: 1h
        3.7.3  | experimental-corrupt-check-time: 1h      | corrupt-check-time: 1h
        3.7.3  | experimental-initial-corrupt-check: true | feature-gates: InitialCorruptCheck=true
        3.5.30 | feature-gates: InitialCorruptCheck=true  | experimental-initial-corrupt-check: true
        3.7.3  | experimental-peer-skip-client-san-verification: true | peer-skip-client-san-verification: true
        """)
    void aVersionGetsTheNamesItHas(String version, String written, String named) {
        assertThat(setting(written).namedFor(version(version), ConfigurationForm.FLAGS))
                .isEqualTo(setting(named));
    }

    @Test
    void gatesOfSeveralNamesBecomeOneOption() {
        NodeSettings settings = setting("feature-gates: LeaseCheckpoint=true")
                .with(Setting.ofFlag("experimental-initial-corrupt-check").orElseThrow(), true)
                .with(Setting.ofFlag("experimental-stop-grpc-service-on-defrag").orElseThrow(), false);

        assertThat(ConfigurationForm.ENVIRONMENT_FILE.render(settings, version("3.7.3")))
                .isEqualTo("ETCD_FEATURE_GATES=InitialCorruptCheck=true,LeaseCheckpoint=true,"
                        + "StopGRPCServiceOnDefrag=false\n");
    }

    @Test
    void aFileGetsNothingThatEtcdWouldNotReadFromIt() {
        NodeSettings settings = setting("peer-cert-allowed-hostname: one,two");
        var version = new EtcdVersion(3, 4, 23);

        assertThat(ConfigurationForm.FLAGS.render(settings, version)).contains("--peer-cert-allowed-hostname=");
        assertThatThrownBy(() -> ConfigurationForm.YAML_FILE.render(settings, version))
                .hasMessage("etcd 3.4.23 cannot read peer-cert-allowed-hostname from a configuration file");
    }

    @Test
    void undocumentedKeysCarryTheListsAndAnOldReleasesPeerName() {
        NodeSettings settings = setting("peer-cert-allowed-hostname: localhost")
                .with(Setting.CLIENT_CRL_FILE, "/a")
                .with(Setting.PEER_CRL_FILE, "/b");
        var version = new EtcdVersion(3, 4, 23);

        String text = ConfigurationForm.YAML_FILE.render(settings, version);

        assertThat(text)
                .isEqualTo(
                        "ClientTLSInfo:\n  CRLFile: /a\nPeerTLSInfo:\n  CRLFile: /b\n  AllowedHostname: localhost\n");
        FoundSettings found = YamlReader.read("file", text, new EtcdOptions(Optional.of(version)));
        assertThat(found.settings()).isEqualTo(settings);
        assertThat(found.faults()).isEmpty();
    }

    private static NodeSettings setting(String line) {
        int colon = line.indexOf(": ");
        return NodeSettings.NONE.with(
                Setting.ofFlag(line.substring(0, colon)).orElseThrow(), line.substring(colon + 2));
    }

    private static EtcdVersion version(String text) {
        return EtcdVersion.parse(text).orElseThrow();
    }

    @Test
    void findsASettingByItsFlag() {
        assertThat(Setting.ofFlag("peer-cert-file")).contains(Setting.PEER_CERT_FILE);
        assertThat(Setting.PEER_CERT_FILE.variable()).isEqualTo("ETCD_PEER_CERT_FILE");
        assertThat(Setting.ofFlag("peer-cert")).isEmpty();
    }

    private static NodeSettings member() {
        return NodeSettings.NONE
                .with(Setting.INITIAL_CLUSTER, "etcd1=https://10.0.0.1:2380,etcd2=https://10.0.0.2:2380")
                .with(Setting.NAME, "etcd1")
                .with(Setting.DATA_DIR, Path.of("/var/lib/etcd"))
                .with(Setting.LISTEN_CLIENT_URLS, "https://10.0.0.1:2379,https://127.0.0.1:2379")
                .with(Setting.INITIAL_CLUSTER_TOKEN, "my token: \"x\" #1")
                .with(Setting.CERT_FILE, "/etc/etcd/pki/server.crt")
                .with(Setting.CLIENT_CERT_AUTH, true)
                .with(Setting.PEER_CERT_FILE, "/etc/etcd/pki/peer.crt")
                .with(Setting.PEER_CLIENT_CERT_AUTH, true)
                .with(Setting.CIPHER_SUITES, "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256,TLS_AES_128_GCM_SHA256")
                .with(Setting.TLS_MIN_VERSION, "TLS1.2")
                .with(Setting.HEARTBEAT_INTERVAL, 100)
                .with(Setting.QUOTA_BACKEND_BYTES, 8_589_934_592L)
                .with(Setting.AUTO_COMPACTION_RETENTION, "1")
                .with(Setting.GRPC_KEEPALIVE_INTERVAL, "1h0.5s")
                .with(Setting.LOG_OUTPUTS, "stderr,/var/log/etcd.log");
    }

    @Test
    void aDurationIsTheSameHoweverItIsWritten() {
        for (Setting setting : List.of(Setting.GRPC_KEEPALIVE_INTERVAL, Setting.AUTO_COMPACTION_RETENTION)) {
            assertThat(NodeSettings.NONE.with(setting, "10m0s"))
                    .isEqualTo(NodeSettings.NONE.with(setting, "600s"))
                    .isEqualTo(NodeSettings.NONE.with(setting, "10m"));
        }
        assertThat(NodeSettings.NONE
                        .with(Setting.AUTO_COMPACTION_RETENTION, "1")
                        .values())
                .containsValue("1");
    }
}
