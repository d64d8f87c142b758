package dev.quorate.adoption;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.model.spec.SshSpec;
import dev.quorate.testing.OpenSsl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Certificates that lie next to a member's configuration. */
class CertificateRemarksTest {

    @TempDir
    private Path directory;

    @Test
    void saysOfCertificatesNextToTheFilesWhatPkiLintWould() throws Exception {
        write("etcd.conf.yml", """
            name: etcd1
            listen-peer-urls: https://10.0.0.1:2380
            listen-client-urls: https://10.0.0.1:2379
            initial-advertise-peer-urls: https://10.0.0.1:2380
            advertise-client-urls: https://10.0.0.1:2379
            initial-cluster: etcd1=https://10.0.0.1:2380
            client-transport-security: {cert-file: /etc/etcd/server.pem, key-file: /etc/etcd/s.key, trusted-ca-file: /etc/etcd/ca.pem}
            peer-transport-security: {cert-file: /etc/etcd/peer.pem, key-file: /etc/etcd/p.key, trusted-ca-file: /etc/etcd/ca.pem}
            """);
        signed();

        Adoption adoption = new MemberFiles(directory.resolve("etcd.conf.yml"))
                .adopt("prod", Optional.of(new EtcdVersion(3, 5, 30)), SshSpec.UNSET);

        assertThat(adoption.remarks())
                .contains(
                        "etcd1: server.pem has no subject alternative names; Go clients have ignored the common"
                                + " name since Go 1.15",
                        "etcd1: server.pem is signed by CN=middle, not by ca.pem. If that is an intermediate CA,"
                                + " append its certificate to server.pem",
                        "etcd1: peer.pem lists the IP address 10.0.0.1 as a DNS name, so clients will not match it",
                        "etcd1: the member advertises 10.0.0.1, but its certificate does not include that address,"
                                + " so members that use this address reject the certificate")
                .anyMatch(remark -> remark.startsWith("etcd1: peer.pem expired on 20"))
                .noneMatch(remark -> remark.startsWith("etcd1: peer.pem is not signed"))
                .noneMatch(remark -> remark.startsWith("etcd1: ca.pem"));
    }

    /** A root in ca.pem; the server's is signed by an intermediate that is left out, the peer's file has it. */
    private void signed() throws IOException {
        String at = directory + "/";
        write("ca.ext", "basicConstraints=critical,CA:TRUE\nkeyUsage=keyCertSign\n");
        write("peer.ext", "subjectAltName=DNS:10.0.0.1\nextendedKeyUsage=serverAuth,clientAuth\n");
        write("server.ext", "extendedKeyUsage=serverAuth,clientAuth\n");
        for (String name : List.of("ca", "middle", "server", "peer")) {
            OpenSsl.output(
                    "req",
                    "-newkey",
                    "rsa:2048",
                    "-nodes",
                    "-keyout",
                    at + name + ".key",
                    "-out",
                    at + name + ".csr",
                    "-subj",
                    "/CN=" + name);
        }
        OpenSsl.output(
                "x509",
                "-req",
                "-in",
                at + "ca.csr",
                "-signkey",
                at + "ca.key",
                "-extfile",
                at + "ca.ext",
                "-days",
                "99",
                "-out",
                at + "ca.pem");
        sign("middle", "ca", "ca.ext", "99");
        sign("server", "middle", "server.ext", "98");
        sign("peer", "middle", "peer.ext", "-1");
        write(
                "peer.pem",
                Files.readString(directory.resolve("peer.pem")) + Files.readString(directory.resolve("middle.pem")));
        Files.delete(directory.resolve("middle.pem"));
    }

    private void sign(String name, String by, String extensions, String days) {
        String at = directory + "/";
        OpenSsl.output(
                "x509",
                "-req",
                "-in",
                at + name + ".csr",
                "-CA",
                at + by + ".pem",
                "-CAkey",
                at + by + ".key",
                "-CAcreateserial",
                "-extfile",
                at + extensions,
                "-days",
                days,
                "-out",
                at + name + ".pem");
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        Files.writeString(directory.resolve(name), text);
    }
}
