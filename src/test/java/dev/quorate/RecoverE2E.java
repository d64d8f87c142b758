package dev.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.hosts.TestHosts;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A cluster on real hosts is rescued by an operator who has no cluster file. */
@Timeout(600)
class RecoverE2E {
    @TempDir
    private Path builder;

    @TempDir
    private Path stranger;

    @Test
    void findsALostQuorumWithNothingButSshAndContinuesInPlace() throws Exception {
        try (HostedCluster built = HostedCluster.onFreshHosts(builder, 3)) {
            TestHosts hosts = built.hosts();
            built.up(HostedCluster.etcd(EtcdBinaries.V3_5).replace("[etcd]", "[etcd, etcdctl]"));
            built.run("put kept 1");
            new BuiltProgram(stranger)
                    .sshConfig("Host *\n  User root\n  IdentityFile %s\n  UserKnownHostsFile %s\n"
                            .formatted(hosts.key(), hosts.knownHosts()));
            HostedCluster found = new HostedCluster(stranger, hosts, 3);
            String assess = "recover --hosts " + built.address(2);
            assertThat(found.run(assess).output()).contains("etcd: healthy", "etcd1", "etcd3");

            for (String lost : List.of("etcd2", "etcd3")) {
                hosts.run(lost, "sh", "-c", "systemctl stop etcd && rm -r /var/lib/etcd/member");
            }
            hosts.run("etcd3", "systemctl", "stop", "ssh");
            String adopt = "cluster adopt etcd --hosts " + built.address(2);
            assertThat(found.console().run(assess.split(" ")).output())
                    .contains("quorum lost", "do: " + adopt, "recover force-new-cluster --without etcd3");

            found.run(adopt
                    + " --cacert %1$s/ca.crt --cert %1$s/client.crt --key %1$s/client.key"
                            .formatted(built.directory().resolve("pki")));
            assertThat(found.refused("recover force-new-cluster --without etcd3 --in-place etcd2 --yes"))
                    .contains("etcd2 has no data");
            found.run("recover force-new-cluster --without etcd3 --in-place etcd1 --yes");
            hosts.run("etcd3", "systemctl", "start", "ssh");

            assertThat(found.run("get kept").output()).isEqualTo("kept\n1\n");
            assertThat(found.run("member list").output().lines()).hasSize(2).allMatch(line -> line.endsWith("false"));
            assertThat(hosts.run("etcd1", "sh", "-c", "systemctl cat etcd; ls -R /run/systemd/system; ls /run"))
                    .doesNotContain("force-new-cluster");
        }
    }
}
