package dev.quorate.feature.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.Shell;
import dev.quorate.testing.hosts.HostedCluster;
import dev.quorate.testing.hosts.TestHosts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Five kinds of bad change. Each fails, and leaves a cluster whose members all serve and survive a reboot. */
@Tag("hosts")
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BadChangesE2E {

    private static final String ETCD = HostedCluster.etcd(EtcdBinaries.V3_5);
    private static final String OPTIONS = "configuration: {options: {snapshot-count: 20000}}\n";
    private static final String TRIAL = "exited in a trial start";
    private static final String PUT_BACK = "Quorate put back the previous /etc/etcd/etcd.conf.yml";

    @TempDir
    private static Path home;

    private static HostedCluster cluster;
    private static TestHosts hosts;

    @BeforeAll
    static void build() throws IOException {
        cluster = HostedCluster.onFreshHosts(home, 3);
        hosts = cluster.hosts();
        cluster.up(ETCD + OPTIONS);
    }

    @AfterAll
    static void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void aBadValue() throws Exception {
        assertThat(failed(OPTIONS, options("auth-token: nonsense")))
                .contains(TRIAL, "invalid auth options", "This run did not change etcd1, etcd2 and etcd3.");
    }

    @Test
    void aWrongPairOfOptions() throws Exception {
        String pair = "experimental-enable-lease-checkpoint: false, experimental-enable-lease-checkpoint-persist: true";

        assertThat(failed(OPTIONS, options(pair))).contains(TRIAL, "requires experimental-enable-lease-checkpoint");
    }

    /** The port is still taken after a reboot. A trial start has no ports. */
    @Test
    void aTakenPort() throws Exception {
        String listen = """
                cd /etc/systemd/system
                printf '[Socket]\\nListenStream=0.0.0.0:2390\\n[Install]\\nWantedBy=sockets.target\\n' >other.socket
                printf '[Service]\\nExecStart=/bin/sleep infinity\\n' >other.service
                systemctl enable --now other.socket
                """;
        cluster.hostNames().forEach(host -> hosts.run(host, "sh", "-ec", listen));

        String error = failed(OPTIONS, options("listen-client-http-urls: 'https://0.0.0.0:2390'"));

        assertThat(error).contains("address already in use", PUT_BACK, "is serving again");
        assertThat(error).containsPattern("This run did not change etcd\\d and etcd\\d\\.");
    }

    /** The key is readable on the host of the trial start, and on one more. */
    @Test
    void anUnreadableKey() throws Exception {
        for (String host : cluster.hostNames()) {
            hosts.run(host, "sh", "-c", "openssl genrsa -out /etc/etcd/jwt.key 2048 && chown etcd /etc/etcd/jwt.key");
        }
        hosts.run("etcd3", "chown", "root", "/etc/etcd/jwt.key");
        cluster.run("move-leader etcd3");

        String error = failed(OPTIONS, options("auth-token: 'jwt,priv-key=/etc/etcd/jwt.key,sign-method=RS256'"));

        assertThat(error).contains("cannot restart etcd3", PUT_BACK, "etcd3 is serving again");
        assertThat(error).contains("were not undone: Restart etcd1 and etcd2.").doesNotContain("did not change");
    }

    @Test
    void aKeyThatOnlyRootCanReadFailsTheTrialStart() throws Exception {
        hosts.run("etcd1", "openssl", "genrsa", "-out", "/etc/etcd/root.key", "2048");

        assertThat(failed(OPTIONS, options("auth-token: 'jwt,priv-key=/etc/etcd/root.key,sign-method=RS256'")))
                .contains(TRIAL);
    }

    @Test
    void aBinaryThatCannotRun() throws Exception {
        Path good = EtcdBinaries.etcd(EtcdBinaries.V3_5);
        Path broken = Files.createDirectories(home.resolve("broken"));
        try (InputStream whole = Files.newInputStream(good)) {
            Files.write(broken.resolve("etcd"), whole.readNBytes(1 << 20));
        }

        assertThat(failed(good.getParent().toString(), broken.toString()))
                .contains("does not run", "This run did not change etcd1, etcd2 and etcd3.");
    }

    /** Not a bad change, but one that {@code cluster up} must not undo. It renames a member, so it is the last. */
    @Test
    @Order(Integer.MAX_VALUE)
    void theClusterFileFollowsADataDirectoryANameAndAPeerUrlThatWereChangedByHand() throws Exception {
        String peer = "https://%s:2480".formatted(cluster.address(2));
        cluster.run("member update etcd2 --peer-urls " + peer);
        hosts.run("etcd2", "sh", "-ec", """
                systemctl stop etcd
                cp -a /var/lib/etcd /var/lib/restored
                sed -i -E 's|^name:.*|name: second|; s|^data-dir:.*|data-dir: /var/lib/restored|; /^(listen|initial-advertise)-peer-urls/s/2380/2480/' /etc/etcd/etcd.conf.yml
                systemctl start etcd
                """);
        Waits.await("the new name")
                .until(() -> cluster.run("member list").output().contains("second"));

        assertThat(cluster.refused("cluster up prod --yes")).contains("--update-file");
        System.out.println(
                cluster.run("cluster up prod --update-file --dry-run").text());
        cluster.run("cluster up prod --update-file --yes");
        System.out.println(cluster.run("cluster up prod --yes").text());

        assertThat(hosts.run("etcd2", "cat", "/etc/etcd/etcd.conf.yml"))
                .contains("name: second", "/var/lib/restored", peer);
        assertAllServe();
        cluster.assertNoDrift();
    }

    private static String options(String more) {
        return OPTIONS.replace("}}", ", " + more + "}}");
    }

    /** Returns the error of {@code cluster up} with an edit of the cluster file, which is then taken back. */
    private static String failed(String good, String bad) throws IOException {
        cluster.edit(good, bad);
        try {
            String error = cluster.refused("cluster up prod --yes");
            System.out.println(error);
            assertAllServe();
            assertThat(leftovers()).isEmpty();
            String[] all = cluster.hostNames().toArray(String[]::new);
            hosts.powerOff(all);
            hosts.powerOn(all);
            Waits.await("the members after a reboot").untilAsserted(BadChangesE2E::assertAllServe);
            return error;
        } finally {
            cluster.edit(bad, good);
            cluster.run("cluster up prod --yes");
        }
    }

    private static void assertAllServe() {
        for (String host : cluster.hostNames()) {
            String health =
                    "curl -s --noproxy \"*\" --cacert $0/ca.crt --cert $0/client.crt --key $0/client.key https://$1:2379/health || true";
            assertThat(Shell.run(
                            home,
                            List.of(
                                    "sh",
                                    "-c",
                                    health,
                                    cluster.directory().resolve("pki").toString(),
                                    hosts.address(host))))
                    .as(host)
                    .contains("\"health\":\"true\"");
        }
    }

    private static String leftovers() {
        String find =
                "find /etc /usr/local/bin /var/tmp -name '*quorate-previous' -o -name '*.quorate-next' -o -name 'quorate-trial*'";
        return cluster.hostNames().stream()
                .map(host -> hosts.run(host, "sh", "-c", find))
                .collect(Collectors.joining());
    }
}
