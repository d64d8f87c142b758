package dev.quorate.testing.hosts;

import dev.quorate.Program;
import dev.quorate.testing.Waits;
import java.nio.file.Path;
import java.time.Duration;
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
