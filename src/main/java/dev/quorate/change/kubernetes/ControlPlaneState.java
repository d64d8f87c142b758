package dev.quorate.change.kubernetes;

import dev.quorate.adapter.etcd.BadUrlException;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.format.kubernetes.KubeValue;
import dev.quorate.model.spec.NodeSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a host has of a control plane.
 *
 * @param facts the lines of {@code control-plane.sh show}, by their first word
 */
record ControlPlaneState(Map<String, List<String>> facts) {
    private static final Set<String> LOOPBACK = Set.of("127.0.0.1", "localhost", "::1", "[::1]");

    private static final String CONTROLLERS = "kube-controller-manager";

    static ControlPlaneState parse(String text) {
        return new ControlPlaneState(text.lines()
                .map(line -> line.split(" ", 2))
                .filter(words -> words.length == 2)
                .collect(Collectors.groupingBy(
                        words -> words[0], Collectors.mapping(words -> words[1], Collectors.toList()))));
    }

    private List<String> all(String fact) {
        return facts.getOrDefault(fact, List.of());
    }

    /** Of a flag that is given twice, the last counts. */
    private Optional<String> flag(String name) {
        return all(name).reversed().stream().findFirst();
    }

    /** Whether they were stopped, and not all were started again. */
    boolean isStopped() {
        return facts.containsKey("interrupted");
    }

    /** Whether the controller manager was stopped alone, as for a restore of objects. */
    boolean areOnlyControllersStopped() {
        return all("stopped").equals(List.of(CONTROLLERS));
    }

    boolean hasControllers() {
        return programs().contains(CONTROLLERS);
    }

    boolean runsControllers() {
        return all("process").contains(CONTROLLERS);
    }

    /** Whether no controller manager runs, and the kubelet will start none. */
    boolean areControllersDown() {
        return !runsControllers() && !all("manifest").contains(CONTROLLERS);
    }

    /** Why the controller manager could not be stopped and started again. */
    Optional<String> controllersObstacle() {
        if (!hasControllers()) {
            return runsControllers() ? Optional.of("it is not a static pod") : Optional.empty();
        }
        if (all("stopped").contains("kube-apiserver")) {
            return Optional.of("a recovery has stopped the API server");
        }
        return all("process").contains("kubelet") ? Optional.empty() : Optional.of("the kubelet is not running");
    }

    boolean hasHostName(String name) {
        return all("hostname").stream().anyMatch(name::equalsIgnoreCase);
    }

    /** The beginning of the API server's keys, with both slashes. */
    String prefix() {
        return flag("etcd-prefix")
                .map(given -> ("/" + given + "/").replaceAll("/+", "/"))
                .orElse(KubeValue.REGISTRY);
    }

    /** The programs that have a manifest, stopped or not. */
    List<String> programs() {
        return Stream.concat(all("manifest").stream(), all("stopped").stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** Whether none of them runs, and the kubelet will start none. */
    boolean isDown() {
        return all("manifest").isEmpty() && programs().stream().noneMatch(all("process")::contains);
    }

    List<String> notRunning() {
        return programs().stream()
                .filter(program -> !all("process").contains(program))
                .toList();
    }

    /** The address under which the API server registers itself. */
    Optional<String> address() {
        return flag("advertise-address");
    }

    /** Where the API server listens, as seen from its host. */
    String url() {
        String host = flag("bind-address")
                .filter(address -> !Set.of("0.0.0.0", "::").contains(address))
                .orElse("127.0.0.1");
        return "https://%s:%s"
                .formatted(
                        host.contains(":") ? "[" + host + "]" : host,
                        flag("secure-port").orElse("6443"));
    }

    /**
     * The names of those {@code members} that the API server has as endpoints. It may use another etcd altogether.
     *
     * @param local the member on the same host
     */
    Set<String> uses(List<NodeSpec> members, NodeSpec local, int port) {
        return Stream.concat(all("etcd-servers").stream(), all("etcd-servers-overrides").stream())
                .flatMap(list -> Stream.of(list.split("[,;#]")))
                .flatMap(word -> endpoint(word).stream())
                .filter(endpoint -> endpoint.port() == port)
                .flatMap(endpoint -> LOOPBACK.contains(endpoint.host())
                        ? Stream.of(local)
                        : members.stream().filter(member -> member.isAt(endpoint.host())))
                .map(NodeSpec::name)
                .collect(Collectors.toSet());
    }

    /** Empty for the other words in the flags, such as the resource of an override. */
    private static Optional<Endpoint> endpoint(String word) {
        try {
            return Optional.of(Endpoint.parse(word))
                    .filter(endpoint -> endpoint.socket().isEmpty());
        } catch (BadUrlException _) {
            return Optional.empty();
        }
    }
}
