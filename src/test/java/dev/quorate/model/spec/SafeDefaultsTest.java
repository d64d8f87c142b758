package dev.quorate.model.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.file.Example;
import dev.quorate.testing.CertifiedMembers;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class SafeDefaultsTest {

    private static final String CHECKS = "feature-gates=CompactHashCheck=true,InitialCorruptCheck=true";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        3.4.23 | experimental-initial-corrupt-check=true
        3.5.4  | experimental-initial-corrupt-check=true
        3.5.30 | experimental-initial-corrupt-check=true experimental-compact-hash-check-enabled=true
        3.6.16 | feature-gates=CompactHashCheck=true,InitialCorruptCheck=true
        3.7.5  | feature-gates=CompactHashCheck=true,InitialCorruptCheck=true
        """)
    void everyFormOfEveryReleaseCarriesThem(String release, String checks) {
        for (String form : List.of("yaml", "environment", "flags", "variables")) {
            ClusterSpec spec =
                    CertifiedMembers.spec("etcd: {version: %s}, configuration: {form: %s}".formatted(release, form));

            assertThat(added(spec))
                    .as(form)
                    .containsExactlyInAnyOrder((checks
                                    + " peer-cert-allowed-hostname=localhost client-crl-file=/etc/etcd/pki/ca.crl peer-crl-file=/etc/etcd/pki/ca.crl")
                            .split(" "));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        configuration: {tls: {clients: none, peers: none}}                 | crl
        configuration: {tls: {clients: server-only}}                       | client-crl
        configuration: {tls: {peers: auto}}                                | peer-
        configuration: {options: {client-crl-file: '', peer-crl-file: ''}} | crl
        configuration: {options: {peer-cert-allowed-hostname: ''}}         | allowed
        configuration: {options: {peer-cert-allowed-cn: etcd}}             | allowed
        certificates: {loopback-names: []}                                 | allowed
        certificates: {peer-authority: {node-file: peers.crt}}             | allowed
        """)
    void theFileCanRuleOneOut(String settings, String missing) {
        assertThat(added(newest(settings))).contains(CHECKS).noneMatch(option -> option.contains(missing));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        configuration: {options: {feature-gates: InitialCorruptCheck=false}} | feature-gates=CompactHashCheck=true,InitialCorruptCheck=false
        configuration: {options: {client-crl-file: /own.crl}}                | peer-crl-file=/own.crl
        certificates: {peer-authority: {node-file: peers.crt}}               | peer-crl-file=/etc/etcd/pki/peer-ca.crl
        certificates: {loopback-names: [127.0.0.1, '*.localhost']}           | peer-cert-allowed-hostname=127.0.0.1
        certificates: {mode: one-for-all}                                    | peer-cert-allowed-hostname=localhost
        """)
    void theyFitWhatTheFileHas(String settings, String option) {
        assertThat(added(newest(settings))).contains(option);
    }

    @ParameterizedTest
    @EnumSource
    void everyExampleGetsAll(Example example) {
        assertThat(new SafeDefaults(example.spec()).applied().configuration().options())
                .containsKeys(
                        Setting.INITIAL_CORRUPT_CHECK,
                        Setting.PEER_CERT_ALLOWED_HOSTNAME,
                        Setting.CLIENT_CRL_FILE,
                        Setting.PEER_CRL_FILE);
    }

    @Test
    void theCommandKeepsOtherFeatureGates() {
        var defaults = new SafeDefaults(newest("configuration: {options: {feature-gates: LeaseCheckpoint=true}}"));

        assertThat(defaults.command(defaults.corruptionChecks()))
                .isEqualTo(
                        "cluster up --option feature-gates=LeaseCheckpoint=true,CompactHashCheck=true,InitialCorruptCheck=true");
        assertThat(new SafeDefaults(newest(
                                "configuration: {options: {%s}}".formatted(CHECKS.replaceFirst("=(.*)", ": '$1'"))))
                        .corruptionChecks())
                .isEmpty();
    }

    private static ClusterSpec newest(String settings) {
        return CertifiedMembers.spec("etcd: {version: 3.7.5}, " + settings);
    }

    private static List<String> added(ClusterSpec spec) {
        List<String> options = new ArrayList<>(options(new SafeDefaults(spec).applied()));
        options.removeAll(options(spec));
        return options;
    }

    private static List<String> options(ClusterSpec spec) {
        return new MemberSettings(spec)
                        .of(spec.members().getFirst(), MemberSettings.State.NEW)
                        .namedFor(
                                spec.etcd().version(),
                                spec.configuration().form().rendered())
                        .values()
                        .entrySet()
                        .stream()
                        .map(Object::toString)
                        .toList();
    }
}
