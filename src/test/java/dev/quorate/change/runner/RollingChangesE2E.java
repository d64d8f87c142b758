package dev.quorate.change.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.WriteLoad;
import dev.quorate.testing.hosts.HostedCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Changes of one member after another on real hosts, while clients write. Prints what the clients saw of each. */
@Tag("hosts")
@Tag("long")
@Timeout(1200)
class RollingChangesE2E {
    private static final int CLIENTS = 8;
    private static final int MEMBERS = 3;

    @TempDir
    private Path home;

    @Test
    void goesUpAllMinorVersionsAndDownAgain() throws Exception {
        try (HostedCluster cluster = HostedCluster.onFreshHosts(home, MEMBERS)) {
            cluster.up(HostedCluster.etcd("3.4.23"));

            for (String change : List.of("upgrade 3.5.30", "upgrade 3.6.16", "upgrade 3.7.5", "downgrade 3.5.30")) {
                cluster.underLoad("cluster " + change + " --yes --soak 1s");

                assertThat(cluster.run("endpoint status --cluster").output().lines())
                        .hasSize(MEMBERS)
                        .allMatch(line -> line.contains(change.split(" ")[1]));
                cluster.assertNoDrift();
            }
        }
    }

    @Test
    void eightClientsHardlyNoticeARestartAnUpgradeARenewalAndANewAuthority() throws Exception {
        try (HostedCluster cluster = HostedCluster.onFreshHosts(home, MEMBERS)) {
            cluster.up(HostedCluster.etcd(EtcdBinaries.V3_5) + "profile: {client: client}\n");
            Path bundle = home.resolve("kubeadm");
            cluster.run("pki export client --format kubeadm --to " + bundle);
            EtcdSettings client = cluster.client(
                    bundle.resolve("etcd/ca.crt"),
                    bundle.resolve("apiserver-etcd-client.crt"),
                    bundle.resolve("apiserver-etcd-client.key"));
            List<WriteLoad.Figures> seen = new ArrayList<>();

            for (String line : List.of("cluster restart", "cluster upgrade 3.6.16", "pki renew --all --install")) {
                seen.add(cluster.underLoad(line, client, CLIENTS, () -> cluster.run(line + " --yes")));
                cluster.assertNoDrift();
            }
            for (int step = 1; step <= 3; step++) {
                // the clients read their bundle again between the steps
                String line = "pki rotate-ca --yes --until-step " + step;
                seen.add(cluster.underLoad(line, client, CLIENTS, () -> cluster.run(line)));
            }

            cluster.assertNoDrift();
            assertThat(seen).allSatisfy(figures -> {
                assertThat(figures.failures()).isEmpty();
                assertThat(figures.terms()).isLessThanOrEqualTo(MEMBERS);
            });
        }
    }
}
