package dev.quorate.feature.admin.cluster.lint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.Severity;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.file.Example;
import dev.quorate.testing.Golden;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ClusterLintTest {

    private static final String SOUND = """
        name: prod
        token: kX2vTq8LmZ4wRb7NcY1s
        members:
          - name: etcd1
            address: 10.0.0.1
          - name: etcd2
            address: 10.0.0.2
          - name: etcd3
            address: 10.0.0.3
        """;

    @Test
    void findsNoFaultWithAPlainClusterOfThree() throws InterruptedException {
        assertThat(lint(SOUND)).isEmpty();
    }

    @Test
    void expectsNoUnitWhereMembersAreProcessesOfThisMachine() throws InterruptedException {
        String local = SOUND.replace("10.0.0.", "127.0.0.") + "service: {manager: process}\n";

        assertThat(lint(local)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void saysWhatIsUnwiseInEachExample(Example example) throws InterruptedException {
        List<Finding> findings = lint(example.text());

        Golden.of(ClusterLintTest.class).check(example.word() + ".txt", text(findings));
        assertThat(findings).extracting(Finding::severity).doesNotContain(Severity.BLOCKER);
    }

    @Test
    void aFirewallThatSaysWhoCollectsMetricsMustNotSayEverybody() throws InterruptedException {
        String ports = "configuration: {ports: {metrics: 2381}}\n";

        assertThat(text(lint(SOUND + ports + "firewall: {kind: ufw, metrics: [10.0.0.9]}\n")))
                .contains("10:25 note metrics and health checks are served without TLS on port 2381 to everyone who"
                        + " can reach it; list the allowed hosts in firewall.metrics; by default no host is allowed");
        assertThat(text(lint(SOUND + ports + "firewall: {kind: ufw, metrics: [any]}\n")))
                .contains("11:23 warning the firewall allows any address to reach the metrics port, which does not"
                        + " require a certificate");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            maxCharsPerColumn = 400,
            value = {
                "certificates: {loopback-names: []} | 1:1 warning the peer port accepts client certificates",
                "token: etcd-cluster-1 | 10:1 warning the token etcd-cluster-1 is widely used",
                "token: TakenByAnother | 10:1 warning cluster old has the same token",
                "token: my_secret_word | 10:1 note the token looks like a secret",
                "certificates: {directory: /var/lib/etcd/cfssl} | 10:16 warning the certificates are inside the data"
                        + " directory",
                "configuration: {file: /var/lib/etcd/etcd.conf} | 10:17 warning the configuration file is"
                        + " inside the data directory",
                "configuration: {data-directory: /tmp/etcd} | 10:17 blocker /tmp/etcd is cleared at boot",
                "configuration: {listen: {clients: everywhere}} | 10:26 warning members listen for clients"
                        + " on port 2379 of every address",
                "configuration: {listen: {peers: everywhere}} | 10:26 warning members listen for peers on"
                        + " port 2380 of every address",
                "configuration: {ports: {metrics: 2381}} | 10:25 warning metrics and health checks are"
                        + " served without TLS on port 2381",
                "configuration: {options: {force-new-cluster: true}} | 10:27 blocker force-new-cluster"
                        + " turns each member",
                "configuration: {options: {client-cert-auth: false}} | 10:27 blocker anyone who can reach"
                        + " the client port",
                "configuration: {options: {peer-client-cert-auth: false}} | 10:27 blocker anyone who can"
                        + " reach the peer port",
                "configuration: {options: {strict-reconfig-check: false}} | 10:27 warning etcd would"
                        + " accept membership changes that cause a loss of quorum",
                "configuration: {options: {enable-pprof: true}} | 10:27 warning every client can read"
                        + " profiling data",
                "configuration: {options: {quota-backend-bytes: 9000000000}} | 10:27 warning a database"
                        + " larger than 8 GiB",
                "configuration: {options: {heartbeat-interval: 500}} | 10:17 blocker election-timeout 1000 is less"
                        + " than five",
                "configuration: {options: {election-timeout: 60000}} | 10:27 blocker election-timeout"
                        + " 60000 is greater than 50000",
                "configuration: {tls: {min: TLS1.1}} | 10:23 warning TLS1.1 is insecure",
                "configuration: {tls: {ciphers: [TLS_NO]}} | 10:23 blocker \"TLS_NO\" is not a secure cipher suite",
                "configuration: {tls: {ciphers: [TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256]}} | 10:23 note"
                        + " TLS_ECDHE_RSA_WITH",
                "configuration: {advertise: {peers: name, initial-cluster: address}} | 10:42 note"
                        + " initial-cluster contains addresses",
                "etcd: {version: 3.1.20, programs: [etcd]} | 10:8 warning etcd 3.1.20 does not support learners",
                "etcd: {version: 3.4.3, programs: [etcd, etcdutl]} | 10:24 blocker etcd 3.4.3 does not"
                        + " include etcdutl",
                "etcd: {version: 3.5.1} | 10:8 warning known issue in etcd 3.5.1 (never run): members can have"
                        + " inconsistent data after a crash",
                "etcd: {version: 3.5.30} | 10:8 note known issue in etcd 3.5.30 (low): maintenance ends around July 2027",
                "etcd: {source: release} | 10:1 note known issue in etcd 3.5.30 (medium)",
                "etcd: {version: 4.0.0} | 10:8 warning etcd 4.0.0",
                "etcd: {source: /nowhere/etcd.tar.gz} | 10:8 blocker /nowhere/etcd.tar.gz does not exist"
                        + " on this machine",
                "service: {user: root} | 10:11 warning etcd runs as root",
                "service: {shell: /bin/nologin} | 10:11 warning /bin/nologin does not exist on most systems",
                "service: {restart: no} | 10:11 warning systemd will not restart a member that crashes",
                "service: {after: [network.target]} | 10:11 note network.target is reached before",
                "service: {open-files: 1024} | 10:11 warning a limit of 1024 open files is too low",
                "service: {name: etcd3, file: /etc/systemd/system/etcd.service} | 10:24 blocker the file"
                        + " name etcd",
                "service: {file: /lib/systemd/system/etcd.service} | 10:11 note the unit is in the"
                        + " directory for packaged units",
                "certificates: {mode: one-for-all} | 10:16 warning all members share one key",
                "certificates: {mode: cluster-server} | 10:16 warning all members share the server key",
                "certificates: {mode: shared-names} | 10:16 note every certificate lists all members, so"
                        + " adding a member requires new certificates for all members; only clients older than etcd"
                        + " 3.4 need this",
                "certificates: {loopback-names: [localhost]} | 10:16 warning members listen on 127.0.0.1, but their"
                        + " certificates",
                "certificates: {clients: []} | 10:16 warning no client certificate is configured, so the"
                        + " console and all clients must use a member's key",
                "certificates: {clients: [], server: {extended-key-usages: [serverAuth]}, peer:"
                        + " {extended-key-usages: [serverAuth]}} | 10:16 blocker no certificate allows a client to connect",
                "certificates: {server: {validity: 5y}} | 10:25 warning server certificates are valid for 1825 days",
                "certificates: {authority: {validity: 30d}} | 10:1 warning certificates would be valid for"
                        + " longer than their CA (30 days",
                "certificates: {server: {extended-key-usages: [serverAuth]}} | 10:25 warning server"
                        + " certificates do not have the usage clientAuth",
                "certificates: {server: {extended-key-usages: [clientAuth]}} | 10:25 blocker server"
                        + " certificates do not have the usage serverAuth",
                "certificates: {peer: {extended-key-usages: [serverAuth]}} | 10:23 blocker peer"
                        + " certificates need both serverAuth",
                "certificates: {client: {extended-key-usages: [serverAuth, clientAuth]}} | 10:25 warning"
                        + " client certificates have the usage serverAuth",
                "certificates: {server: {subject: /CN=etcd1}} | 10:25 warning the certificates etcd1-server,"
                        + " etcd2-server, etcd3-server all have the subject CN=etcd1",
                "certificates: {clients: [a, b], client: {subject: /CN=app}} | 10:42 warning the certificates a, b all"
                        + " have the subject CN=app",
                "certificates: {peer: {subject: '/CN=<{member}'}} | 10:23 warning the subject contains"
                        + " CN=<etcd1, which looks like a placeholder",
                "certificates: {authority: {subject: '/CN=${name}'}} | 10:28 warning the subject contains"
                        + " CN=${name}, which looks like",
                "certificates: {server: {subject: '/ST=San Francisco/L=CA/CN={member}'}} | 10:25 note the"
                        + " subject contains L=CA and ST=San",
                "etcd: {directory: /usr/local/sbin} | 10:8 note /usr/local/sbin is only on the PATH of root",
                "certificates: {server: {crl-urls: [http://localhost/crl]}} | 10:16 warning revocation URLs point to"
                        + " localhost",
                "certificates: {server: {file: server.crt}} | 10:25 blocker the certificates etcd1-server"
                        + " and etcd2-server would both be",
                "certificates: {peer: {node-file: server.crt}} | 10:1 blocker etcd1-server.crt and"
                        + " etcd1-peer.crt would both be installed as /etc/etcd/pki/server",
                "certificates: {authority: {import: /nowhere/ca.pem}} | 10:28 blocker /nowhere/ca.pem does"
                        + " not exist on this machine",
                "ssh: {accept-new: true} | 10:7 warning host keys are accepted without verification on first use",
                "ssh: {identity: /nowhere/id} | 10:7 blocker /nowhere/id does not exist on this machine",
                "firewall: {kind: ufw, clients: [any]} | 10:23 warning the firewall allows any address to"
                        + " reach the client port",
                "profile: {client: client} | 10:1 note only root and etcd can read the key of client",
                "profile: {client: member} | 10:11 warning the profile uses the member's key",
            })
    void advisesOn(String setting, String expected) throws InterruptedException {
        List<Finding> findings =
                lint((setting.startsWith("token") ? SOUND.replace("token: k", "# k") : SOUND) + setting);

        assertThat(text(findings).lines()).anySatisfy(line -> assertThat(line).startsWith(expected));
    }

    @Test
    void saysTheWorstOfAVersionFirst() throws InterruptedException {
        assertThat(text(lint(SOUND + "etcd: {version: 3.6.16}"))).isEqualTo("""
            10:8 warning known issue in etcd 3.6.16 (critical): the members' data can diverge if one transaction both writes and reads at a compacted revision (etcd#18667, PR 21432); fixed in 3.7.0
            10:8 warning known issue in etcd 3.6.16 (high): force-new-cluster can make a member permanently unusable (PR 22686); fixed in 3.6.17
            10:8 warning known issue in etcd 3.6.16 (high): a host crash soon after defrag can leave the old database in place, without the later writes (etcd's backend.go); fixed in 3.5.37, 3.6.18, 3.7.5
            10:8 note known issue in etcd 3.6.16 (medium): a request with an explicitly empty range end can read or delete all following keys (etcd's mkGteRange); fixed in 3.5.37, 3.6.18, 3.7.5
            """);
        assertThat(lint(SOUND + "etcd: {version: 3.7.5}")).isEmpty();
    }

    @Test
    void saysWhatTheVersionCallsAnOption() throws InterruptedException {
        assertThat(text(lint(SOUND + "configuration: {options: {experimental-corrupt-check-time: 1h}}")))
                .startsWith("10:60 note experimental-corrupt-check-time is named corrupt-check-time in etcd 3.7.5");
    }

    @Test
    void warnsOfZonesAndEvenCounts() throws InterruptedException {
        String six = SOUND.replace("10.0.0.1\n", "10.0.0.1\n    zone: a\n")
                        .replace("10.0.0.2\n", "10.0.0.2\n    zone: a\n")
                        .replace("10.0.0.3\n", "10.0.0.3\n    zone: a\n")
                + "  - {name: e4, address: 10.0.1.1, zone: b}\n"
                + "  - {name: e5, address: 10.0.1.2, zone: b}\n"
                + "  - {name: e6, address: 10.0.1.3, zone: b}\n";

        assertThat(text(lint(six))).isEqualTo("""
            3:1 warning 6 members can tolerate the loss of 2, the same as 5, but each write needs 4 votes instead of 3; use 5 or 7 members; to compare cluster sizes, run 'quorum table'
            6:5 warning if zone a fails, the cluster loses its quorum: 3 of 6 members remain, but 4 are required; spread the members over three zones; with two zones, a failure of the larger zone causes a loss of quorum
            13:35 warning if zone b fails, the cluster loses its quorum: 3 of 6 members remain, but 4 are required; spread the members over three zones; with two zones, a failure of the larger zone causes a loss of quorum
            """);
    }

    @Test
    void tellsPeersWithOneUrlAndOneHost() throws InterruptedException {
        String text = """
            name: prod
            members:
              - {name: a, address: 10.0.0.1, names: [same], host: h}
              - {name: b, address: 10.0.0.2, names: [same], host: h}
              - {name: c, address: 10.0.0.3, names: [other]}
            configuration: {advertise: {peers: name}}
            """;

        assertThat(lint(text))
                .filteredOn(finding -> finding.severity() == Severity.BLOCKER)
                .extracting(Finding::message)
                .containsExactly(
                        "b and a have the same peer URL https://same:2380, so etcd will reject the initial-cluster"
                                + " setting",
                        "b and a are on the same host, h");
    }

    @Test
    void warnsOfNamesThatLeadNowhereOrElsewhere() throws InterruptedException {
        String text = SOUND.replace("10.0.0.1\n", "10.0.0.1\n    names: [one.lan]\n")
                        .replace("10.0.0.2\n", "10.0.0.2\n    names: [two.lan]\n")
                        .replace("10.0.0.3\n", "10.0.0.3\n    names: [three.lan]\n")
                + "configuration: {advertise: {clients: name}}\n";
        NameResolver resolver =
                names -> names.stream().collect(Collectors.toMap(Function.identity(), name -> switch (name) {
                    case "one.lan" -> List.of("10.0.0.1");
                    case "two.lan" -> List.of("10.9.9.9");
                    default -> List.of();
                }));

        List<Finding> findings = new ClusterLint(resolver, Map.of()).check(parse(text));

        assertThat(findings)
                .extracting(Finding::message)
                .containsExactly(
                        "on this machine, the name two.lan resolves to 10.9.9.9 instead of 10.0.0.2",
                        "the name three.lan does not resolve on this machine");
        assertThat(new ClusterLint(
                                names -> names.stream()
                                        .collect(Collectors.toMap(Function.identity(), name -> List.of())),
                                Map.of())
                        .check(parse(text)))
                .extracting(Finding::message)
                .containsExactly("the names one.lan, two.lan, three.lan do not resolve on this machine");
    }

    @Test
    void comparesAddressesOfVersion6InOneForm() throws InterruptedException {
        assertThat(new SystemResolver(Duration.ofSeconds(10)).resolve(Set.of("fd00:0:0:0:0:0:0:1")))
                .isEqualTo(Map.of("fd00:0:0:0:0:0:0:1", List.of("fd00::1")));
    }

    @Test
    void acceptsAMemberThatIsAdvertisedByANameWithAnUnderscore() throws InterruptedException {
        String text = SOUND.replace("name: etcd1", "name: etcd_1") + "configuration: {advertise: {clients: name}}\n";

        assertThat(lint(text)).isEmpty();
    }

    @Test
    void saysNothingButFaultsOfAFileThatHasThem() throws InterruptedException {
        List<Finding> findings = lint(SOUND + "etcd: {version: 3.1.20}\nservice: {usr: root}\n");

        assertThat(findings).extracting(Finding::message).containsExactly("unknown setting service.usr");
    }

    private static List<Finding> lint(String text) throws InterruptedException {
        return new ClusterLint(NameResolver.OFF, Map.of("old", "TakenByAnother")).check(parse(text));
    }

    /** What names no version gets one that has no known faults. */
    private static ClusterDocument parse(String text) {
        boolean versioned = text.contains("\netcd:");
        return ClusterDocument.parse(Path.of("cluster.yaml"), versioned ? text : text + "\netcd: {version: 3.7.5}\n");
    }

    private static String text(List<Finding> findings) {
        return findings.stream()
                .map(finding -> "%s %s %s; %s\n"
                        .formatted(
                                finding.location(),
                                finding.severity().name().toLowerCase(Locale.ROOT),
                                finding.message(),
                                finding.remedy()))
                .collect(Collectors.joining());
    }
}
