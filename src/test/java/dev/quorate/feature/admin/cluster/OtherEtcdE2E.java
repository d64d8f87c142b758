package dev.quorate.feature.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.hosts.HostedCluster;
import dev.quorate.testing.hosts.TestHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A cluster file that was written by hand names a host with the files of another system, whose etcd does not run. */
@Tag("hosts")
@Tag("long")
@Timeout(400)
class OtherEtcdE2E {

    private static final String POD = """
            apiVersion: v1
            kind: Pod
            spec:
              containers:
              - command:
                - etcd
                - --data-dir=/var/lib/etcd
                - --listen-client-urls=https://127.0.0.1:2379,https://10.0.0.1:2379
                - --listen-peer-urls=https://10.0.0.1:2380
              volumes:
              - hostPath:
                  path: /etc/kubernetes/pki/etcd
            """;
    private static final String UNIT = """
            [Service]
            ExecStart=/usr/bin/docker run --rm --net=host \\
              -v /srv/etcd:/srv/etcd registry.example/etcd:v3.5.16 /usr/local/bin/etcd
            """;
    private static final String CONTAINER = """
            {"Path":"etcd","Config":{"Image":"registry.example/etcd:v3.5.21"},"MountPoints":{"/data":{"Source":"/var/lib/etcd"}}}
            """;

    @TempDir
    private static Path home;

    private static HostedCluster cluster;
    private final List<Path> written = new ArrayList<>();

    @BeforeAll
    static void boot() {
        cluster = HostedCluster.onFreshHosts(home, 1);
    }

    @AfterAll
    static void reset() {
        if (cluster != null) {
            cluster.hosts().reset("etcd1");
        }
    }

    @AfterEach
    void removeFiles() throws IOException {
        for (Path file : written) {
            Files.delete(file);
        }
    }

    static Stream<Arguments> systems() {
        return Stream.of(
                Arguments.of("etc/kubernetes/manifests/etcd.yaml", POD, "kubeadm certs renew"),
                Arguments.of("etc/kubernetes/etcd.yaml", POD, "kubeadm certs renew"),
                Arguments.of("var/log/pods/kube-system_etcd-cp1_1/log", "", "kubeadm certs renew"),
                Arguments.of("var/lib/rancher/k3s/server/db/etcd/config", "", "recover --hosts HOST"),
                Arguments.of("var/lib/rancher/rke2/agent/pod-manifests/etcd.yaml", POD, "recover --hosts HOST"),
                Arguments.of("etc/kubernetes/manifests/etcd-pod.yaml", POD, "cluster-restore.sh"),
                Arguments.of("etc/systemd/system/etcd.service", UNIT, "the same service"),
                Arguments.of("etc/systemd/system/store.service", UNIT, "the port 2379"),
                Arguments.of("var/lib/docker/containers/1/config.v2.json", CONTAINER, "the directory /var/lib/etcd"));
    }

    @ParameterizedTest
    @MethodSource("systems")
    void isRefusedWithThatSystemsOwnWay(String file, String content, String way) throws Exception {
        if (file.startsWith("var/log")) {
            put("etc/kubernetes/kubelet.conf", "");
        }
        put(file, content);
        describe(cluster, "", "/usr/local/bin");

        assertThat(cluster.refused("cluster up prod --yes")).contains(way);
        assertThat(cluster.console().run("recover", "prod").output()).contains(way);

        assertThat(cluster.hosts().disk("etcd1").resolve("usr/local/bin/etcd")).doesNotExist();
        assertThat(cluster.directory().resolve("pki")).doesNotExist();
    }

    @Test
    void aSeparateEtcdIsAllowedButItsSnapshotIsNotRestoredOverTheOther(@TempDir Path other) throws Exception {
        put("etc/kubernetes/manifests/etcd.yaml", POD);
        String own =
                "configuration: {data-directory: /srv/events, ports: {client: 2479, peer: 2480}}\nservice: {name: events}\n";
        HostedCluster separate = new HostedCluster(other, cluster.hosts(), 1);
        describe(separate, own + "certificates: {directory: /etc/events}\n", "/opt/events");
        separate.run("cluster up prod --yes");
        separate.run("snapshot save " + home.resolve("saved.db"));
        separate.run("cluster down prod --purge --yes");
        describe(cluster, "", "/usr/local/bin");

        assertThat(cluster.refused("recover restore %s prod --yes".formatted(home.resolve("saved.db"))))
                .contains("a Kubernetes static pod", "/var/lib/etcd");

        assertThat(cluster.hosts().disk("etcd1").resolve("var/lib/etcd/member")).doesNotExist();
        assertThat(cluster.directory().resolve("pki")).doesNotExist();
    }

    private void put(String file, String content) throws IOException {
        cluster.hosts()
                .run(
                        "etcd1",
                        "sh",
                        "-c",
                        "mkdir -p \"${1%/*}\" && printf %s \"$2\" >\"$1\"",
                        "sh",
                        "/" + file,
                        content);
        written.add(cluster.hosts().disk("etcd1").resolve(file));
    }

    private static void describe(HostedCluster target, String settings, String programs) throws IOException {
        TestHosts hosts = target.hosts();
        Files.writeString(
                Files.createDirectories(target.directory()).resolve("cluster.yaml"),
                """
                name: prod
                members: [{name: etcd1, address: %s}]
                ssh: {user: root, identity: %s, known-hosts: %s}
                etcd: {version: 3.5.30, source: %s, programs: [etcd], directory: %s}
                """.formatted(
                                        target.address(1),
                                        hosts.key(),
                                        hosts.knownHosts(),
                                        EtcdBinaries.etcd(EtcdBinaries.V3_5).getParent(),
                                        programs)
                        + settings);
    }
}
