package dev.quorate.diagnosis.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.diagnosis.settings.ObservedSettings.Coverage;
import dev.quorate.model.nodeconfig.MemberTexts;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.ProcessSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.nodeconfig.SettingEntry;
import dev.quorate.model.nodeconfig.UnitName;
import dev.quorate.model.nodeconfig.WrittenSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingComparisonTest {

    private static final EtcdVersion V3_5 = new EtcdVersion(3, 5, 30);
    private static final EtcdVersion V3_6 = new EtcdVersion(3, 6, 16);
    private static final Path UNIT = Path.of("/etc/systemd/system/etcd.service");

    /** @param words flags and variables */
    private static ObservedSettings member(String name, EtcdVersion version, String... words) {
        var process = new ProcessSettings(
                Stream.of(words).filter(word -> word.startsWith("-")).toList(),
                ServiceStatus.facts(Stream.of(words).filter(word -> !word.startsWith("-"))),
                version);
        return new ObservedSettings(name, version, process.entries(), Coverage.OPTIONS_AND_ENVIRONMENT, "");
    }

    private static ObservedSettings withFile(ObservedSettings member, String yaml) {
        return member.with(
                new ProcessSettings(List.of("--config-file=/etc/etcd.yml"), Map.of(), V3_5).entriesOfFile(yaml));
    }

    private static ObservedSettings withUnit(ObservedSettings member, String unit, String variables) {
        MemberTexts texts = new MemberTexts(new UnitName("etcd", Optional.of("host")), List.of(UNIT), Map.of())
                .with(UNIT, "[Service]\nEnvironmentFile=/etc/default/etcd\n" + unit)
                .with(Path.of("/etc/default/etcd"), variables);
        return member.with(new WrittenSettings(texts, V3_5).missingFrom(member.entries()));
    }

    private static List<String> findings(ObservedSettings... members) {
        return new SettingComparison(List.of(members), Map.of())
                .findings().values().stream()
                        .flatMap(List::stream)
                        .map(found -> found.severity().word() + ": " + found.message())
                        .toList();
    }

    @ParameterizedTest
    @CsvSource({"4, name: a, false", "4, enable-grpc-gateway: true, true", "5, name: a, true"})
    void aConfigurationFileTurnsTheGatewayOffOnlyInEtcd34(int minor, String yaml, String enabled) {
        var version = new EtcdVersion(3, minor, 23);
        var process = new ProcessSettings(List.of("--config-file=/etc/etcd.yml"), Map.of(), version);

        assertThat(member("a", version).with(process.entriesOfFile(yaml)).effective("enable-grpc-gateway"))
                .hasValueSatisfying(entry -> assertThat(entry.value()).isEqualTo(enabled));
    }

    @Test
    void aSettingInASectionOfYamlCountsAsWritten() {
        MemberTexts texts = new MemberTexts(new UnitName("etcd", Optional.of("host")), List.of(UNIT), Map.of())
                .with(UNIT, "[Service]\nExecStart=/usr/bin/etcd --config-file /etc/etcd.yml\n")
                .with(Path.of("/etc/etcd.yml"), "peer-transport-security:\n  client-cert-auth: true\n");
        var written = new WrittenSettings(texts, V3_5);

        assertThat(written.mentions("peer-client-cert-auth")).isTrue();
        assertThat(written.mentions("quota-backend-bytes")).isFalse();
    }

    @Test
    void namesASettingThatDiffersWithEachSource() {
        assertThat(findings(
                        member("a", V3_5, "--max-txn-ops=5"),
                        member("b", V3_5),
                        member("c", V3_5, "ETCD_MAX_TXN_OPS=5")))
                .containsExactly(
                        "warning: max-txn-ops differs between the members: 5 (flag) on a; 128 (default) on b; 5 (ETCD_MAX_TXN_OPS) on c");
    }

    @Test
    void acceptsNamesAddressesAndPathsThatDiffer() {
        assertThat(findings(
                        member(
                                "a",
                                V3_5,
                                "--name=a",
                                "--wal-dir=/wal",
                                "--listen-metrics-urls=http://a:2381",
                                "--initial-cluster-state=new",
                                "--peer-cert-file=/a.crt",
                                "--auth-token=jwt,pub-key=/a.pub,sign-method=RS256",
                                "ETCD_SERVICE_HOST=10.0.0.1"),
                        member(
                                "b",
                                V3_5,
                                "--name=b",
                                "--initial-cluster-state=existing",
                                "--peer-cert-file=/b.crt",
                                "--auth-token=jwt,pub-key=/b.pub,sign-method=RS256",
                                "ETCD_PORT=tcp://10.0.0.1:2379",
                                "NO_PROXY=b")))
                .isEmpty();
    }

    @Test
    void acceptsOtherSpellingsAndDefaultsOfOtherVersions() {
        assertThat(findings(
                        member(
                                "a",
                                V3_5,
                                "--snapshot-count=100000",
                                "--quota-backend-bytes=0",
                                "--enable-v2",
                                "--experimental-distributed-tracing-service-name=etcd",
                                "--experimental-initial-corrupt-check",
                                "--experimental-corrupt-check-time=600s"),
                        member(
                                "b",
                                V3_6,
                                "--feature-gates=InitialCorruptCheck=true",
                                "--corrupt-check-time=10m",
                                "ETCD_PROXY=off")))
                .isEmpty();
    }

    @Test
    void doesNotTakeWhatItCannotSeeForADefault() {
        var hidden = new ObservedSettings("b", V3_5, List.of(), Coverage.NONE, "");

        assertThat(findings(member("a", V3_5, "--max-txn-ops=5"), hidden)).isEmpty();
    }

    @Test
    void namesAFlagThatIsIgnoredBesideAConfigurationFile() {
        ObservedSettings member = member(
                "a", V3_5, "--quota-backend-bytes=64000000", "--max-wals=7", "--name=x", "--config-file=/etc/etcd.yml");

        assertThat(findings(withFile(member, "name: a\nmax-wals: 7\nquota-backend-bytes: 8000000\n")))
                .containsExactly(
                        "warning: quota-backend-bytes is written as 64000000 (flag), but this has no effect: with --config-file, etcd"
                                + " reads only /etc/etcd.yml; etcd uses 8000000 (/etc/etcd.yml)");
    }

    @Test
    void namesMisspelledVariablesAndKeys() {
        ObservedSettings member = member("a", V3_5, "ETCD_SNAPSHOT_CONT=5", "--config-file=/etc/etcd.yml");

        assertThat(findings(withFile(member, "max_txn_ops: 9\n")))
                .satisfiesExactly(
                        first -> assertThat(first)
                                .startsWith("note: snapshot-count is written as 5 (ETCD_SNAPSHOT_CONT)"),
                        second -> assertThat(second)
                                .contains("9 (max_txn_ops in /etc/etcd.yml)", "does not read this name"));
    }

    @Test
    void tellsAnOverriddenLineFromOneThatNeedsARestart() {
        ObservedSettings member = withUnit(
                member("a", V3_5, "ETCD_MAX_TXN_OPS=5"),
                "Environment=ETCD_MAX_TXN_OPS=9 ETCD_NAME=%H\n# --max-snapshots=1\nExecStart=/bin/etcd --max-wals 7 --snapshot-count ${COUNT}\n",
                "ETCD_MAX_TXN_OPS=\"5\"\nCOUNT=1\n");

        assertThat(findings(member))
                .satisfiesExactly(
                        first -> assertThat(first)
                                .startsWith("warning: max-wals is written as 7")
                                .contains("not restarted"),
                        second -> assertThat(second)
                                .startsWith("note: max-txn-ops is written as 9")
                                .contains("overrides"));
    }

    @Test
    void believesWhatEtcdReports() {
        ObservedSettings member = member("a", V3_5, "--quota-backend-bytes=9", "GOMEMLIMIT=1GiB")
                .reporting("quota-backend-bytes", "8")
                .reporting("GOMEMLIMIT", "1073741824");

        assertThat(findings(member))
                .containsExactly(
                        "warning: quota-backend-bytes is written as 9 (flag), but this has no effect: etcd reports another value; etcd uses 8 (metrics)",
                        "note: etcd runs with GOMEMLIMIT=1GiB (environment) on a");
    }

    @Test
    void comparesAddressesAndPathsWithTheClusterFile() {
        NodeSettings wanted = NodeSettings.NONE
                .with(Setting.DATA_DIR, "/srv/data")
                .with(Setting.LISTEN_PEER_URLS, "http://a:1,http://b:1");
        ObservedSettings member = member(
                "a",
                V3_5,
                "--data-dir=data",
                "--listen-peer-urls=http://b:1,http://a:1",
                "--initial-cluster-state=new",
                "--client-crl-file=/gone");

        assertThat(SettingEntry.list(member.unlike(wanted))).isEqualTo("client-crl-file=/gone (flag)");
    }

    @Test
    void hidesSecrets() {
        ObservedSettings member = member(
                "a",
                V3_6,
                "--discovery-password=hunter2",
                "--initial-cluster-token=hunter2",
                "ETCD_ROOT_PASSWORD=hunter2",
                "ETCD_DISCOVERY_PASWORD=hunter2",
                "HTTP_PROXY=http://bob:hun@ter/2@proxy:3128",
                "https_proxy=bob:hunter2@proxy:3128");

        assertThat(member.entries())
                .hasSize(5)
                .extracting(SettingEntry::value)
                .containsOnly("***", "http://***@proxy:3128", "***@proxy:3128");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            http://10.0.1.2:2380       | other             | true
            https://10.0.1.2:2380      | other             | false
            http://127.0.0.2:2380      | other             | false
            http://10.0.1.2:2380       | *                 | false
            http://10.0.1.2:2380       | x, 10.0.1.2       | false
            http://10.0.1.2:2380       | 10.0.1.2:2380     | false
            http://10.0.1.2:2380       | 10.0.1.2:2379     | true
            http://10.0.1.2:2380       | 10.0.0.0/23       | false
            http://10.0.1.2:2380       | 10.0.0.0/24       | true
            http://10.0.1.2:2380       | 10.0.*,.1.2,/8    | true
            http://[fd00::2]:2380      | fd00::/8          | false
            http://b.example.org:2380  | example.org       | false
            http://b.example.org:2380  | *.example.org     | false
            http://b.example.org:2380  | ample.org,        | true
            http://example.org:2380    | .example.org      | true
            """)
    void findsThePeersThatGoReachesThroughAProxy(String url, String exempt, boolean proxied) {
        ObservedSettings member = member("a", V3_5, "http_proxy=http://proxy:3128", "NO_PROXY=" + exempt);

        assertThat(PeerProxy.of(member, Map.of("a", new Endpoint("http://10.9.9.9:2380"), "b", new Endpoint(url)))
                        .isPresent())
                .isEqualTo(proxied);
    }

    @Test
    void namesAFeatureGateByTheOptionThatSetsIt() {
        assertThat(member("etcd1", V3_6, "--experimental-enable-lease-checkpoint=true")
                        .entries())
                .singleElement()
                .extracting(SettingEntry::text)
                .isEqualTo("true (flag, as experimental-enable-lease-checkpoint)");
    }
}
