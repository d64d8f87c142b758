package dev.quorate.model.spec.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.Position;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.ConfigurationSpec.Form;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.testing.Golden;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterDocumentTest {

    private static final String MINIMAL = """
            name: prod
            members:
              - name: etcd1
                address: 10.0.0.1
              - name: etcd2
                address: 10.0.0.2
              - name: etcd3
                address: 10.0.0.3
            """;

    @Test
    void nameAndThreeAddressesAreEnough() {
        ClusterSpec spec = parse(MINIMAL).spec();

        assertThat(spec)
                .isEqualTo(ClusterSpec.of(
                        "prod",
                        List.of(
                                NodeSpec.of("etcd1", "10.0.0.1"),
                                NodeSpec.of("etcd2", "10.0.0.2"),
                                NodeSpec.of("etcd3", "10.0.0.3"))));
    }

    @Test
    void refusesForProcessesOfThisMachineWhatOnlyHostsHave() {
        ClusterDocument document = parse("""
                name: lab
                members:
                  - {name: one, address: 127.0.0.1}
                  - {name: two, address: 10.0.0.2}
                etcd: {source: package}
                service: {manager: process, user: etcd}
                firewall: {kind: ufw}
                profile: {client: client}
                """);

        assertThat(document.faults())
                .extracting(Finding::message)
                .containsExactly(
                        "10.0.0.2 is not a loopback address, which a local process requires",
                        "a package can be installed only on hosts",
                        "service.user applies only to systemd, but the members are local processes",
                        "firewall applies only to hosts, but the members are local processes",
                        "profile applies only to hosts, but the members are local processes");
    }

    @Test
    void tellsAllFaultsAtOnceWithLineAndColumn() {
        ClusterDocument document = parse("""
                nmae: prod
                token: [a, b]
                members:
                  - name: etcd1
                    adress: 10.0.0.1
                  - name: etcd1
                    address: 10.0.0.2
                  - name: et,cd
                    address: 10.0.0.2
                  - just text
                etcd:
                  version: 3.5
                  mode: 999
                configuration:
                  form: toml
                  ports: {client: 2379, peer: 2379, metrics: 99999}
                  options:
                    hartbeat-interval: 100
                    election-timeout: soon
                    data-dir: /tmp
                service:
                  restart-delay: later
                certificates:
                  mode: combined
                  server: {key: rsa-1024}
                  extra-names: ["", "bad name"]
                firewall:
                  clients: [10.0.0.0/8]
                profile:
                  client: nobody
                ssh: 22
                """);

        Golden.of(ClusterDocumentTest.class)
                .check(
                        "faults.txt",
                        document.faults().stream().map(fault -> fault + "\n").collect(Collectors.joining()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        3.7.3  | enable-v2: true                      | etcd 3.7.3 has no option enable-v2: it was removed after 3.5; remove the option, or use another version of etcd
        3.5.30 | max-learners: 2                      | etcd 3.5.30 has no option max-learners: it was added in 3.6.0; remove the option, or use another version of etcd
        3.7.3  | experimental-corupt-check-time: 1h   | etcd 3.7.3 has no option experimental-corupt-check-time; did you mean corrupt-check-time?
        3.5.30 | experimental-corupt-check-time: 1h   | etcd 3.5.30 has no option experimental-corupt-check-time; did you mean experimental-corrupt-check-time?
        3.7.3  | feature-gates: InitialCoruptCheck=true | etcd 3.7.3 has no feature gate InitialCoruptCheck; did you mean InitialCorruptCheck?
        3.6.16 | feature-gates: PriorityRequest=true  | etcd 3.6.16 has no feature gate PriorityRequest; remove the feature gate, or use another version of etcd
        3.7.3  | corrupt-check-time: 600000000000     | "600000000000" is not a valid value for --corrupt-check-time; specify a duration such as 5s
        3.7.3  | auto-compaction-mode: hourly         | "hourly" is not a valid value for --auto-compaction-mode; specify one of periodic, revision
        3.5.14 | peer-cert-allowed-hostname: x        | etcd 3.5.14 cannot read peer-cert-allowed-hostname from a configuration file; remove the option, or change the form of the configuration to environment or flags
        3.7.3  | discovery-token: x                   | discovery-token cannot be set as an option because it is derived from other settings; use members instead
        """)
    void refusesOptionsThatTheVersionDoesNotHave(String version, String option, String fault) {
        ClusterDocument document = parse(withOption(version, option));

        assertThat(document.faults())
                .singleElement()
                .asString()
                .startsWith("6:")
                .endsWith(": " + fault);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        3.7.3  | experimental-corrupt-check-time: 1h      | corrupt-check-time
        3.6.16 | experimental-corrupt-check-time: 1h      | corrupt-check-time
        3.5.30 | corrupt-check-time: 1h                   | experimental-corrupt-check-time
        3.7.3  | experimental-initial-corrupt-check: true | feature-gates: InitialCorruptCheck=true
        """)
    void remarksOnWhatTheVersionCallsOtherwise(String version, String option, String name) {
        ClusterDocument document = parse(withOption(version, option));

        assertThat(document.faults()).isEmpty();
        assertThat(document.remarks())
                .singleElement()
                .asString()
                .endsWith(": %s is named %s in etcd %s, so the members are configured with that name; use %s instead"
                        .formatted(option.substring(0, option.indexOf(": ")), name, version, name));
    }

    private static String withOption(String version, String option) {
        return """
            name: prod
            members: [{name: etcd1, address: 10.0.0.1}]
            etcd: {version: %s}
            configuration:
              options:
                %s
            """.formatted(version, option);
    }

    @ParameterizedTest
    @CsvSource({
        "'[fd00::1]', the address [fd00::1] is in brackets",
        "fe80::1%eth0, the address fe80::1%eth0 is link-local",
        "0.0.0.0, 0.0.0.0 is not the address of a single host",
        "'::', :: is not the address of a single host",
        "224.0.0.1, 224.0.0.1 is not the address of a single host",
        "010.0.0.1, '\"010.0.0.1\" is neither an IP address nor a DNS name'",
        "10.1, '\"10.1\" is neither an IP address nor a DNS name'",
        "10.0.0.256, '\"10.0.0.256\" is neither an IP address nor a DNS name'"
    })
    void refusesAddressesThatCanBeNoMembers(String address, String reason) {
        ClusterDocument document = parse("name: prod\nmembers: [{name: etcd1, address: '" + address + "'}]\n");

        assertThat(document.faults()).singleElement().asString().startsWith("2:25: " + reason + "; ");
    }

    @Test
    void knowsAnAddressInOtherWordsAgain() {
        ClusterDocument document = parse("""
                name: prod
                members:
                  - {name: etcd1, address: "fd00::1"}
                  - {name: etcd2, address: "FD00:0:0::1"}
                """);

        assertThat(document.faults())
                .extracting(Object::toString)
                .containsExactly(
                        "4:19: member 2 has the same address as member 1: FD00:0:0::1; give each member its own"
                                + " address, because their URLs must differ");
    }

    @Test
    void refusesMoreMembersThanAnyClusterHas() {
        String members = IntStream.range(0, 5000)
                .mapToObj(n -> "  - {name: m%d, address: 10.0.%d.%d}\n".formatted(n, n / 256, n % 256))
                .collect(Collectors.joining());

        assertThat(parse("name: prod\nmembers:\n" + members).faults())
                .extracting(Object::toString)
                .containsExactly("2:1: 5000 members are too many for an etcd cluster; use 3 or 5 members, because each"
                        + " write must wait for more than half of them");
    }

    @Test
    void refusesWhatHasNoEffectOnAnAuthorityThatIsTakenIn() {
        ClusterDocument document = parse("""
                name: prod
                members: [{name: etcd1, address: 10.0.0.1}]
                certificates:
                  authority:
                    import: /etc/ssl/ca.crt
                    subject: /CN=mine
                    node-file: ca.crt
                """);

        assertThat(document.faults())
                .extracting(Object::toString)
                .containsExactly("6:14: certificates.authority.subject has no effect because the CA is imported, not"
                        + " created; remove this setting, or remove \"import\"");
    }

    @Test
    void refusesToLetAnybodyInToAMetricsPortThatIsNone() {
        ClusterDocument document = parse("""
                name: prod
                members: [{name: etcd1, address: 10.0.0.1}]
                firewall: {kind: ufw, metrics: [10.0.0.0/8, prometheus, 10.0.0.0/33]}
                """);

        assertThat(document.faults())
                .extracting(Object::toString)
                .containsExactlyInAnyOrder(
                        "3:23: a rule for metrics is specified, but there is no metrics port; add the port to"
                                + " configuration.ports, usually as metrics: 2381",
                        "3:45: \"prometheus\" is neither an IP address nor a network; write an address, a network"
                                + " such as 10.0.0.0/8, or any",
                        "3:57: \"10.0.0.0/33\" is neither an IP address nor a network; write an address, a network"
                                + " such as 10.0.0.0/8, or any");
    }

    @Test
    void refusesToGiveUsersTheMembersOwnKey() {
        ClusterDocument document = parse("""
                name: prod
                members: [{name: etcd1, address: 10.0.0.1}]
                profile: {client: member, users: [ops]}
                """);

        assertThat(document.faults())
                .extracting(Object::toString)
                .containsExactly("3:27: users would receive the member's own key, with which they could impersonate the"
                        + " member; set profile.client to one of certificates.clients");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "\n",
                "# nothing\n",
                "just words\n",
                "[1, 2]\n",
                "name:\n",
                "\u0000\u0001",
                "a: b: c\n",
                "\t- x"
            })
    void saysWhatAFileOfNothingLacks(String text) {
        ClusterDocument document = parse(text);

        assertThat(document.faults()).isNotEmpty();
        assertThatThrownBy(document::spec).hasMessageContaining("cluster.yaml has");
    }

    @Test
    void readsOneDocumentAndSaysWhereAnotherBegins() {
        ClusterDocument document = parse("name: prod\n---\nname: other\n");

        assertThat(document.faults()).extracting(Finding::location).containsExactly(new Position(2, 1));
        assertThat(document.faults())
                .extracting(Finding::message)
                .containsExactly(
                        "not valid YAML: expected a single document in the stream, but found another document");
    }

    @Test
    void pointsAtTheTabAmongTheIndentation() {
        ClusterDocument document = parse("name: prod\nmembers:\n\t- name: a\n");

        assertThat(document.faults()).extracting(Finding::location).containsExactly(new Position(3, 1));
        assertThat(document.faults())
                .extracting(Finding::remedy)
                .containsExactly("indent with spaces, never with tabs");
    }

    @Test
    void damagedBytesInCommentsDoNotHideTheCluster() {
        byte[] bytes = ("# it\u00e2\u0080\u0099s damaged\n" + MINIMAL).getBytes(StandardCharsets.ISO_8859_1);

        ClusterDocument document = parse(FileText.of(bytes));

        assertThat(document.faults()).isEmpty();
        assertThat(document.locations().of("members[2].address")).isEqualTo(new Position(9, 5));
    }

    @Test
    void aModeThatIsNoneIsNotHeldAgainstTheRolesToo() {
        ClusterDocument document = parse(MINIMAL + "certificates:\n  mode: combine\n  combined: {key: ec-p384}\n");

        assertThat(document.faults()).extracting(Finding::location).containsExactly(new Position(10, 9));
    }

    @Test
    void mergedKeysCountAndRecursionEnds() {
        ClusterDocument document = parse("""
                name: prod
                members:
                  - &first
                    name: etcd1
                    address: 10.0.0.1
                    zone: a
                  - <<: *first
                    name: etcd2
                    address: 10.0.0.2
                service: &self
                  self: *self
                """);

        assertThat(document.faulty().members().get(1).zone()).contains("a");
        assertThat(document.faults()).extracting(Finding::message).containsExactly("unknown setting service.self");
    }

    @Test
    void formBringsItsUsualFile() {
        ClusterSpec spec =
                parse(MINIMAL + "configuration:\n  form: environment\n").spec();

        assertThat(spec.configuration().form()).isEqualTo(Form.ENVIRONMENT);
        assertThat(spec.configuration().file()).isEqualTo(Path.of("/etc/default/etcd"));
    }

    private static ClusterDocument parse(String text) {
        return ClusterDocument.parse(Path.of("cluster.yaml"), text);
    }
}
