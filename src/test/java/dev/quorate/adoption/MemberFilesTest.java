package dev.quorate.adoption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.model.pki.IssueMode;
import dev.quorate.model.spec.CertificatesSpec;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.ConfigurationSpec.By;
import dev.quorate.model.spec.ConfigurationSpec.Form;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.ServiceSpec;
import dev.quorate.model.spec.SshSpec;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.file.SpecWriter;
import dev.quorate.testing.OpenSsl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the tutorials have written when they come to copying files, as directories. */
class MemberFilesTest {

    @TempDir
    private Path directory;

    @Test
    void readsOneFileOfVariablesForEachMember() throws Exception {
        for (int number = 1; number <= 3; number++) {
            write("node-" + number + ".env", """
                # itâ€™s the environment
                ETCD_NAME="node-%1$d"
                ETCD_INITIAL_CLUSTER="node-1=https://10.1.1.1:2380,node-2=https://10.1.1.2:2380,node-3=https://10.1.1.3:2380"
                ETCD_INITIAL_ADVERTISE_PEER_URLS="https://10.1.1.%1$d:2380"
                ETCD_LISTEN_PEER_URLS="https://10.1.1.%1$d:2380"
                ETCD_LISTEN_CLIENT_URLS="https://10.1.1.%1$d:2379,https://127.0.0.1:2379"
                ETCD_ADVERTISE_CLIENT_URLS="https://10.1.1.%1$d:2379"
                ETCD_CLIENT_CERT_AUTH="true"
                ETCD_TRUSTED_CA_FILE="/etc/etcd/ca.crt"
                ETCD_CERT_FILE="/etc/etcd/server.crt"
                ETCD_KEY_FILE="/etc/etcd/server.key"
                ETCD_PEER_CLIENT_CERT_AUTH="true"
                ETCD_PEER_TRUSTED_CA_FILE="/etc/etcd/ca.crt"
                ETCD_PEER_CERT_FILE="/etc/etcd/peer.crt"
                ETCD_PEER_KEY_FILE="/etc/etcd/peer.key"
                """.formatted(number));
        }

        Adoption adoption = adopt();

        assertThat(adoption.spec().members())
                .containsExactly(
                        NodeSpec.of("node-1", "10.1.1.1"),
                        NodeSpec.of("node-2", "10.1.1.2"),
                        NodeSpec.of("node-3", "10.1.1.3"));
        assertThat(adoption.spec().configuration().form()).isEqualTo(Form.ENVIRONMENT);
        assertThat(adoption.spec().certificates().mode()).isEqualTo(IssueMode.PER_MEMBER);
        assertThat(adoption.spec().certificates().directory()).hasToString("/etc/etcd");
        assertThat(adoption.spec().service()).isEqualTo(ServiceSpec.DEFAULT);
        assertThat(adoption.remarks())
                .containsExactly(
                        "each member has no initial-cluster-token, so it uses etcd's default token, which many"
                                + " other clusters also use",
                        "each member has no data-dir; unless its unit sets one, etcd stores the data in its"
                                + " working directory",
                        "no certificates were found next to the files, so the default certificate settings are used");
    }

    @Test
    void readsOneUnitForAllWithVariablesInADirectoryForEach() throws Exception {
        write("etcd3.service", """
            [Service]
            User=etcd
            EnvironmentFile=/etc/etcd.conf
            ExecStart=/usr/local/bin/etcd --name ${NODE_NAME} --data-dir /var/lib/etcd \\
              --listen-client-urls https://0.0.0.0:${CLIENT_PORT} --listen-peer-urls https://0.0.0.0:2380 \\
              --initial-advertise-peer-urls https://${NODE_ADDRESS}:2380 --initial-cluster ${CLUSTER_NODES} \\
              --advertise-client-urls https://${NODE_ADDRESS}:${CLIENT_PORT} --initial-cluster-token ${CLUSTER_TOKEN} \\
              --cert-file /etc/etcd/pki/c.pem --key-file /etc/etcd/pki/c.key --trusted-ca-file /etc/etcd/pki/ca.pem \\
              --peer-cert-file /etc/etcd/pki/p.pem --peer-key-file /etc/etcd/pki/p.key --peer-trusted-ca-file /etc/etcd/pki/ca.pem
            """);
        for (String name : List.of("a", "b")) {
            write(name + "/etcd.conf", """
                NODE_ADDRESS=%s.lan
                NODE_NAME=%s
                CLUSTER_NODES=a=https://a.lan:2380,b=https://b.lan:2380
                CLUSTER_TOKEN=abc
                CLIENT_PORT=2399
                """.formatted(name, name));
        }

        ClusterSpec spec = adopt().spec();

        assertThat(spec.members()).extracting(NodeSpec::address).containsExactly("a.lan", "b.lan");
        assertThat(spec.token()).isEqualTo("abc");
        assertThat(spec.configuration().form()).isEqualTo(Form.VARIABLES);
        assertThat(spec.configuration().file()).hasToString("/etc/etcd.conf");
        assertThat(spec.configuration().ports().client()).isEqualTo(2399);
        assertThat(spec.service().name()).isEqualTo("etcd3");
    }

    @Test
    void knowsMembersOfWhomOnlyAnotherTells() throws Exception {
        write("etcd.conf.yml", """
            name: etcd1
            data-dir: /var/lib/etcd
            listen-peer-urls: https://172.28.128.253:2380
            listen-client-urls: https://0.0.0.0:2379
            initial-advertise-peer-urls: https://etcd1.vagrant:2380
            advertise-client-urls: https://etcd1.vagrant:2379
            initial-cluster: etcd1=https://etcd1.vagrant:2380,etcd2=https://etcd2.vagrant:2380
            initial-cluster-token: etcd-cluster-0
            client-transport-security: {cert-file: /etc/etcd/etcd1.pem, key-file: /etc/etcd/etcd1.key, trusted-ca-file: /etc/etcd/ca.pem}
            peer-transport-security: {cert-file: /etc/etcd/etcd1.pem, key-file: /etc/etcd/etcd1.key, trusted-ca-file: /etc/etcd/ca.pem}
            """);
        certificate("etcd1.pem", "/O=San Diego/CN=etcd1", "subjectAltName=DNS:etcd1.vagrant");

        Adoption adoption = new MemberFiles(directory.resolve("etcd.conf.yml"))
                .adopt("prod", Optional.of(new EtcdVersion(3, 4, 23)), SshSpec.UNSET);

        assertThat(adoption.spec().members()).extracting(NodeSpec::name).containsExactly("etcd1", "etcd2");
        assertThat(adoption.spec().configuration().advertising().clients()).isEqualTo(By.NAME);
        assertThat(adoption.spec().etcd().version()).isEqualTo(new EtcdVersion(3, 4, 23));
        CertificatesSpec certificates = adoption.spec().certificates();
        assertThat(certificates.role(CertificateProfile.COMBINED).template().keyType())
                .hasToString("rsa-2048");
        assertThat(adoption.remarks())
                .contains("etcd2: no file configures this member, so its settings were taken from the files of the"
                        + " other members")
                .noneMatch(remark -> remark.contains("no certificate"));
    }

    @Test
    void findsCertificatesInADirectoryOfAllMembersAndInOneOfEachBelowIt() throws Exception {
        for (int number = 1; number <= 2; number++) {
            write("etcd" + number + "/etcd.conf.yml", """
                name: etcd%1$d
                listen-peer-urls: https://10.1.1.%1$d:2380
                listen-client-urls: https://10.1.1.%1$d:2379
                initial-advertise-peer-urls: https://10.1.1.%1$d:2380
                advertise-client-urls: https://10.1.1.%1$d:2379
                initial-cluster: etcd1=https://10.1.1.1:2380,etcd2=https://10.1.1.2:2380
                client-transport-security: {cert-file: /etc/etcd/pki/server.crt, key-file: /etc/etcd/pki/server.key, \
                trusted-ca-file: /etc/etcd/pki/ca.crt}
                peer-transport-security: {cert-file: /etc/etcd/pki/peer.crt, key-file: /etc/etcd/pki/peer.key, \
                trusted-ca-file: /etc/etcd/pki/ca.crt}
                """.formatted(number));
            String names = "subjectAltName=IP:10.1.1.%1$d,DNS:db%1$d.example.com".formatted(number);
            certificate("pki/etcd" + number + "/server.crt", "/O=San Diego/CN=server", names);
            certificate("pki/etcd" + number + "/peer.crt", "/O=San Diego/CN=peer", names);
        }
        certificate("pki/ca.crt", "/O=San Diego/CN=the authority", "subjectAltName=DNS:ca");

        Adoption adoption = adopt();

        assertThat(adoption.remarks()).noneMatch(remark -> remark.contains("no certificate"));
        CertificatesSpec certificates = adoption.spec().certificates();
        assertThat(certificates.mode()).isEqualTo(IssueMode.PER_MEMBER);
        assertThat(certificates.authority().request().subject()).hasToString("O=San Diego, CN=the authority");
        assertThat(adoption.spec().members())
                .extracting(NodeSpec::names)
                .containsExactly(List.of("db1.example.com"), List.of("db2.example.com"));
    }

    @Test
    void namesTheDefectsOfUnitsWithFlags() throws Exception {
        for (int number = 1; number <= 2; number++) {
            write("member-" + number + ".service", """
                [Service]
                User=root
                ExecStart=/usr/bin/etcd --name member-%1$d --data-dir /var/lib/etcd \\
                 --listen-peer-urls https://10.0.1.1%1$d:2380 --initial-advertise-peer-urls https://10.0.1.1%1$d:2380 \\
                 --listen-client-urls https://10.0.1.1%1$d:2379 --advertise-client-urls https://10.0.1.1%1$d:2379 \\
                 --initial-cluster member-1=https://10.0.1.11:2380,member-2=https://10.0.1.11:2380 --initial-cluster-token t \\
                 --cert-file=/var/lib/etcd/cfssl/s.pem --key-file=/var/lib/etcd/cfssl/s.key --trusted-ca-file=/etc/ca.pem \\
                 --peer-cert-file=/etc/p.pem --peer-key-file=/etc/p.key --peer-trusted-ca-file=/etc/ca.pem
                """.formatted(number));
        }

        Adoption adoption = adopt();

        assertThat(adoption.spec().service().name()).isEqualTo("etcd");
        assertThat(adoption.spec().members()).extracting(NodeSpec::address).containsExactly("10.0.1.11", "10.0.1.12");
        assertThat(adoption.remarks())
                .contains(
                        "each member: etcd runs as root, so a bug in etcd affects the whole host",
                        "two members in initial-cluster of each member have the same URL https://10.0.1.11:2380",
                        "cert-file of each member is inside its data directory /var/lib/etcd",
                        "member-2 is listed as https://10.0.1.11:2380 in its initial-cluster, but its"
                                + " initial-advertise-peer-urls is https://10.0.1.12:2380; etcd starts only if both resolve"
                                + " to the same address");
    }

    @Test
    void fillsInSpecifiersAndAddsDropInsAsSystemdDoes() throws Exception {
        write("etcd.service", """
            [Service]
            User=etcd
            Environment=ETCD_NAME=%H ETCD_DATA_DIR=/old ETCD_LOG_LEVEL=debug
            EnvironmentFile=-/etc/default/%p
            ExecStart=/usr/bin/etcd --nonsense
            """);
        write("etcd.service.d/20-more.conf", "[Service]\nEnvironment=ETCD_NAME=%H ETCD_DATA_DIR=/var/lib/%p/%N\n");
        write("etcd.service.d/10-reset.conf", "[Service]\nEnvironment=\nExecStart=\nExecStart=/opt/etcd\n");
        write("etcd.service.d/readme.txt", "[Service]\nEnvironment=ETCD_NAME=wrong\n");
        write("default/etcd", """
            ETCD_LISTEN_PEER_URLS="http://10.40.0.2:2380"
            ETCD_INITIAL_ADVERTISE_PEER_URLS="http://10.40.0.2:2380"
            ETCD_INITIAL_CLUSTER="db1=http://10.40.0.1:2380,db2=http://10.40.0.2:2380"
            """);

        Adoption adoption = adopt();

        assertThat(adoption.spec().members())
                .containsExactly(NodeSpec.of("db2", "10.40.0.2"), NodeSpec.of("db1", "10.40.0.1"));
        assertThat(adoption.spec().configuration().dataDirectory()).hasToString("/var/lib/etcd/etcd");
        assertThat(adoption.spec().etcd().directory()).hasToString("/opt");
        assertThat(adoption.remarks())
                .contains(
                        "db2: the member's name is %H, which is a placeholder that is replaced on the host; using db2")
                .noneMatch(remark -> remark.contains("nonsense"));
    }

    @Test
    void theInstanceOfATemplateIsInTheNameOfItsFile() throws Exception {
        write(
                "etcd@.service",
                "[Service]\nEnvironmentFile=/etc/etcd/%i.env\nExecStart=/usr/bin/etcd --name %i --data-dir /d/%i\n");
        for (int number = 1; number <= 2; number++) {
            write(
                    "n" + number + ".env",
                    "ETCD_LISTEN_PEER_URLS=http://10.0.0.%1$d:2380\n".formatted(number)
                            + "ETCD_INITIAL_ADVERTISE_PEER_URLS=http://10.0.0.%1$d:2380\n".formatted(number));
        }

        assertThat(adopt().spec().members())
                .containsExactly(NodeSpec.of("n1", "10.0.0.1"), NodeSpec.of("n2", "10.0.0.2"));
    }

    @Test
    void variablesOfAUnitMayBeCalledAnything() throws Exception {
        write(
                "etcd.service",
                "[Service]\nEnvironmentFile=/etc/default/here\nExecStart=/usr/bin/etcd --name=${WHO}"
                        + " --initial-advertise-peer-urls=http://${IP}:2380\n");
        write("here", "WHO=n1\nIP=10.0.0.1\n");

        assertThat(adopt().spec().members()).containsExactly(NodeSpec.of("n1", "10.0.0.1"));
    }

    @Test
    void aUnitByItselfHasTheFilesNextToItThatItNamesBySpecifiers() throws Exception {
        write(
                "etcd.service",
                "[Service]\nEnvironment=ETCD_NAME=n1\nEnvironmentFile=-/etc/default/%p\nExecStart=/usr/bin/etcd\n");
        write("etcd", "ETCD_INITIAL_ADVERTISE_PEER_URLS=http://10.0.0.1:2380\n");

        Adoption adoption = new MemberFiles(directory.resolve("etcd.service"))
                .adopt("prod", Optional.of(new EtcdVersion(3, 5, 30)), SshSpec.UNSET);

        assertThat(adoption.spec().members()).containsExactly(NodeSpec.of("n1", "10.0.0.1"));
    }

    @Test
    void noAddressIsMadeUpForAMember() throws Exception {
        write("etcd.service", "[Service]\nEnvironmentFile=/etc/default/etcd\nExecStart=/usr/bin/etcd --name=n1\n");

        assertThatThrownBy(this::adopt)
                .hasMessage(directory.resolve("etcd.service")
                        + " has no address for n1: the unit refers to /etc/default/etcd, which was not found");
    }

    @Test
    void membersThatOthersRunAreRefusedWithWhoseTheyAre() throws Exception {
        write(
                "etcd.service",
                "[Service]\nExecStart=/usr/bin/docker run --env-file /etc/etcd.env reg/etcd:v3 /usr/local/bin/etcd\n");
        write("etcd.env", "ETCD_NAME=m1\nETCD_ADVERTISE_CLIENT_URLS=https://10.3.0.11:2379\n");

        assertThatThrownBy(this::adopt)
                .hasMessage("on m1, etcd is a docker container and is run by docker, so Quorate cannot manage it")
                .extracting(thrown -> ((OperatorException) thrown).failure().hint())
                .asString()
                .contains("connect https://10.3.0.11:2379");
    }

    @Test
    void neitherScriptsNorProseWithAFewVariablesAreMembers() throws Exception {
        write("setup.sh", "#!/bin/sh\nETCD_NAME=a\nETCD_DATA_DIR=/x\nexec etcd\n");
        write(
                "README.md",
                "# Setting up\n\nWrite this file on each host\n\nETCD_NAME=a\n\nand start the service there\n");

        assertThatThrownBy(this::adopt).hasMessage("no file in " + directory + " configures a member");
    }

    @Test
    void refusesDirectoriesOfNoMemberAndOfTwoClusters() throws Exception {
        write("readme.txt", "prose");
        write("cluster.service", "[Service]\nExecStart=/usr/bin/sleep 1\n");

        assertThatThrownBy(this::adopt).hasMessage("no file in " + directory + " configures a member");

        write("one/etcd.conf.yml", "name: a\nlisten-peer-urls: https://10.0.0.1:2380\n");
        write("two/etcd.conf.yml", "name: a\nlisten-peer-urls: https://10.0.0.2:2380\n");
        assertThatThrownBy(this::adopt)
                .hasMessage(directory.resolve("two/etcd.conf.yml") + " configures the member a a second time");
    }

    private Adoption adopt() {
        Adoption adoption =
                new MemberFiles(directory).adopt("prod", Optional.of(new EtcdVersion(3, 5, 30)), SshSpec.UNSET);
        String written = SpecWriter.write(adoption.spec(), "imported");
        assertThat(SpecWriter.write(ClusterDocument.parse(Path.of("x"), written).spec(), "imported"))
                .isEqualTo(written);
        return adoption;
    }

    private void certificate(String name, String subject, String extension) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        OpenSsl.output(
                "req",
                "-x509",
                "-newkey",
                "rsa:2048",
                "-nodes",
                "-keyout",
                directory.resolve("k.key"),
                "-days",
                "30",
                "-subj",
                subject,
                "-addext",
                extension,
                "-out",
                directory.resolve(name));
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        Files.writeString(directory.resolve(name), text);
    }
}
