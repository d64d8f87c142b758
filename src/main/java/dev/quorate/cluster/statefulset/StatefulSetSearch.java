package dev.quorate.cluster.statefulset;

import dev.quorate.adapter.document.PlainValue;
import dev.quorate.adapter.kubernetes.Kubectl;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.model.spec.StatefulSetSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the StatefulSet that runs etcd in a namespace. */
public record StatefulSetSearch(Kubectl kubectl) {

    /** The signs of etcd's container, the surest first. A sidecar may have etcd's image, and a client may have ETCD_ variables. */
    private static final List<Predicate<PlainValue>> SIGNS = List.of(
            container ->
                    container.get("command").texts().stream().limit(1).anyMatch(word -> word.matches("(.*/)?etcd")),
            container -> container.text("name").equals("etcd"),
            container -> container.get("env").items().stream()
                    .anyMatch(variable ->
                            variable.text("name").matches("ETCD_(DATA_DIR|INITIAL_CLUSTER|LISTEN_CLIENT_URLS)")),
            container -> container.text("image").matches("(.*/)?etcd([:@].*)?"));

    /** @param name needed only if several StatefulSets run etcd */
    public StatefulSetDefinition find(Optional<String> name) throws InterruptedException {
        List<PlainValue> all = name.isPresent()
                ? kubectl.get("statefulset", name.get()).stream().toList()
                : kubectl.list("statefulsets");
        List<PlainValue> found =
                all.stream().filter(each -> etcdContainer(each).isPresent()).toList();
        if (found.size() > 1) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "several StatefulSets in %s run etcd: %s".formatted(kubectl.place(), names(found)),
                    "choose one with --statefulset NAME");
        }
        if (found.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "no StatefulSet %sruns etcd in %s"
                            .formatted(
                                    name.map(wanted -> "named " + wanted + " ").orElse(""), kubectl.place()),
                    "check the namespace and --kube-context; to list all StatefulSets, run: "
                            + kubectl.line("get", "statefulsets", "--all-namespaces"));
        }
        return definition(found.getFirst());
    }

    private StatefulSetDefinition definition(PlainValue json) {
        PlainValue container = etcdContainer(json).orElseThrow();
        PlainValue metadata = json.get("metadata");
        var spec = new StatefulSetSpec(
                kubectl.kubeconfig(),
                kubectl.context(),
                kubectl.namespace(),
                metadata.text("name"),
                Optional.of(metadata.text("uid")),
                container.text("name"),
                StatefulSetSpec.DEFAULT_HELPER_IMAGE);
        return new StatefulSetDefinition(spec, json, container, new KubeData(kubectl));
    }

    private static String names(List<PlainValue> statefulSets) {
        return statefulSets.stream()
                .map(each -> each.get("metadata").text("name"))
                .collect(Collectors.joining(", "));
    }

    private static Optional<PlainValue> etcdContainer(PlainValue statefulSet) {
        List<PlainValue> containers = StatefulSetDefinition.containers(statefulSet).stream()
                .filter(container -> Stream.of("command", "args")
                        .flatMap(field -> container.get(field).texts().stream())
                        .noneMatch(word -> word.equals("grpc-proxy") || word.equals("gateway")))
                .toList();
        return SIGNS.stream().flatMap(sign -> containers.stream().filter(sign)).findFirst();
    }
}
