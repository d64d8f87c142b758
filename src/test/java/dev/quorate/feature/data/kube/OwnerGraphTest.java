package dev.quorate.feature.data.kube;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.format.kubernetes.KubeValue;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OwnerGraphTest {
    @Test
    void anObjectFollowsAllItsOwners() {
        assertThat(order(map("a", "ConfigMap/b", "ConfigMap/z"), map("b"), map("c", "ConfigMap/a"), map("z")))
                .containsExactly("b", "z", "a", "c");
    }

    @Test
    void encryptedObjectsFollowPossibleOwnersAndPrecedeTheirDependents() {
        assertThat(order(map("a", "Secret/old"), secret("new", 9), secret("old", 5), map("z")))
                .containsExactly("z", "old", "a", "new");
    }

    @Test
    void aCycleIsWrittenLastAndAMissingOwnerOmitsNothing() {
        assertThat(order(map("a", "ConfigMap/b"), map("b", "ConfigMap/a"), map("c", "ConfigMap/gone")))
                .containsExactly("c", "a", "b");
    }

    @Test
    void aMissingNamespaceIsFollowedOnlyByWhatItOwns() {
        StoredObject namespace = stored("namespaces/shop", "k8s:enc:aescbc:v1:key1:x", 1);
        var graph = new OwnerGraph(List.of(namespace, map("a", "ConfigMap/b"), map("b", "Namespace/shop"), map("c")));

        assertThat(graph.withNamespaceLast())
                .map(object -> object.name().name())
                .containsExactly("c", "shop", "b", "a");
    }

    private static List<String> order(StoredObject... objects) {
        return new OwnerGraph(List.of(objects))
                .inOrder().stream().map(object -> object.name().name()).toList();
    }

    private static StoredObject map(String name, String... owners) {
        String references = Stream.of(owners)
                .map(owner -> owner.replaceAll("(.*)/(.*)", "{\"kind\":\"$1\",\"name\":\"$2\",\"uid\":\"$2\"}"))
                .collect(Collectors.joining(","));
        return stored(
                "configmaps/shop/" + name,
                "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"uid\":\"%s\",\"ownerReferences\":[%s]}}"
                        .formatted(name, references),
                20);
    }

    private static StoredObject secret(String name, long created) {
        return stored("secrets/shop/" + name, "k8s:enc:aescbc:v1:key1:x", created);
    }

    private static StoredObject stored(String path, String value, long created) {
        return StoredObject.of(
                new KeyValue(Bytes.of(KubeValue.REGISTRY + path), Bytes.of(value), created, created, 1, 0),
                KubeValue.REGISTRY);
    }
}
