package dev.quorate.change.recovery.clients;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.Keys;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.format.bolt.Slice;
import dev.quorate.format.kubernetes.KubeObject;
import dev.quorate.format.kubernetes.KubeValue;
import dev.quorate.format.store.StoredMessage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a recovery needs to know about Kubernetes in some data: how its objects are encrypted, and where its API servers are. */
public final class KubernetesKeys {
    private static final String SECRETS = KubeValue.REGISTRY + "secrets/";

    /** Has the port of the API servers, which their master leases lack. */
    private static final String ENDPOINTS = KubeValue.REGISTRY + "services/endpoints/default/kubernetes";

    /** The API server's prefix, the group of a custom resource, and the resource. */
    private static final Pattern RESOURCE = Pattern.compile("/[^/]+/([^/.]*\\.[^/]*/)?[^/]+/");

    /** Enough for the names of the provider and of the key. */
    private static final int HEADER_LENGTH = 300;

    /** So many objects of each resource are read from a member. */
    private static final int SAMPLE = 100;

    private final Map<String, String> encryptionByKey = new HashMap<>();
    private final Set<String> addresses = new TreeSet<>();
    private Optional<String> port = Optional.empty();

    /** Events and master leases have leases only so that they expire. They are no locks, and do no harm when they come back. */
    static boolean onlyExpires(String key, Slice value) {
        return (key.contains("/events/") || key.contains("/masterleases/"))
                && (key.startsWith(KubeValue.REGISTRY) || head(value, 3).equals(Bytes.of("k8s")));
    }

    private static Bytes head(Slice value, int length) {
        return StoredMessage.bytes(new Slice(value.page(), value.offset(), Math.min(value.length(), length)));
    }

    void put(String key, Slice value) {
        Bytes header = head(value, HEADER_LENGTH);
        if (KubeValue.isEncrypted(header) || key.startsWith(SECRETS)) {
            encryptionByKey.put(
                    key, KubeValue.encryption(header, value.length()).intern());
        } else {
            encryptionByKey.remove(key);
        }
        if (key.startsWith(KubeValue.MASTER_LEASES)) {
            addresses.add(key);
        } else if (key.equals(ENDPOINTS)) {
            port = KubeValue.of(new KeyValue(Bytes.of(key), StoredMessage.bytes(value), 0, 0, 0, 0))
                    .flatMap(found -> found instanceof KubeObject object
                            ? object.texts("subsets", "ports", "port").stream().findFirst()
                            : Optional.empty());
        }
    }

    void delete(String key) {
        encryptionByKey.remove(key);
        addresses.remove(key);
    }

    boolean isEmpty() {
        return encryptionByKey.isEmpty() && addresses.isEmpty();
    }

    /** A sample of what a member has now of the same resources. This needs no quorum. */
    KubernetesKeys counterpart(Keys member) {
        var present = new KubernetesKeys();
        Stream.concat(encryption().keySet().stream(), Stream.of(KubeValue.MASTER_LEASES))
                .map(prefix -> RangeRequest.of(KeyRange.prefix(Bytes.of(prefix)))
                        .withLimit(SAMPLE)
                        .withSerializable(true))
                .flatMap(request -> member.range(request).keyValues().stream())
                .forEach(found -> present.put(
                        found.key().word(),
                        new Slice(found.value().unsafeArray(), 0, found.value().length())));
        return present;
    }

    /** The results of {@link KubeValue#encryption}, by the prefix of each resource. */
    Map<String, Set<String>> encryption() {
        Map<String, Set<String>> forms = new TreeMap<>();
        encryptionByKey.forEach((key, form) -> {
            Matcher resource = RESOURCE.matcher(key);
            forms.computeIfAbsent(resource.lookingAt() ? resource.group() : "/", _ -> new TreeSet<>())
                    .add(form);
        });
        return forms;
    }

    /** For example, {@code encrypted by aescbc with key1}. */
    public List<String> encryptionKeys() {
        return encryptionByKey.values().stream()
                .filter(form -> !form.equals(KubeValue.NOT_ENCRYPTED))
                .distinct()
                .sorted()
                .toList();
    }

    /** The addresses under which API servers have registered themselves. */
    public List<String> apiServers() {
        return addresses.stream()
                .map(key -> key.substring(KubeValue.MASTER_LEASES.length()))
                .toList();
    }

    /** Empty if the data does not have the port, or {@code address} is no IP address. */
    public Optional<String> url(String address) {
        if (!address.matches("[0-9.]+|[0-9a-f]*:[0-9a-f:]+")) {
            return Optional.empty();
        }
        String host = address.contains(":") ? "[" + address + "]" : address;
        return port.filter(number -> number.matches("\\d{1,5}")).map(number -> "https://" + host + ":" + number);
    }
}
