package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.console.run.FakeStreams;
import dev.quorate.console.run.Questions;
import dev.quorate.feature.admin.cluster.AdoptE2E;
import dev.quorate.testing.BuiltProgram;
import dev.quorate.testing.PlanHashes;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.hosts.HostedCluster;
import dev.quorate.testing.hosts.SshTraffic;
import dev.quorate.testing.hosts.TestHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster on real hosts is rescued by an operator who has no cluster file. */
@Tag("hosts")
@Timeout(600)
class RecoverE2E {

    private static final long WRITTEN_BYTES = 4_000_000;

    @TempDir
    private Path builder;

    @TempDir
    private Path stranger;

    @Test
    void findsALostQuorumWithNothingButSshAndContinuesInPlace() throws Exception {
        try (HostedCluster built = HostedCluster.onFreshHosts(builder, 3)) {
            TestHosts hosts = built.hosts();
            built.up(HostedCluster.etcd(EtcdBinaries.V3_5).replace("[etcd]", "[etcd, etcdctl]"));
            built.run("put /service/shop/initialize 7301");
            built.run("put /service/shop/config {}");
            built.run("put kept 1");
            allowSsh(hosts);
            HostedCluster found = new HostedCluster(stranger, hosts, 3);
            String assess = "recover --hosts " + built.address(2);
            assertThat(found.run(assess).output())
                    .contains("prod: healthy", "etcd1", "etcd3")
                    .doesNotContain("not checked");
            assertThat(stranger.resolve("quorate/clusters"))
                    .as("no key is stored")
                    .doesNotExist();
            assertLooksCloselyWithoutAFile(found, assess, built.directory().resolve("pki"));
            for (String lost : List.of("etcd2", "etcd3")) {
                hosts.run(lost, "sh", "-c", "systemctl stop etcd && rm -r /var/lib/etcd/member");
            }
            hosts.run("etcd3", "systemctl", "stop", "ssh");
            String adopt = "cluster adopt prod --hosts " + built.address(2);
            assertThat(found.console().run(assess.split(" ")).output())
                    .contains(
                            "quorum lost",
                            "do: (manually) start the host of etcd3",
                            "or: " + adopt,
                            "recover force-new-cluster --without etcd3");

            found.run(adopt
                    + " --cacert %1$s/ca.crt --cert %1$s/client.crt --key %1$s/client.key"
                            .formatted(built.directory().resolve("pki")));
            assertThat(found.refused("recover force-new-cluster --without etcd3 --in-place etcd2 --yes"))
                    .contains("etcd2 has no data");
            String inPlace = "recover force-new-cluster --without etcd3 --in-place etcd1";
            assertThat(found.run(inPlace + " --dry-run").output()).contains("Quorate does not pause Patroni");
            assertThat(found.run(inPlace + " --yes --approve " + hashOf(found, inPlace))
                            .errorText())
                    .contains("patronictl edit-config shop --set pause=true");
            hosts.run("etcd3", "systemctl", "start", "ssh");

            assertThat(found.run("get kept").output()).isEqualTo("kept\n1\n");
            assertThat(found.run("member list").output().lines()).hasSize(2).allMatch(line -> line.endsWith("false"));
            assertThat(hosts.run("etcd1", "sh", "-c", "systemctl cat etcd; ls -R /run/systemd/system; ls /run"))
                    .doesNotContain("force-new-cluster");
        }
    }

    @Test
    void repairsAHandMadeClusterWithoutTlsAndKeepsItsUrls() throws Exception {
        try (HostedCluster cluster = rescued("plain")) {
            assertThat(cluster.run("member list").output()).contains("http://").doesNotContain("https://");
            assertThat(cluster.hosts()
                            .run("etcd1", "/usr/local/bin/etcdctl", "--endpoints=127.0.0.1:4001", "get", "kept"))
                    .contains("kept");
            assertThat(cluster.console().run("cluster", "lint").output()).contains("the peer port is unencrypted");
            assertThat(cluster.refused("pki rotate-ca --yes")).contains("do not use certificates");
            assertThat(cluster.run("cluster plan").output()).doesNotContain("Restart ");
            cluster.run("cluster drift");
            assertAHookIsFoundBeforeTheRemoval(cluster);
            assertHashCoversTheBump(cluster);
            assertTlsIsNotChangedMemberByMember(cluster);
            assertFindsMembersThatBeganWithTheDefaults(cluster);
        }
    }

    private static void assertLooksCloselyWithoutAFile(HostedCluster found, String assess, Path pki) {
        String direct = assess + " --cacert %1$s/ca.crt --cert %1$s/client.crt --key %1$s/client.key".formatted(pki);
        found.hosts().run("etcd3", "chmod", "755", "/var/lib/etcd");
        assertThat(found.run(direct).output())
                .contains("the blockers of doctor")
                .doesNotContain("cluster file");

        assertThat(found.console()
                        .run((assess + " --cacert " + pki.resolve("ca.crt")).split(" "))
                        .output())
                .as("the given certificates are tried")
                .contains("the TLS handshake with some members fails");
        found.hosts().run("etcd3", "chmod", "a-w", "/var/lib/etcd/member/snap");
        assertThat(found.console().run(assess.split(" ")).output())
                .contains("can no longer write to /var/lib/etcd/member/snap");
        found.hosts().run("etcd3", "chmod", "u+w", "/var/lib/etcd/member/snap");
        List.of("etcd1", "etcd3").forEach(host -> found.hosts().run(host, "systemctl", "stop", "ssh"));
        assertThat(found.console().run(assess.split(" ")).output())
                .as("members whose hosts admit no login still vote")
                .contains("the cluster is available")
                .doesNotContain("force-new-cluster");
        List.of("etcd1", "etcd3").forEach(host -> found.hosts().run(host, "systemctl", "start", "ssh"));
        String settings = "/etc/etcd/etcd.conf.yml";
        found.hosts()
                .run("etcd3", "sh", "-c", "systemctl stop etcd && cp $0 /srv/kept && echo 'logger: zap' >$0", settings);
        assertThat(found.console().run(assess.split(" ")).output())
                .as("a member that has lost its settings is counted once")
                .contains("prod: degraded")
                .doesNotContain("default,", "force-new-cluster");
        found.hosts().run("etcd3", "cp", "/srv/kept", settings);
        assertThat(found.console().run(direct.split(" ")).output())
                .contains("prod: degraded")
                .doesNotContain("no metrics");
    }

    private static void assertAHookIsFoundBeforeTheRemoval(HostedCluster cluster) {
        String file = "/run/systemd/system/etcd.service.d/hook.conf";
        cluster.hosts()
                .run(
                        "etcd3",
                        "sh",
                        "-c",
                        "mkdir -p ${0%/*} && echo \"$1\" >$0 && systemctl daemon-reload",
                        file,
                        "[Service]\nExecStopPost=/bin/rm -rf ${ETCD_DATA_DIR}");
        assertThat(cluster.refused("member replace infra3 --yes")).contains("will delete");
        cluster.hosts().run("etcd3", "sh", "-c", "rm $0 && systemctl daemon-reload", file);
        assertThat(cluster.run("member list").output()).contains("infra3");
    }

    private void assertHashCoversTheBump(HostedCluster cluster) {
        cluster.run("snapshot save " + stranger.resolve("saved.db"));
        String restore = "recover restore " + stranger.resolve("saved.db");

        assertThat(cluster.refused(restore + " --bump-revision 0 --approve " + hashOf(cluster, restore)))
                .contains("differs from the approved plan");
    }

    private void assertTlsIsNotChangedMemberByMember(HostedCluster cluster) throws IOException {
        Path file = stranger.resolve("quorate/clusters/etcd/cluster.yaml");
        Files.writeString(file, Files.readString(file).replace("peers: none", "peers: auto"));

        for (String line : List.of("cluster upgrade 3.6.16", "recover force-new-cluster --in-place infra2")) {
            assertThat(cluster.refused(line + " --yes")).contains("one member at a time");
        }
        assertThat(cluster.run("get kept").output()).isEqualTo("kept\n1\n");
    }

    private static void assertFindsMembersThatBeganWithTheDefaults(HostedCluster cluster) {
        String again = """
  data=$(readlink /proc/"$(systemctl show -P MainPID etcd)"/fd/* | sed -n 's,/member/snap/db$,,p')
  systemctl kill -s KILL etcd; systemctl stop etcd
  mkdir "$data/before" && mv "$data/member" "$data/before"
  cd / && timeout 3 runuser -u "$(stat -c %U "$data")" -- /usr/local/bin/etcd --data-dir "$data" 2>/dev/null
  systemctl start etcd""";
        List.of("etcd1", "etcd2").forEach(host -> cluster.hosts().run(host, "sh", "-c", again));
        assertThat(cluster.console()
                        .run("recover", "--hosts", cluster.address(1) + "," + cluster.address(2))
                        .output())
                .contains("split:", "with etcd's defaults")
                .doesNotContain("default,");
        assertThat(cluster.console()
                        .run("recover", "--hosts", cluster.address(1))
                        .output())
                .contains("before has unused etcd data");
    }

    private static String hashOf(HostedCluster cluster, String line) {
        return PlanHashes.in(cluster.run(line + " --dry-run").output());
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"plain", "auto", "kubeadm"})
    void everyRepairWorksOnAHandMadeCluster(String form) throws Exception {
        try (HostedCluster cluster = rescued(form)) {
            Path snapshot = stranger.resolve("saved.db");
            List.of(
                            "snapshot save " + snapshot,
                            "del kept",
                            "recover restore " + snapshot,
                            "recover member infra3",
                            "cluster restart --soak 0s",
                            "snapshot schedule")
                    .forEach(line -> cluster.run(line + " --yes"));

            assertThat(cluster.run("get kept").output()).isEqualTo("kept\n1\n");
            assertThat(cluster.run("recover").output()).contains("etcd: healthy");
        }
    }

    /** A cluster that was made by hand, has lost two of three disks, and was repaired as {@code recover} advised. */
    private HostedCluster rescued(String form) throws Exception {
        HostedCluster cluster = HostedCluster.onFreshHosts(stranger, 3);
        TestHosts hosts = cluster.hosts();
        AdoptE2E.madeByHand(builder, hosts, form, EtcdBinaries.V3_5);
        allowSsh(hosts);
        String login = form.equals("kubeadm") ? "--cacert ca.crt --cert peer.crt --key peer.key" : "";
        hosts.run("etcd2", "sh", "-c", "cd /etc/kubernetes/pki/etcd; /usr/local/bin/etcdctl put kept 1 " + login);
        hosts.run(
                "etcd2",
                "sh",
                "-c",
                "cd /etc/kubernetes/pki/etcd; for n in 1 2 3 4; do head -c %d /dev/urandom | /usr/local/bin/etcdctl put random$n %s || exit; done"
                        .formatted(WRITTEN_BYTES / 4, login));
        List.of("etcd1", "etcd3")
                .forEach(lost -> hosts.run(lost, "sh", "-c", "systemctl disable --now etcd && rm -r /var/lib/etcd/*"));

        if (form.equals("plain")) {
            repairInOneCommand(cluster);
        } else {
            cluster.run(advice(cluster, "recover", "--hosts", "deploy@" + cluster.address(1)));
            cluster.run(advice(cluster, "recover") + " --yes");
        }

        assertThat(cluster.run("get kept").output()).isEqualTo("kept\n1\n");
        return cluster;
    }

    /** The second attempt finds the cluster file that the first has written. */
    private void repairInOneCommand(HostedCluster cluster) {
        String repair = "recover --repair --hosts deploy@" + cluster.address(1);
        Questions operator =
                new FakeStreams("").answering("no", "etcd").streams().questions();
        SshTraffic declined = SshTraffic.of(
                cluster.hosts(),
                List.of("etcd1", "etcd2", "etcd3"),
                () -> assertThat(HostedCluster.console(stranger)
                                .asking(operator)
                                .commandFails(repair)
                                .errorText())
                        .contains("done: cluster adopt etcd", "declined: recover force-new-cluster"));
        SshTraffic repaired = SshTraffic.of(
                cluster.hosts(),
                List.of("etcd1", "etcd2", "etcd3"),
                () -> assertThat(HostedCluster.console(stranger)
                                .asking(operator)
                                .commandSucceeds(repair)
                                .errorText())
                        .contains("done: recover force-new-cluster")
                        .doesNotContain("cluster adopt"));

        // Load changes how many reads share a request. The log and the database each contain what was written.
        assertThat(List.of(declined.logins(), repaired.logins())).containsOnly(3L);
        assertThat(declined.commands()).isBetween(1L, 150L);
        assertThat(repaired.commands()).isBetween(1L, 400L);
        assertThat(declined.bytes()).isLessThan(13 * WRITTEN_BYTES / 4);
        assertThat(repaired.bytes()).isBetween(WRITTEN_BYTES, 6 * WRITTEN_BYTES);
    }

    private static String advice(HostedCluster cluster, String... line) {
        String output = cluster.console().run(line).output();
        assertThat(output).contains("quorum lost");
        return output.lines()
                .filter(each -> each.startsWith("do: "))
                .findFirst()
                .orElseThrow()
                .substring("do: ".length());
    }

    private void allowSsh(TestHosts hosts) throws IOException {
        new BuiltProgram(stranger)
                .sshConfig("Host *\n  User root\n  IdentityFile %s\n  UserKnownHostsFile %s\n"
                        .formatted(hosts.key(), hosts.knownHosts()));
    }

    @Test
    @Tag("long")
    void turnsTlsOnWhileAHandMadeClusterServes() throws Exception {
        try (HostedCluster cluster = rescued("plain")) {
            Path file = stranger.resolve("quorate/clusters/etcd/cluster.yaml");
            cluster.run("snapshot schedule --yes");
            Files.writeString(
                    file,
                    Files.readString(file).replace("clients: none, peers: none", "clients: mutual, peers: mutual"));

            cluster.run("cluster up --yes");

            assertThat(cluster.run("member list").output()).contains("https://").doesNotContain("http://");
            assertThat(cluster.run("get kept").output()).isEqualTo("kept\n1\n");
            cluster.hosts().run("etcd1", "systemctl", "start", "quorate-snapshot-etcd");
            cluster.run("cluster drift");
        }
    }

    @Test
    @Tag("long")
    void turnsTlsOnByARestore() throws Exception {
        try (HostedCluster cluster = rescued("plain")) {
            Path file = stranger.resolve("quorate/clusters/etcd/cluster.yaml");
            Files.writeString(
                    file,
                    Files.readString(file).replace("clients: none, peers: none", "clients: mutual, peers: mutual"));

            cluster.run("snapshot save " + stranger.resolve("saved.db"));
            cluster.run("recover restore --yes " + stranger.resolve("saved.db"));

            assertThat(cluster.run("member list").output()).contains("https://").doesNotContain("http://");
        }
    }
}
