package dev.quorate.testing.hosts;

import dev.quorate.Program;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.Shell;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;

/**
 * Three control-plane nodes as kubeadm leaves them, with kubectl as the judge. etcd is a static pod on each, the first node's
 * manifest names only itself, and Secrets are encrypted. The kubelets run static pods only, so there are no Node objects.
 *
 * @param apiServers the nodes that also run API server, controller manager and scheduler
 */
public record KubernetesNodes(TestHosts hosts, List<String> apiServers) implements AutoCloseable {

    public static final List<String> NAMES = List.of("etcd1", "etcd2", "etcd3");

    /** New nodes on which all is ready. Skips the test where they cannot be had. */
    public static KubernetesNodes fresh(int apiServers) {
        return new KubernetesNodes(TestHosts.kubernetes(apiServers), NAMES.subList(0, apiServers));
    }

    /** Asks the first API server; fails if kubectl does. */
    public String kubectl(String line) {
        return kubectl("etcd1", line);
    }

    public String kubectl(String node, String line) {
        return hosts.run(
                node,
                Stream.concat(Stream.of("kubectl", "--request-timeout=30s"), Stream.of(line.split(" ")))
                        .toArray(String[]::new));
    }

    /** Makes the database so large that a recovery starts one member first, as in most real clusters. */
    public void enlargeDatabase() {
        shell(
                "etcd1",
                "head -c 1000000 /dev/zero >/tmp/ballast; for i in $(seq 17); do kubectl create configmap ballast-$i --from-file=/tmp/ballast; done");
    }

    /** Runs a shell line on a node as root; fails if it does. */
    public String shell(String node, String line) {
        return hosts.run(node, "sh", "-ec", line);
    }

    /** A file of a node, by its absolute path there. */
    public Path file(String node, String path) {
        return hosts.disk(node).resolve(path.substring(1));
    }

    /** The process IDs of a program on a node; empty if it does not run. */
    public String pid(String node, String program) {
        return shell(node, "pidof " + program + " || true").strip();
    }

    /** Runs etcdctl against the first node, with kubeadm's certificate for health checks. */
    public String etcdctl(String line) {
        Path pki = file("etcd1", "/etc/kubernetes/pki/etcd");
        List<String> command = new ArrayList<>(List.of(
                EtcdBinaries.etcd(EtcdBinaries.V3_6).resolveSibling("etcdctl").toString(),
                "--endpoints=https://%s:2379".formatted(hosts.address("etcd1")),
                "--cacert=ca.crt",
                "--cert=healthcheck-client.crt",
                "--key=healthcheck-client.key"));
        command.addAll(List.of(line.split(" ")));
        return Shell.run(pki, command);
    }

    /** Makes the kubelet of {@code node} log in to the API server, as it does outside of these tests. It keeps its configuration. */
    public void connectKubelet(String node) {
        shell(node, """
            cp /var/lib/kubelet/config.yaml /etc/kubelet.yaml
            mkdir /etc/systemd/system/kubelet.service.d
            cat >/etc/systemd/system/kubelet.service.d/connect.conf <<END
            [Service]
            ExecStart=
            ExecStart=/usr/bin/kubelet --config=/etc/kubelet.yaml --rotate-certificates --kubeconfig=/etc/kubernetes/kubelet.conf \\
                --bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf
            END
            systemctl daemon-reload
            systemctl restart kubelet
            """);
    }

    /** Waits until each API server is ready, which includes its check of etcd. */
    public void awaitApiServers() {
        apiServers.forEach(node -> await("the API server of " + node)
                .until(() -> kubectl(node, "get --raw /readyz").equals("ok")));
    }

    /** For conditions that run commands on a node: a command that fails is tried again. */
    public static ConditionFactory await(String what) {
        return Waits.await(what)
                .atMost(Duration.ofMinutes(4))
                .pollInterval(Duration.ofSeconds(1))
                .ignoreException(IllegalStateException.class);
    }

    /** The program, for an operator whose home directory is {@code home}. */
    public Program console(Path home) {
        return HostedCluster.console(home);
    }

    /** Powers the nodes off: they would take processor time from other tests. */
    @Override
    public void close() {
        hosts.powerOff(NAMES.toArray(String[]::new));
    }
}
