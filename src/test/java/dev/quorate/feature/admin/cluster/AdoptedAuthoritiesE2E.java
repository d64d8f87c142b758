package dev.quorate.feature.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.BuiltProgram;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.Shell;
import dev.quorate.testing.hosts.HostedCluster;
import dev.quorate.testing.hosts.TestHosts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A cluster that was made by hand loses a host, and somebody else replaces it. etcdctl and the files of an old client judge. */
@Tag("hosts")
@Tag("long")
@Timeout(600)
class AdoptedAuthoritiesE2E {

    @TempDir
    private Path home;

    private HostedCluster cluster;
    private Path made;

    @AfterEach
    void stop() {
        if (cluster != null) {
            cluster.hosts().reset(cluster.hostNames().toArray(String[]::new));
        }
    }

    @Test
    void aNewCaLocksNobodyOut() throws Exception {
        adoptWithoutThirdHost("000");
        replaceWithNewAuthority("node-3");
    }

    @Test
    void newCasForClientsAndPeersStaySeparate() throws Exception {
        adoptWithoutThirdHost("separate");
        replaceWithNewAuthority("infra3");
        assertPeerCertificatesAreNotClients();

        assertThat(cluster.run("pki renew --all --install --yes").error())
                .anyMatch(line -> line.contains("keeps its server certificate"));
        cluster.run("cluster restart --soak 0s --yes");
        assertThat(reads(1, made.resolve("ca.crt"))).isTrue();
        assertThat(reads(4, bundle())).isTrue();
    }

    @Test
    void importedCasForClientsAndPeersStaySeparate() throws Exception {
        adoptWithoutThirdHost("separate");
        cluster.run("pki import %1$s/ca.crt %1$s/ca.key".formatted(made));
        assertThat(cluster.refused(replace("infra3")))
                .contains("--peer")
                .doesNotContainPattern("Remove \\S+ from the cluster: done");

        cluster.run("pki import %1$s/peer/ca.crt %1$s/peer/ca.key --peer".formatted(made));
        cluster.run(replace("infra3"));

        assertThat(List.of(1, 2, 4)).allMatch(host -> reads(host, made.resolve("ca.crt")));
        assertPeerCertificatesAreNotClients();
        cluster.assertNoDrift();
    }

    private void adoptWithoutThirdHost(String form) throws Exception {
        cluster = HostedCluster.onFreshHosts(home, 4);
        TestHosts hosts = cluster.hosts();
        made = form.equals("separate")
                ? madeWithTwoCas()
                : AdoptE2E.madeByHand(home, hosts, form, EtcdBinaries.V3_5_OLD);
        new BuiltProgram(home)
                .sshConfig("Host *\n  User root\n  IdentityFile %s\n  UserKnownHostsFile %s\n"
                        .formatted(hosts.key(), hosts.knownHosts()));
        assertThat(etcdctl(1, made.resolve("ca.crt"), made.resolve("c"), "put", "kept", "value"))
                .contains("OK");
        hosts.powerOff("etcd3");
        cluster.run("cluster adopt prod --copy-certificate --hosts " + cluster.address(1));
    }

    private Path madeWithTwoCas() throws Exception {
        Path script = home.resolve("two-cas.sh");
        try (var text = AdoptE2E.class.getResourceAsStream("/dev/quorate/change/adoption/two-cas.sh")) {
            Files.copy(text, script);
        }
        Path directory = home.resolve("made");
        Shell.run(
                home,
                List.of(
                        "bash",
                        script.toString(),
                        EtcdBinaries.etcd(EtcdBinaries.V3_5_OLD).getParent().toString(),
                        cluster.hosts().key().getParent().toString(),
                        directory.toString(),
                        cluster.address(1),
                        cluster.address(2),
                        cluster.address(3)));
        return directory;
    }

    private void replaceWithNewAuthority(String member) throws Exception {
        Path old = made.resolve("ca.crt");
        String advice = "recover certificates prod --new-ca";
        assertThat(cluster.refused(replace(member)))
                .contains("'" + advice + "'")
                .doesNotContainPattern("Remove \\S+ from the cluster: done");

        assertThat(cluster.run(advice + " --yes").error()).anyMatch(line -> line.contains(bundle().toString()));
        assertThat(List.of(1, 2)).allMatch(host -> reads(host, old));

        assertThat(cluster.run(replace(member)).error())
                .anyMatch(line ->
                        line.contains("now has a certificate from the new CA") && line.contains(bundle().toString()));
        cluster.run("cluster up --yes");

        assertThat(List.of(1, 2)).allMatch(host -> reads(host, old));
        assertThat(reads(4, old)).isFalse();
        assertThat(List.of(1, 2, 4)).allMatch(host -> reads(host, bundle()));
        assertThat(etcdctl(4, bundle(), made.resolve("c"), "endpoint", "status"))
                .contains(EtcdBinaries.V3_5_OLD);
        cluster.assertNoDrift();
    }

    private void assertPeerCertificatesAreNotClients() {
        Path issued = cluster.directory().resolve("pki/peer/infra3-peer");
        for (Path peer : List.of(made.resolve("peer/peer"), issued)) {
            assertThat(Path.of(peer + ".key")).exists();
            assertThat(List.of(1, 4))
                    .noneMatch(
                            host -> etcdctl(host, bundle(), peer, "get", "kept").contains("kept\nvalue"));
        }
    }

    private String replace(String member) {
        return "member replace %s --host %s --yes".formatted(member, cluster.address(4));
    }

    private Path bundle() {
        return cluster.directory().resolve("pki/ca.crt");
    }

    private boolean reads(int host, Path authority) {
        return etcdctl(host, authority, made.resolve("c"), "get", "kept").contains("kept\nvalue");
    }

    /** @param client its certificate and key, without their extensions */
    private String etcdctl(int host, Path authority, Path client, String... words) {
        List<String> command = new ArrayList<>(List.of(
                "sh",
                "-c",
                "\"$@\" 2>&1 || true",
                "sh",
                EtcdBinaries.etcdctl(EtcdBinaries.V3_5).toString(),
                "--endpoints=https://%s:2379".formatted(cluster.address(host)),
                "--command-timeout=3s",
                "--cacert=" + authority,
                "--cert=" + client + ".crt",
                "--key=" + client + ".key"));
        command.addAll(List.of(words));
        return Shell.run(home, command);
    }
}
