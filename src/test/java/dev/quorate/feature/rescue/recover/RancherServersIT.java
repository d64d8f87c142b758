package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.Program;
import dev.quorate.testing.Waits;
import dev.quorate.testing.hosts.HostedCluster;
import dev.quorate.testing.hosts.TestHosts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The imitations of k3s and RKE2. The test carries out only the first step of each diagnosis, as it is printed. */
@Tag("hosts")
@Tag("long")
@Timeout(900)
class RancherServersIT {

    @TempDir
    private Path home;

    private HostedCluster cluster;
    private String system;
    private String server;

    private void start(String name, String directory) throws IOException {
        system = name;
        server = directory + "/server";
        cluster = new HostedCluster(home, TestHosts.rancher(name, directory), 3);
        cluster.allowSsh();
        on(1, system + " etcd put /registry/first yes");
    }

    private String on(int host, String script) {
        return cluster.hosts().run("etcd" + host, "bash", "-c", script);
    }

    private String unit() {
        return system.equals("k3s") ? "k3s" : "rke2-server";
    }

    /** As a power cut does, this also ends the pod of RKE2. */
    private void halt(int... hosts) {
        for (int host : hosts) {
            on(host, "systemctl stop %s; systemctl stop etcd-pod.scope; true".formatted(unit()));
        }
    }

    private void wipe(int... hosts) {
        halt(hosts);
        Arrays.stream(hosts).forEach(host -> on(host, "rm -r %s/db/etcd".formatted(server)));
    }

    private Program.Result recover(int host, String... more) {
        return cluster.console()
                .run(Stream.concat(Stream.of("recover", "--hosts", cluster.address(host)), Stream.of(more))
                        .toArray(String[]::new));
    }

    private JsonNode diagnosis(int host) throws IOException {
        return new ObjectMapper().readTree(recover(host, "-w", "json").output());
    }

    /** The actions that lead to a healthy cluster of three. */
    private List<String> follow(int host) throws IOException {
        List<String> taken = new ArrayList<>();
        String last = "";
        for (int round = 0; round < 40; round++) {
            JsonNode diagnosis = diagnosis(host);
            if (diagnosis.path("condition").asText().equals("healthy")
                    && diagnosis.path("members").size() == 3) {
                return taken;
            }
            JsonNode step = diagnosis.at("/advice/0");
            System.out.println(diagnosis.path("condition") + " " + step);
            // A server needs some seconds to start or to join.
            if (!step.toString().equals(last) && step.path("action").asText().matches(".*-k3s.*|make-snapshot")) {
                take(step);
                taken.add(step.path("action").asText());
            }
            last = step.toString();
        }
        throw new AssertionError("not healthy after " + taken);
    }

    private void take(JsonNode step) {
        String effect = step.path("effect").asText();
        if (!step.path("command").asText().isEmpty()) {
            cluster.run(step.path("command").asText());
        } else if (step.path("action").asText().equals("delete-k3s-node")) {
            on(3, step.path("shell").asText());
        } else {

            String script = step.has("shell") ? step.path("shell").asText() : edit(effect);
            IntStream.rangeClosed(1, 3)
                    .filter(host -> effect.split(", [a-z]", 2)[0].contains(cluster.address(host)))
                    .forEach(host -> on(host, script));
        }
    }

    private String edit(String effect) {
        return Pattern.compile(
                        "remove the setting server from (\\S+)|set server to (\\S+) in ([^;\\s]+)|set token in (\\S+) to the content of (\\S+)")
                .matcher(effect)
                .results()
                .map(found -> found.group(1) != null
                        ? "sed -i /^server:/d " + found.group(1)
                        : found.group(2) != null
                                ? "sed -i /^server:/d %2$s; echo 'server: %1$s' >>%2$s"
                                        .formatted(found.group(2), found.group(3))
                                : "echo \"token: $(cat %s)\" >>%s".formatted(found.group(5), found.group(4)))
                .collect(Collectors.joining("; "));
    }

    private void assertKeys(String... keys) {
        for (int host = 1; host <= 3; host++) {
            assertThat(on(host, system + " etcd get /registry/ --prefix --keys-only")
                            .split("\\s+"))
                    .containsExactlyInAnyOrder(keys);
        }
    }

    @ParameterizedTest
    @CsvSource({"k3s, /srv/k3s", "rke2, /var/lib/rancher/rke2"})
    void leadsThroughTheUsualOutages(String name, String directory) throws Exception {
        start(name, directory);
        assertThat(recover(2).output()).contains("etcd: healthy").doesNotContain("reset");

        halt(1, 2, 3);
        assertThat(follow(2)).containsOnly("start-k3s");

        wipe(1); // the first server has neither 'server' nor 'token'
        assertThat(follow(1)).containsExactly("configure-k3s", "start-k3s", "delete-k3s-node");

        on(
                1,
                "%s etcd snapshot save %s/db/snapshots/etcd-snapshot-etcd1-1; %1$s etcd put /registry/second yes"
                        .formatted(system, server));
        Waits.await("the write reaches etcd3")
                .until(() -> on(3, system + " etcd get /registry/second").contains("yes"));
        wipe(1, 2);
        assertThat(recover(2).output())
                .contains("quorum lost", "(revision 3)", "etcd-snapshot-etcd1-1", "after revision 2")
                .doesNotContain("killall");
        assertThat(follow(2))
                .startsWith("stop-k3s", "make-snapshot", "configure-k3s", "reset-k3s", "start-k3s")
                .doesNotContain("delete-k3s-node");
        assertKeys("/registry/first", "/registry/second");
        assertThat(on(1, system + " etcd get x -w fields")).containsPattern("\"Revision\" : 10000000\\d\\d");

        cluster.run("cluster adopt prod --hosts " + cluster.address(1));
        assertThat(cluster.refused("cluster restart prod --yes")).contains("manages the members");
        on(1, "while head -c 900000 /dev/zero | %s etcd put /registry/second; do :; done 2>&1; true".formatted(system));
        assertThat(recover(1).output()).contains("out of space", "space recover");
        cluster.run("space recover --context prod --yes");
        on(1, system + " etcd put /registry/third yes");
    }

    @Test
    void restoresASnapshotWhenAllDataIsLostAndLeavesRanchersClustersToIt() throws Exception {
        start("k3s", "/var/lib/rancher/k3s");
        on(2, "k3s etcd snapshot save %s/db/snapshots/on-demand-etcd2-1".formatted(server));
        wipe(1, 2, 3);

        String dropIn = "/etc/rancher/k3s/config.yaml.d/50-rancher.yaml";
        on(2, "echo '{\"node-label\": [\"a=b\"]}' >" + dropIn);
        assertThat(recover(3).output()).contains("Rancher manages this cluster").doesNotContain("--cluster-reset");
        on(2, "rm " + dropIn);

        assertThat(follow(3)).startsWith("make-snapshot", "configure-k3s", "reset-k3s");
        assertKeys("/registry/first");

        namesEveryEtcdOfTheHost();
    }

    private void namesEveryEtcdOfTheHost() {
        on(1, "mkdir -p /var/log/pods/shop_store-2_0a1b2c3d-1111/etcd");
        assertThat(recover(1).text())
                .contains(
                        "about the etcd of k3s",
                        "which was not checked; for that one, run: recover --namespace shop --statefulset store");

        on(1, """
                printf '[Service]\\nExecStart=/opt/rancher/etcd --name events --data-dir /var/lib/events --listen-peer-urls http://127.0.0.1:3380 --listen-client-urls http://127.0.0.1:3379 --advertise-client-urls http://127.0.0.1:3379 --log-level wrong\\n' >/etc/systemd/system/etcd-events.service
                systemctl start etcd-events; until systemctl -q is-failed etcd-events; do sleep 0.2; done""");
        Program.Result failing = recover(1);
        assertThat(failing.text()).contains("about the unit etcd-events", "the etcd of k3s, which is healthy");
        assertThat(failing.status()).isEqualTo(1);
    }
}
