package dev.quorate.feature.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.ssh.SshQuestions;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.runner.OperationRunner;
import dev.quorate.change.up.ClusterUp;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.ConfigurationSpec;
import dev.quorate.model.spec.ConfigurationSpec.Ports;
import dev.quorate.model.spec.FirewallSpec;
import dev.quorate.model.spec.FirewallSpec.Kind;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.TestRuns;
import dev.quorate.testing.hosts.TestHosts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real firewalls that hold back everything else: members reach each other, clients the client port alone, who collects
 * metrics the metrics port, others nothing.
 */
@Tag("hosts")
@Tag("long")
class FirewallE2E {

    private static final List<String> MEMBERS = List.of("etcd1", "etcd2", "etcd3");

    @TempDir
    private static Path home;

    private static TestHosts hosts;

    @BeforeEach
    void boot() {
        hosts = TestHosts.fresh(6);
    }

    @Test
    void ufwLetsInMembersAndClientsAndNobodyElse() {
        letsInMembersAndClientsAndNobodyElse(Kind.UFW, "ufw allow 22/tcp && ufw --force enable");
    }

    @Test
    void firewalldLetsInMembersAndClientsAndNobodyElse() {
        letsInMembersAndClientsAndNobodyElse(
                Kind.FIREWALLD,
                "apt-get -q -y --no-install-recommends install firewalld && systemctl enable --now firewalld");
    }

    private static void letsInMembersAndClientsAndNobodyElse(Kind kind, String on) {
        MEMBERS.forEach(member -> hosts.run(member, "sh", "-c", "exec 2>&1 >/dev/null; " + on));
        ClusterSpec spec = guarded(kind);
        KnownCluster cluster = TestClusters.known(home, spec);
        OperationRunner operations = TestClusters.build(home, SshQuestions.nobody());

        TestRuns.change(operations, cluster, new ClusterUp(PlanOptions.NONE), PlanListener.NONE);

        assertThat(operations
                        .preview()
                        .of(cluster, new ClusterUp(PlanOptions.NONE))
                        .settled())
                .isTrue();
        var client = reach("etcd4", MEMBERS);
        var collector = reach("etcd5", MEMBERS);
        var stranger = reach("etcd6", MEMBERS);
        var peer = reach("etcd1", List.of("etcd2", "etcd3"));
        assertThat(client.join()).as("a client").containsOnly("22 open, 2379 open, 2380 held back, 2381 held back");
        assertThat(collector.join())
                .as("who collects metrics")
                .containsOnly("22 open, 2379 held back, 2380 held back, 2381 open");
        assertThat(stranger.join())
                .as("a stranger")
                .containsOnly("22 open, 2379 held back, 2380 held back, 2381 held back");
        assertThat(peer.join()).as("a peer").containsOnly("22 open, 2379 open, 2380 open, 2381 held back");
        TestRuns.change(
                operations,
                cluster,
                new ClusterDown(spec, Optional.empty(), false, LocalCluster::save, _ -> {}),
                PlanListener.NONE);
        assertThat(hosts.run("etcd1", "sh", "-c", "ufw show added; firewall-cmd --list-rich-rules 2>/dev/null; true"))
                .doesNotContain("2379")
                .doesNotContain("2381")
                .doesNotContain("2380");
    }

    /** The operator is a client, as he waits for health. */
    private static ClusterSpec guarded(Kind kind) {
        ClusterSpec plain = TestClusters.spec("guarded-" + kind, hosts);
        String operator = hosts.address("etcd1").replaceAll("\\d+$", "1");
        FirewallSpec firewall = new FirewallSpec(
                kind, List.of(operator, hosts.address("etcd4")), List.of(), List.of(hosts.address("etcd5")));
        return new ClusterSpec(
                plain.name(),
                plain.token(),
                plain.members(),
                plain.etcd(),
                withMetrics(plain.configuration()),
                plain.service(),
                plain.certificates(),
                plain.ssh(),
                firewall,
                plain.profile());
    }

    private static ConfigurationSpec withMetrics(ConfigurationSpec plain) {
        return new ConfigurationSpec(
                plain.form(),
                plain.file(),
                plain.dataDirectory(),
                new Ports(2379, 2380, OptionalInt.of(2381)),
                plain.listening(),
                plain.advertising(),
                plain.tls(),
                plain.options());
    }

    /** What each of {@code targets} answers; all ports are tried at once, as those held back take all the time there is. */
    private static CompletableFuture<List<String>> reach(String from, List<String> targets) {
        String script = """
                try() { timeout 8 bash -c ": </dev/tcp/$1/$2" 2>/dev/null && echo "$2 open" || echo "$2 held back"; }
                folder=$(mktemp -d)
                for host; do
                    for port in 22 2379 2380 2381; do try $host $port >$folder/$host-$port & done
                done
                wait
                for host; do cat $folder/$host-* | paste -sd, | sed 's/,/, /g'; done
                """;
        List<String> command = new ArrayList<>(List.of("bash", "-c", script, "reach"));
        targets.forEach(target -> command.add(hosts.address(target)));
        return CompletableFuture.supplyAsync(
                () -> hosts.run(from, command.toArray(String[]::new)).lines().toList(), Thread.ofPlatform()::start);
    }
}
