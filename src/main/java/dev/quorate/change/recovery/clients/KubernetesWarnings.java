package dev.quorate.change.recovery.clients;

import dev.quorate.change.kubernetes.ApiServers;
import dev.quorate.format.kubernetes.KubeValue;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.model.application.Application;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What the operator must do for Kubernetes before its data goes back in time. None of it stops a recovery. */
final class KubernetesWarnings {
    private static final int RESOURCES_NAMED = 3;

    private KubernetesWarnings() {}

    /** @param data empty if its keys were not read */
    static List<String> before(Optional<ApplicationData> data, PresentState present, ApiServers restarted) {
        if (data.isEmpty()) {
            return List.of(ifFound(!restarted.names().isEmpty()));
        }
        List<String> lines = new ArrayList<>();
        List<String> others = restarted.others(data.get().kubernetes().apiServers());
        if (!others.isEmpty()) {
            lines.add(stop("the Kubernetes API server at "
                    + String.join(", ", others.stream().map(Quoting::of).toList())));
        } else if (restarted.names().isEmpty() && data.get().applications().contains(Application.KUBERNETES)) {
            lines.add(stop("every Kubernetes API server"));
        }
        lines.addAll(
                encryption(data.get().kubernetes(), present.ofMajority() ? present.kubernetes() : Optional.empty()));
        return lines;
    }

    /** @param seen whether an API server runs on the host of a member */
    static String ifFound(boolean seen) {
        return ("If Kubernetes uses this data, first stop %s yourself, and check that the EncryptionConfiguration still"
                        + " has the keys from the time of the data. It is unknown which keys the data needs.")
                .formatted(!seen ? "its API servers" : "the API servers on other hosts");
    }

    private static String stop(String which) {
        return "First stop %s yourself. It caches the old data, and Quorate can stop only static pods on the hosts of members."
                .formatted(which);
    }

    /**
     * Compares the names of the keys. The configuration of the API servers is not read: the present objects show what it has.
     *
     * @param present empty if it is not known
     */
    static List<String> encryption(KubernetesKeys restored, Optional<KubernetesKeys> present) {
        Map<String, Set<String>> now = present.map(KubernetesKeys::encryption).orElse(Map.of());
        Map<Comparison, List<String>> resources = new LinkedHashMap<>();
        restored.encryption()
                .forEach((prefix, needed) -> resources
                        .computeIfAbsent(
                                new Comparison(needed, now.getOrDefault(prefix, Set.of())), _ -> new ArrayList<>())
                        .add(Quoting.of(prefix)));
        return resources.entrySet().stream()
                .filter(each -> each.getKey().isDoubtful())
                .map(each -> each.getKey().text(LeasedKeys.list(each.getValue(), RESOURCES_NAMED)))
                .toList();
    }

    /** @param present empty if there is nothing to compare with */
    private record Comparison(Set<String> needed, Set<String> present) {
        boolean isDoubtful() {
            return present.isEmpty() ? !needed.equals(Set.of(KubeValue.NOT_ENCRYPTED)) : !present.containsAll(needed);
        }

        String text(String resources) {
            List<String> missing =
                    needed.stream().filter(form -> !present.contains(form)).toList();
            return ("Check the EncryptionConfiguration of every Kubernetes API server, and add what it lacks: this data has objects below %s"
                            + " that are %s. %s An API server that cannot read one object cannot list that resource, and may never become ready.")
                    .formatted(
                            resources,
                            String.join(", or ", missing)
                                    + (missing.contains(KubeValue.NOT_ENCRYPTED) ? " (provider identity)" : ""),
                            present.isEmpty()
                                    ? "It is unknown whether the API servers still have these keys."
                                    : "The present objects that Quorate has read are %s."
                                            .formatted(String.join(", or ", present)));
        }
    }
}
