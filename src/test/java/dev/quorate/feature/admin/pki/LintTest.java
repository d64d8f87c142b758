package dev.quorate.feature.admin.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.model.pki.Installation;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.file.Example;
import dev.quorate.testing.FakeInvocation;
import dev.quorate.testing.OpenSsl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Names against the hosts that configurations and the cluster file tell of. */
class LintTest {

    @TempDir
    Path home;

    private PkiConsole console;

    @BeforeEach
    void openConsole() {
        console = new PkiConsole(home, Clock.systemUTC());
    }

    private String configuration(String name, String text) throws IOException {
        return Files.writeString(home.resolve(name), text).toString();
    }

    private void clusterFile(String text) throws IOException {
        Path directory = Files.createDirectories(console.pki().getParent());
        Files.writeString(directory.resolve("cluster.yaml"), text);
    }

    /** What is printed, whether all is well or not. */
    private String lint(String... flags) {
        FakeInvocation invocation = lintLine(flags);
        try {
            console.run(invocation);
        } catch (dev.quorate.base.failure.OperatorException e) {
            assertThat(e).hasMessageEndingWith("must be fixed");
        }
        return invocation.written();
    }

    private FakeInvocation lintLine(String... flags) {
        String[] words = new String[flags.length + 2];
        words[0] = "pki";
        words[1] = "lint";
        System.arraycopy(flags, 0, words, 2, flags.length);
        return console.line(words);
    }

    @Test
    void everyUrlOfAConfigurationIsAHostOfTheMatrix() throws IOException {
        console.run("pki", "init");
        console.run("pki", "issue", "--mode", "per-member", "--member", "etcd1=10.0.0.1");
        String file = configuration("etcd.yaml", """
            name: etcd1
            listen-peer-urls: https://10.0.0.1:2380
            listen-client-urls: https://10.0.0.1:2379,https://127.0.0.1:2379
            listen-metrics-urls: http://10.0.0.1:2381
            initial-advertise-peer-urls: https://etcd1.example.com:2380
            advertise-client-urls: https://10.0.0.1:2379
            initial-cluster: etcd1=https://etcd1:2380,etcd2=https://etcd2:2380
            initial-cluster-token: kX2vTq8LmZ4wRb7NcY1s
            data-dir: /var/lib/etcd
            client-transport-security: {cert-file: /pki/s.crt, key-file: /pki/s.key, trusted-ca-file: /pki/ca.crt}
            peer-transport-security: {cert-file: /pki/p.crt, key-file: /pki/p.key, trusted-ca-file: /pki/ca.crt}
            """);

        assertThat(lint("--config", file)).isEqualTo("""
            etcd1, 10.0.0.1, listen-peer-urls listen-client-urls advertise-client-urls, etcd1-server, yes, etcd1-peer, yes
            etcd1, etcd1.example.com, initial-advertise-peer-urls, etcd1-server, -, etcd1-peer, NO
            etcd1, etcd1, initial-cluster, etcd1-server, yes, etcd1-peer, yes
            etcd1, 127.0.0.1, listen-client-urls loopback, etcd1-server, yes, etcd1-peer, yes
            etcd1, localhost, loopback, etcd1-server, yes, etcd1-peer, yes
            blocker: etcd1-peer does not include the name etcd1.example.com of etcd1, so clients that connect to this name will reject the certificate; issue the certificate again and include etcd1.example.com in its names
            note: etcd1 serves metrics and health checks without TLS on http://10.0.0.1:2381 to anyone who can reach it; restrict access with a firewall
            note: etcd1 is listed as https://etcd1:2380 in its initial-cluster, but its initial-advertise-peer-urls is https://etcd1.example.com:2380; etcd starts only if both resolve to the same address; use the same URL in both options
            note: the CA key has no passphrase, so anyone who can read this machine's files, or a copy of them, can sign certificates; protect all copies of the key, or create a CA with a passphrase: pki init --encrypt
            """);
    }

    @Test
    void namesWhatAConfigurationTellsAgainstItself() throws IOException {
        console.run("pki", "init");
        console.run("pki", "issue", "--mode", "cluster-server", "--member", "member-1=10.0.1.10");
        String unit = configuration("etcd.service", """
            [Service]
            ExecStart=/usr/bin/etcd --name member-1 --data-dir /var/lib/etcd \\
             --listen-peer-urls https://10.0.1.10:2380 --listen-client-urls https://10.0.1.10:2379,http://127.0.0.1:2379 \\
             --initial-cluster member-1=https://10.0.1.10:2380,member-2=https://10.0.1.10:2380 \\
             --cert-file=/var/lib/etcd/cfssl/server.pem --key-file=/var/lib/etcd/cfssl/server-key.pem \\
             --peer-client-cert-auth
            """);

        assertThat(lint("--config", unit).lines().filter(line -> line.contains(": ")))
                .containsExactlyInAnyOrder(
                        "warning: member-1 listens without TLS on http://127.0.0.1:2379; use https:// in"
                                + " listen-client-urls of member-1",
                        "warning: member-1 accepts any client, with or without a certificate; set client-cert-auth"
                                + " and trusted-ca-file on member-1",
                        "warning: member-1 has no initial-cluster-token, so it uses etcd's default token, which"
                                + " many other clusters also use; before you create the cluster, set initial-cluster-token"
                                + " on member-1 to a value that is unique to this cluster",
                        "note: the CA key has no passphrase, so anyone who can read this machine's files, or a"
                                + " copy of them, can sign certificates; protect all copies of the key, or create a CA with"
                                + " a passphrase: pki init --encrypt",
                        "warning: cert-file of member-1 is inside its data directory /var/lib/etcd; store"
                                + " certificates in a separate directory, such as /etc/etcd/pki",
                        "blocker: member-1 listens on https://10.0.1.10:2380 but has no peer-cert-file, so etcd"
                                + " will not start; set peer-cert-file on member-1",
                        "blocker: member-1 listens on https://10.0.1.10:2380 but has no peer-key-file, so etcd"
                                + " will not start; set peer-key-file on member-1",
                        "blocker: two members in initial-cluster of member-1 have the same URL"
                                + " https://10.0.1.10:2380; give each member a unique address");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "just prose\nof two lines\n",
                "10.1.1.10 etcd1.example etcd1\n",
                "Host etcd1\n  HostName 10.1.1.10\n",
                "{\"a\": 1}",
                "#!/bin/sh\nETCD_NAME=a\n",
                "[Service]\nExecStart=/bin/true\n",
                "apiVersion: v1\nkind: ConfigMap\n",
                "services:\n  web: {image: nginx}\n",
                "#cloud-config\nwrite_files:\n- path: /etc/etcd\n  content: |\n    ETCD_NAME=a\n    ETCD_DATA_DIR=/d\n"
            })
    void refusesFilesThatConfigureNoMember(String text) throws IOException {
        console.run("pki", "init");
        String file = configuration("some", text);

        assertThatThrownBy(() -> console.run("pki", "lint", "--offline", "--config", file))
                .isInstanceOf(OperatorException.class)
                .hasMessageMatching(
                        ".*(is not the configuration of an etcd member|is a unit that does not start etcd)");
    }

    @Test
    void readsTheOptionsOfAStaticPod() throws IOException {
        console.run("pki", "init");
        String file = configuration("pod", """
            apiVersion: v1
            kind: Pod
            spec:
              containers:
              - name: etcd
                command: [etcd, --name=e1, "--listen-client-urls=https://172.31.6.35:2379"]
            """);

        assertThat(lint("--config", file))
                .contains("blocker: e1 listens on https://172.31.6.35:2379 but has no cert-file", "e1, 172.31.6.35,");
    }

    @Test
    void namesTheUsualTokenAndDataWithoutAPlaceAndUrlsOfSeveralAddresses() throws IOException {
        console.run("pki", "init");
        String file = configuration("etcd", """
            ETCD_NAME=node-1
            ETCD_INITIAL_CLUSTER=node-1=https://10.1.1.1:2380
            ETCD_INITIAL_CLUSTER_TOKEN=etcd-cluster-1
            ETCD_LISTEN_CLIENT_URLS="https://10.1.1.1 172.17.0.1:2379"
            """);

        assertThat(lint("--config", file))
                .contains(
                        "warning: node-1 has the token etcd-cluster-1, which many other clusters also use;",
                        "note: node-1 has no data-dir; unless its unit sets one",
                        "blocker: listen-client-urls of node-1 contains the invalid URL https://10.1.1.1"
                                + " 172.17.0.1:2379, so etcd will not start: the host name contains invalid characters;");
    }

    @Test
    void aCertificateOfAnotherMemberIsNamed() throws IOException {
        console.run("pki", "init");
        console.run("pki", "issue", "--mode", "combined", "--member", "etcd1=10.0.0.1", "--member", "etcd2=10.0.0.2");
        String file = configuration("etcd.env", """
            ETCD_NAME=etcd1
            ETCD_LISTEN_CLIENT_URLS=https://10.0.0.1:2379
            ETCD_CERT_FILE=/etc/etcd/pki/etcd2.crt
            ETCD_KEY_FILE=/etc/etcd/pki/etcd2.key
            ETCD_TRUSTED_CA_FILE=/etc/etcd/pki/ca.crt
            """);

        assertThat(lint("--config", file))
                .contains("blocker: etcd1 presents etcd2 to clients, but that certificate belongs to etcd2;")
                .contains("blocker: etcd2 does not include the name 10.0.0.1 of etcd1");
    }

    /** What the file asks for is issued, and lint then finds every host of the file's own configuration covered. */
    @ParameterizedTest
    @EnumSource(Example.class)
    void whatTheClusterFileAsksForIsWellByLint(Example example) throws IOException {
        clusterFile(example.text());
        console.run("pki", "init", "--key-type", "ec-p256");
        console.run("pki", "issue", "--key-type", "ec-p256", "--key-encoding", "pkcs8");

        FakeInvocation invocation = lintLine("--offline");
        console.run(invocation);

        assertThat(invocation.written()).doesNotContain("blocker", "NO,");
        assertThat(invocation.written().lines().filter(each -> each.contains(", yes")))
                .isNotEmpty();
    }

    @Test
    void theClusterFileSaysWhatNoFlagSays() throws IOException {
        clusterFile(Example.EXAMPLE_004.text());

        console.run("pki", "init");
        console.run("pki", "issue");

        assertThat(OpenSsl.text(console.file("ca.crt")))
                .contains("OU = Org Unit 2, CN = My own CA", "Public-Key: (2048 bit)");
        assertThat(OpenSsl.text(console.file("server.pem")))
                .contains("CN = etcd-cluster", "DNS:domain-name", "IP Address:54.93.140.30", "IP Address:10.0.1.12");
        assertThat(OpenSsl.text(console.file("member-1.pem"))).contains("DNS:member-1.local");
        assertThat(console.file("client-key.pem")).content().startsWith("-----BEGIN EC PRIVATE KEY-----");
    }

    @Test
    void oneCertificateOfTheClusterFileIsIssuedByItsName() throws IOException {
        clusterFile(Example.EXAMPLE_003.text());
        console.run("pki", "init");

        console.run("pki", "issue", "k8s0etcd2", "--days", "90");

        PkiStore store = PkiStore.at(console.pki(), Clock.systemUTC());
        assertThat(store.certificates()).singleElement().satisfies(issued -> {
            assertThat(issued.certificate().validity().daysLeft(Instant.now())).isEqualTo(89);
            assertThat(OpenSsl.text(issued.certificateFile())).contains("IP Address:10.103.0.102");
        });
    }

    /** As the sandbox's are: issued by name, with the member as subject. */
    @Test
    void aCertificateIsAMembersByItsSubject() {
        console.run("pki", "init");
        for (String member : List.of("a", "b")) {
            String name = member + "-server";
            String subject = "CN=" + member;
            console.run("pki", "issue", name, "--profile", "combined", "--san", member, "--subject", subject);
        }

        assertThat(lint("--member", "b=b"))
                .contains("b, b, name, b-server, yes, b-server, yes")
                .doesNotContain("a-server lacks");
    }

    @Test
    void tellsWhereTheCertificateOfBeforeStillIs() {
        console.run("pki", "init");
        console.run("pki", "issue", "root", "--profile", "client");
        PkiStore store = PkiStore.at(console.pki(), Clock.systemUTC());
        String serial = store.require("root").certificate().serialText();
        store.record(List.of(new Installation(store.require("root"), "node-1:/etc/etcd/root.crt")));
        console.run("pki", "renew", "root");

        assertThat(lint("--offline"))
                .contains("warning: node-1:/etc/etcd/root.crt still has the previous certificate root, with serial "
                        + serial);
    }

    @Test
    void saysNothingAgainstAKeyOfTheAuthorityThatHasAPassphrase() throws IOException {
        String passphrase = configuration("passphrase", "long enough to be one\n");
        console.run("pki", "init", "--encrypt", "--passphrase-file", passphrase);

        assertThat(lint("--offline")).doesNotContain("passphrase");
    }

    @Test
    void tellsOfAClockThatWentBack() {
        console.run("pki", "init");
        PkiConsole before =
                new PkiConsole(home, Clock.fixed(Instant.now().minus(Duration.ofMinutes(10)), ZoneOffset.UTC));
        FakeInvocation invocation = before.line("pki", "lint", "--offline");

        assertThatThrownBy(() -> before.run(invocation)).hasMessageEndingWith("must be fixed");

        assertThat(invocation.written())
                .contains("warning: the clock of this machine shows ")
                .contains("blocker: ca is not valid until ");
    }

    @Test
    void tellsThatNothingWasComparedWhereNoMemberIsKnown() {
        console.run("pki", "init");

        assertThat(lint()).contains("note: no members are known, so the names in the certificates were not checked");
    }

    @ParameterizedTest
    @CsvSource({
        "DNS:127.0.0.1, 127.0.0.1",
        "DNS:10.0.0.1, 10.0.0.1",
        "URI:https://etcd1, etcd1",
        "email:root@etcd1, etcd1",
        "DNS:*.example.com, example.com",
        "DNS:*.example.com, a.b.example.com",
        "DNS:etcd*.example.com, etcd1.example.com",
        "IP:10.0.0.1, etcd1",
    })
    void aNameOfAnotherTypeOrShapeIsNotTheName(String name, String host) {
        assertThat(lint(withNames(name), "--member", "etcd1=" + host))
                .contains("NO")
                .contains(host);
    }

    @ParameterizedTest
    @CsvSource({
        "IP:127.0.0.1, 127.0.0.1",
        "IP:2001:db8::1, 2001:0DB8:0:0:0:0:0:1",
        "DNS:ETCD1.example.com, etcd1.EXAMPLE.com",
        "DNS:*.example.com, etcd1.example.com",
    })
    void aNameIsTheSameHoweverItIsSpelled(String name, String host) {
        assertThat(lint(withNames(name + ",DNS:etcd1,IP:127.0.0.1,DNS:localhost"), "--member", "etcd1=" + host))
                .doesNotContain("NO");
    }

    @Test
    void anAddressAsADnsNameIsCalledWhatItIs() {
        assertThat(lint(withNames("DNS:127.0.0.1,DNS:etcd1"), "--member", "etcd1=127.0.0.1"))
                .contains("server lists the IP address 127.0.0.1 as a DNS name, so clients will not match it")
                .contains("reissue the certificate with IP:127.0.0.1 instead of DNS:127.0.0.1");
    }

    /** A PKI that took in a server certificate which openssl made with {@code names}. */
    private String withNames(String names) {
        String at = home.toString();
        OpenSsl.output(
                "req",
                "-x509",
                "-newkey",
                "ec",
                "-pkeyopt",
                "ec_paramgen_curve:P-256",
                "-nodes",
                "-keyout",
                at + "/ca.key",
                "-out",
                at + "/ca.crt",
                "-subj",
                "/CN=ca",
                "-addext",
                "keyUsage=critical,keyCertSign");
        OpenSsl.output(
                "req",
                "-x509",
                "-CA",
                at + "/ca.crt",
                "-CAkey",
                at + "/ca.key",
                "-newkey",
                "ec",
                "-pkeyopt",
                "ec_paramgen_curve:P-256",
                "-nodes",
                "-keyout",
                at + "/server.key",
                "-out",
                at + "/server.crt",
                "-subj",
                "/CN=server",
                "-addext",
                "basicConstraints=critical,CA:FALSE",
                "-addext",
                "extendedKeyUsage=serverAuth,clientAuth",
                "-addext",
                "subjectAltName=" + names);
        console.run("pki", "import", at + "/ca.crt", at + "/ca.key");
        console.run("pki", "import", at + "/server.crt", at + "/server.key", "--profile", "combined");
        return "--offline";
    }
}
