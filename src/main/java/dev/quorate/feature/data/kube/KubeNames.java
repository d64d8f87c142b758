package dev.quorate.feature.data.kube;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.feature.NameQuery;
import dev.quorate.format.kubernetes.KubeValue;
import dev.quorate.kernel.command.TypedWords;
import java.util.List;
import java.util.stream.Stream;

/** Completes resources, objects and namespaces. */
final class KubeNames {

    /** Limits the keys that one Tab reads. */
    private static final int MAX_COUNT = 5000;

    private KubeNames() {}

    static NameQuery.Names resources(EtcdClient client, TypedWords before, String ending) {
        return new NameQuery.Names(
                registry(client, before).resources().stream()
                        .map(resource -> resource.name() + ending)
                        .toList(),
                true);
    }

    /** Without {@code -n}, which usually comes later in the line, it proposes the objects of all namespaces. */
    static NameQuery.Names objects(EtcdClient client, TypedWords before, String typed) {
        List<String> words = split(Stream.concat(before.arguments().stream(), Stream.of(typed)));
        if (words.size() == 1) {
            return resources(client, before, "/");
        }
        if (words.size() > 2) {
            return new NameQuery.Names(List.of(), true);
        }
        KubeRegistry registry = registry(client, before);
        String within = before.of(KubeCommands.NAMESPACE)
                .map(namespace -> namespace + "/" + words.getLast())
                .orElse("");
        List<KubeRegistry.ObjectName> found =
                registry.namesBelow(registry.resource(words.getFirst()).path() + "/" + within, MAX_COUNT);
        String resource = typed.substring(0, typed.indexOf('/') + 1);
        return new NameQuery.Names(
                found.stream().map(object -> resource + object.name()).toList(), found.size() < MAX_COUNT);
    }

    /** Those that have the resource or the object that the line names, or else all. */
    static NameQuery.Names namespaces(EtcdClient client, TypedWords before, String typed) {
        KubeRegistry registry = registry(client, before);
        List<String> words = split(before.arguments().stream());
        if (words.isEmpty()) {
            List<KubeRegistry.ObjectName> all = registry.namesBelow("namespaces/" + typed, MAX_COUNT);
            return new NameQuery.Names(
                    all.stream().map(KubeRegistry.ObjectName::name).toList(), all.size() < MAX_COUNT);
        }
        List<KubeRegistry.ObjectName> found =
                registry.namesBelow(registry.resource(words.getFirst()).path() + "/" + typed, MAX_COUNT);
        return new NameQuery.Names(
                found.stream()
                        .filter(object -> words.size() == 1 || object.name().equals(words.getLast()))
                        .map(KubeRegistry.ObjectName::namespace)
                        .filter(namespace -> !namespace.isEmpty())
                        .toList(),
                found.size() < MAX_COUNT);
    }

    /** {@code pods/web} and {@code pods web} are the same two words. */
    private static List<String> split(Stream<String> arguments) {
        return arguments.flatMap(word -> Stream.of(word.split("/", -1))).toList();
    }

    private static KubeRegistry registry(EtcdClient client, TypedWords before) {
        return new KubeRegistry(client.keys(), before.of(KubeCommands.PREFIX).orElse(KubeValue.REGISTRY), 0);
    }
}
