package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.testing.hosts.AdoptedNodes;
import dev.quorate.testing.hosts.KubernetesNodes;
import java.nio.file.Path;
import java.time.Duration;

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

    /** Leaves nothing to a race: the garbage collector must first note the owners as absent, and later examine the Secret. */
    void assertKeptAfterRestore() {
        cluster.nodes().shell("etcd1", "namespace=" + namespace + "\n" + CREATE);
        String before = objects();
        Path snapshot = cluster.console().directory().resolve(namespace + ".db");
        cluster.console().run("snapshot save " + snapshot);
        kubectl("delete deployment a");
        KubernetesNodes.await("the garbage collector").until(() -> objects().isBlank());

        Program.Result restored =
                cluster.console().run("kube restore --yes -n %s --snapshot %s".formatted(namespace, snapshot));

        kubectl("patch configmap b --type merge -p {\"metadata\":{\"ownerReferences\":null}}");
        KubernetesNodes.await("the objects stay")
                .during(Duration.ofSeconds(2))
                .atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(objects()).as(restored.text()).isEqualTo(before));
        assertThat(cluster.nodes().kubectl("get leases -n kube-system -o name")).doesNotContain("quorate");
    }

    private String objects() {
        return kubectl(
                "get deployment/a secret/a configmap/a configmap/b --ignore-not-found --no-headers -o custom-columns=:.kind,:.metadata.uid");
    }

    private String kubectl(String line) {
        return cluster.nodes().kubectl("-n " + namespace + " " + line);
    }
}
