package dev.quorate.cluster.statefulset;

import dev.quorate.adapter.kubernetes.Kubectl;
import dev.quorate.base.failure.Interruption;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The ConfigMaps and Secrets of a namespace. Each is read when it is first needed, and is kept only in memory. */
public final class KubeData {

    private final Kubectl kubectl;
    private final Map<String, Map<String, String>> configMaps = new HashMap<>();
    private final Map<String, Map<String, String>> secrets = new LinkedHashMap<>();

    KubeData(Kubectl kubectl) {
        this.kubectl = kubectl;
    }

    public Kubectl kubectl() {
        return kubectl;
    }

    /** The values by key; none if the ConfigMap does not exist. */
    synchronized Map<String, String> configMap(String name) {
        return configMaps.computeIfAbsent(name, _ -> data("configmap", name));
    }

    /** The decoded values by key; none if the Secret does not exist. */
    synchronized Map<String, String> secret(String name) {
        return secrets.computeIfAbsent(name, _ -> {
            Map<String, String> values = data("secret", name);
            values.replaceAll((_, value) -> new String(Base64.getMimeDecoder().decode(value), StandardCharsets.UTF_8));
            return values;
        });
    }

    /** The names of the Secrets that were read so far. */
    public synchronized List<String> secretsRead() {
        return secrets.keySet().stream().filter(name -> !secret(name).isEmpty()).toList();
    }

    private Map<String, String> data(String kind, String name) {
        try {
            return kubectl.get(kind, name)
                    .map(found -> found.get("data").textFields())
                    .orElseGet(HashMap::new);
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }
}
