package dev.quorate.change.runtime.statefulset;

import dev.quorate.adapter.kubernetes.Kubectl;
import dev.quorate.kernel.plan.StepState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Asks Kubernetes whether the user may do all that a repair does to the pod of a member. */
final class PodPermissions {

    /** @param name empty for all objects: temporary pods have random names */
    private record Permission(String verb, String group, String resource, String subresource, String name) {

        String review(String namespace) {
            return """
                    {"apiVersion":"authorization.k8s.io/v1","kind":"SelfSubjectAccessReview","spec":{"resourceAttributes":
                    {"namespace":"%s","verb":"%s","group":"%s","resource":"%s","subresource":"%s","name":"%s"}}}
                    """.formatted(namespace, verb, group, resource, subresource, name);
        }

        String text() {
            return verb + " " + resource + (subresource.isEmpty() ? "" : "/" + subresource);
        }
    }

    private PodPermissions() {}

    /** @param scales whether the StatefulSet must be scaled up */
    static Optional<StepState.Blocked> refusal(PodAccess access, boolean scales) throws InterruptedException {
        List<Permission> needed = new ArrayList<>(List.of(
                new Permission("delete", "", "pods", "", ""),
                new Permission("patch", "", "pods", "", access.name()),
                new Permission("get", "", "pods", "log", "")));
        if (scales) {
            needed.add(new Permission(
                    "update", "apps", "statefulsets", "scale", access.spec().name()));
        }
        String reviews = needed.stream()
                .map(each -> each.review(access.spec().namespace()))
                .collect(Collectors.joining());
        List<String> allowed = access.kubectl()
                .require(
                        "check your permissions",
                        List.of(
                                "create",
                                "--validate=false",
                                "--filename=-",
                                "--output=jsonpath={.status.allowed}{\"\\n\"}"),
                        reviews.getBytes(StandardCharsets.UTF_8),
                        Kubectl.TIMEOUT)
                .text()
                .lines()
                .toList();
        String missing = IntStream.range(0, needed.size())
                .filter(index -> index >= allowed.size() || !allowed.get(index).equals("true"))
                .mapToObj(index -> needed.get(index).text())
                .collect(Collectors.joining(", "));
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(new StepState.Blocked(
                        "you are not permitted to %s in %s"
                                .formatted(missing, access.kubectl().place()),
                        "ask for those permissions, or use a context that has them"));
    }
}
