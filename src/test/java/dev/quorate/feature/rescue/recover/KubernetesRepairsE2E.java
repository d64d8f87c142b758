package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.change.kubernetes.ApiServers;
import dev.quorate.testing.BuiltProgram;
import dev.quorate.testing.LoggedProcess;
import dev.quorate.testing.hosts.AdoptedNodes;
import dev.quorate.testing.hosts.HostedCluster;
import dev.quorate.testing.hosts.KubernetesNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Repairs that concern the API server and its objects, on kubeadm's nodes. kubectl is the judge. */
@Tag("hosts")
@Tag("long")
@Timeout(900)
class KubernetesRepairsE2E {
    private static final String DEFINITION = """
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: widgets.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {plural: widgets, kind: Widget}
          versions:
            - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
        """;

    @TempDir
    private static Path home;

    @AutoClose
    private static AdoptedNodes cluster;

    private static KubernetesNodes nodes;
    private static HostedCluster console;

    @BeforeAll
    static void adopt() throws IOException {
        cluster = new AdoptedNodes(home);
        nodes = cluster.nodes();
        console = cluster.console();
    }

    @Test
    void aDeletedNamespaceComesBackFromTheHistoryAndThenFromASnapshot() throws IOException {
        createShop();
        String before = shop();
        console.run("snapshot save");
        nodes.kubectl("delete namespace shop");
        nodes.kubectl("create namespace later");

        assertThat(console.run("recover").output())
                .contains("namespace shop was deleted", "kube restore --namespace shop");
        console.run("kube restore --namespace shop --yes");

        assertThat(shop()).isEqualTo(before);
        assertThat(nodes.kubectl("get secret db -n shop -o jsonpath={.data.password}"))
                .isEqualTo("aHVudGVyMg==");
        assertThat(console.run("kube ls secrets -n shop").output()).contains("encrypted by aescbc");
        assertThat(nodes.kubectl("get namespace later shop")).doesNotContain("Terminating");

        nodes.kubectl("delete namespace shop");
        console.run("compaction " + nodes.kubectl("create namespace latest -o jsonpath={.metadata.resourceVersion}")
                + " --yes");
        String hint = console.refused("kube restore --namespace shop --yes");
        console.run(hint.substring(hint.indexOf("kube restore")).split(";")[0] + " --yes");

        assertThat(shop()).isEqualTo(before);
        nodes.kubectl("scale deployment web -n shop --replicas 3");
        KubernetesNodes.await("a third pod")
                .until(() -> nodes.kubectl("get pods -n shop -o name").lines().count() == 3);
    }

    @Test
    void chainsOfOwnersStayAfterARestoreWithoutTheHosts(@TempDir Path empty) {
        new OwnerChains(cluster, "remote").assertKeptAfterRestoreFrom(empty);
    }

    @Test
    void theControllerManagerRunsAgainAfterAnInterruptedRestore(@TempDir Path empty) throws Exception {
        nodes.kubectl("create configmap paused");
        nodes.kubectl("delete configmap paused");
        String[] restore = {"kube", "restore", "cm/paused", "--yes"};

        endWhenStopped("kube-controller-manager", Process::destroy, restore);
        assertControllerManagerRuns();

        nodes.kubectl("delete configmap paused --ignore-not-found");
        endWhenStopped("kube-controller-manager", Process::destroyForcibly, restore);
        assertThat(console.run(String.join(" ", restore)).text()).contains("an earlier restore has left");
        assertControllerManagerRuns();

        nodes.kubectl("delete configmap paused");
        endWhenStopped("kube-controller-manager", Process::destroyForcibly, restore);
        var colleague = new HostedCluster(empty, nodes.hosts(), KubernetesNodes.NAMES.size());
        colleague.allowSsh();
        assertThat(colleague
                        .console()
                        .fails("recover", "--hosts", console.address(1))
                        .text())
                .contains("has stopped kube-controller-manager", "kube restart");
        colleague.run("cluster adopt prod --hosts " + console.address(1));
        KubernetesNodes.await("the expiry of the killed console's lock")
                .until(
                        () -> colleague
                                .console()
                                .run("kube", "restart", "--yes")
                                .text(),
                        text -> !text.contains("another console"));
        assertControllerManagerRuns();
    }

    private static void assertControllerManagerRuns() {
        assertThat(nodes.file("etcd1", ApiServers.STOPPED.toString())).doesNotExist();
        KubernetesNodes.await("the controller manager")
                .until(() -> !nodes.pid("etcd1", "kube-controller-manager").isEmpty());
    }

    private static void createShop() throws IOException {
        Files.writeString(nodes.file("etcd1", "/opt/definition.yaml"), DEFINITION);
        Files.writeString(
                nodes.file("etcd1", "/opt/widget.yaml"),
                "---\n{apiVersion: example.com/v1, kind: Widget, metadata: {name: blue, namespace: shop}, size: 3}");
        nodes.kubectl("apply -f /opt/definition.yaml");
        nodes.kubectl("create namespace shop");
        nodes.kubectl("create secret generic db -n shop --from-literal password=hunter2");
        nodes.kubectl("create deployment web -n shop --image localhost/web --replicas 2");
        nodes.kubectl("expose deployment web -n shop --port 80");
        KubernetesNodes.await("the widget")
                .until(() -> nodes.kubectl("apply -f /opt/widget.yaml").contains("blue"));
        KubernetesNodes.await("the pods")
                .until(() -> nodes.kubectl("get pods -n shop -o name").lines().count() == 2);
    }

    /** The objects by their IDs, which no object that is created again has. */
    private static String shop() {
        return nodes.kubectl(
                "get secrets,widgets,deployments,services -n shop -o custom-columns=:.kind,:.metadata.uid");
    }

    @Test
    void aConsoleIsKilledWhileTheApiServerIsStopped() throws Exception {
        nodes.kubectl("create namespace kept");
        console.run("snapshot save " + home.resolve("kept.db"));
        nodes.kubectl("create namespace lost");

        endWhenStopped(
                "kube-apiserver",
                Process::destroyForcibly,
                "recover",
                "restore",
                home.resolve("kept.db").toString(),
                "--yes");
        String diagnosis = cluster.diagnosis();
        assertThat(diagnosis).containsPattern("etcd1(, etcd\\d)*: a recovery has stopped its API server");
        // While no data is replaced, the first advice is the one that loses nothing, and the restore is the
        // alternative.
        List<String> restores = diagnosis
                .lines()
                .filter(line -> line.matches("(do|or): recover restore .*kept\\.db"))
                .toList();
        assertThat(restores).as(diagnosis).hasSize(1);
        console.run(restores.getFirst().substring("do: ".length()) + " --yes");

        assertThat(nodes.kubectl("get namespaces -o name")).contains("kept").doesNotContain("lost");
        cluster.assertRepaired("kept");
    }

    @Test
    void aConsoleWithoutTheRecordOfTheRecoveryStartsTheApiServer() {
        nodes.kubectl("create namespace orphan");
        nodes.shell(
                "etcd1",
                "cd /etc/kubernetes; mkdir quorate-stopped; mv manifests/kube-[ac]* quorate-stopped; kill -KILL $(pidof kube-apiserver)");

        assertThat(cluster.followRecover()).isEqualTo("kube restart");

        nodes.kubectl("get namespace orphan");
        cluster.assertRepaired("orphan");
    }

    private static void endWhenStopped(String program, Consumer<Process> end, String... line) throws Exception {
        Path stopped = nodes.file("etcd1", "/etc/kubernetes/quorate-stopped/" + program + ".yaml");
        Process running = new BuiltProgram(home).start(home.resolve("out"), home.resolve("error"), line);
        try {
            new LoggedProcess(running, home.resolve("error"))
                    .await("manifest has been moved")
                    .atMost(Duration.ofMinutes(4))
                    .until(() -> Files.exists(stopped));
        } finally {
            end.accept(running);
            running.waitFor();
        }
    }
}
