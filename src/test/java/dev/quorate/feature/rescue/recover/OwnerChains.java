package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.change.kubernetes.ApiServers;
import dev.quorate.testing.hosts.AdoptedNodes;
import dev.quorate.testing.hosts.KubernetesNodes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** A namespace in which a Deployment owns an encrypted Secret, which owns ConfigMaps, as operators make them. */
record OwnerChains(AdoptedNodes cluster, String namespace) {
    private static final String CREATE = """
            owned() {
                printf '{"apiVersion":"v1","kind":"%s","metadata":{"name":"%s","ownerReferences":[{"apiVersion":"%s","kind":"%s","name":"a","uid":"%s","blockOwnerDeletion":true}]}}' "$@"
            }
            create() { kubectl -n "$namespace" create -o 'jsonpath={.metadata.uid}' "$@"; }
            create namespace "$namespace"
            deployment=$(create deployment a --image localhost/web --replicas 0)
            secret=$(owned Secret a apps/v1 Deployment "$deployment" | create -f -)
            for name in a b; do owned ConfigMap $name v1 Secret "$secret"; done | create -f -
            """;

    /** Restores as an operator who has the hosts. */
    void assertKeptAfterRestore() {
        String before = controllerManager();
        assertKeptAfter(cluster.console()::run);
        assertThat(controllerManager()).isNotEmpty().isNotEqualTo(before);
        assertThat(cluster.nodes().file("etcd1", ApiServers.STOPPED.toString())).doesNotExist();
    }

    /** Restores as an operator who has only an endpoint, and the empty directory {@code home}. */
    void assertKeptAfterRestoreFrom(Path home) {
        String before = controllerManager();
        String connection =
                " --endpoints https://%s:2379 --cacert %s/ca.crt --cert %2$s/healthcheck-client.crt --key %2$s/healthcheck-client.key"
                        .formatted(
                                cluster.console().address(1),
                                cluster.nodes().file("etcd1", "/etc/kubernetes/pki/etcd"));
        assertKeptAfter(line -> new Program(home).run((line + connection).split(" ")));
        assertThat(controllerManager()).isEqualTo(before);
    }

    private String controllerManager() {
        return cluster.nodes().pid("etcd1", "kube-controller-manager");
    }

    /** Leaves nothing to a race: the garbage collector must first note the owners as absent, and later examine the Secret. */
    private void assertKeptAfter(Function<String, Program.Result> console) {
        cluster.nodes().shell("etcd1", "namespace=" + namespace + "\n" + CREATE);
        String before = objects();
        Path snapshot = cluster.console().directory().resolve(namespace + ".db");
        cluster.console().run("snapshot save " + snapshot);
        kubectl("delete deployment a");
        KubernetesNodes.await("the garbage collector").until(() -> objects().isBlank());

        String listed = kubectl("create configmap mark -o jsonpath={.metadata.resourceVersion}");
        Program.Result restored =
                console.apply("kube restore --yes -n %s --snapshot %s".formatted(namespace, snapshot));

        assertThat(restored.status()).as(restored.text()).isZero();
        assertThat(restored.text()).doesNotContain("warning");
        assertThat(addedAfter(listed)).contains("a", "b");
        kubectl("patch configmap b --type merge -p {\"metadata\":{\"ownerReferences\":null}}");
        KubernetesNodes.await("the objects stay")
                .during(Duration.ofSeconds(2))
                .atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(objects()).as(restored.text()).isEqualTo(before));
        assertThat(cluster.nodes().kubectl("get leases -n kube-system -o name")).doesNotContain("quorate");
    }

    /** The ConfigMaps that a client sees whose watch breaks after each event, and resumes as an informer does. */
    private List<String> addedAfter(String version) {
        Optional<String> event = cluster.nodes()
                .shell(
                        "etcd1",
                        "kubectl get --raw '/api/v1/namespaces/%s/configmaps?watch=1&timeoutSeconds=2&resourceVersion=%s'"
                                .formatted(namespace, version))
                .lines()
                .findFirst();
        if (event.isEmpty()) {
            return List.of();
        }
        assertThat(field(event.get(), "type")).as(event.get()).isEqualTo("ADDED");
        return Stream.concat(
                        Stream.of(field(event.get(), "name")),
                        addedAfter(field(event.get(), "resourceVersion")).stream())
                .toList();
    }

    private static String field(String event, String name) {
        return event.replaceFirst(".*?\"" + name + "\":\"([^\"]*)\".*", "$1");
    }

    private String objects() {
        return kubectl(
                "get deployment/a secret/a configmap/a configmap/b --ignore-not-found --no-headers -o custom-columns=:.kind,:.metadata.uid");
    }

    private String kubectl(String line) {
        return cluster.nodes().kubectl("-n " + namespace + " " + line);
    }
}
