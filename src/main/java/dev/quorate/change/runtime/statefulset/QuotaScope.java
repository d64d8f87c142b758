package dev.quorate.change.runtime.statefulset;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.adapter.document.PlainValue;
import java.util.stream.Stream;

/**
 * What decides whether a ResourceQuota with scopes counts a pod.
 *
 * @param bestEffort whether none of its containers has a request or a limit for CPU or memory
 * @param crossesNamespaces whether one of its affinity terms selects pods of other namespaces
 */
record QuotaScope(String priorityClass, boolean bestEffort, boolean crossesNamespaces) {

    /** For the pod of a member. Admission gives a pod the default priority class. */
    static QuotaScope of(PodTemplate template) {
        JsonNode spec = template.asAdmitted().path("spec");
        boolean sized = Stream.of("containers", "initContainers")
                .flatMap(field -> spec.path(field).valueStream())
                .flatMap(container -> container.path("resources").valueStream())
                .anyMatch(amounts -> amounts.has("cpu") || amounts.has("memory"));
        JsonNode affinity = spec.path("affinity");
        return new QuotaScope(
                spec.path("priorityClassName")
                        .asText(template.admitted()
                                .at("/spec/priorityClassName")
                                .asText()),
                !sized,
                affinity.findValue("namespaceSelector") != null || affinity.findValue("namespaces") != null);
    }

    /** Temporary pods always have requests. */
    QuotaScope ofTemporaryPods() {
        return new QuotaScope(priorityClass, false, crossesNamespaces);
    }

    boolean isCountedBy(PlainValue quota) {
        PlainValue spec = quota.get("spec");
        return spec.get("scopes").texts().stream().allMatch(this::has)
                && spec.get("scopeSelector").get("matchExpressions").items().stream()
                        .allMatch(this::matches);
    }

    private boolean matches(PlainValue rule) {
        String scope = rule.text("scopeName");
        if (!scope.equals("PriorityClass")) {
            return has(scope);
        }
        return switch (rule.text("operator")) {
            case "In" -> rule.get("values").texts().contains(priorityClass);
            case "NotIn" -> !rule.get("values").texts().contains(priorityClass);
            case "DoesNotExist" -> priorityClass.isEmpty();
            default -> !priorityClass.isEmpty();
        };
    }

    /** None of these pods has a deadline. A scope that is not known here is left to the server. */
    private boolean has(String scope) {
        return switch (scope) {
            case "NotTerminating" -> true;
            case "BestEffort" -> bestEffort;
            case "NotBestEffort" -> !bestEffort;
            case "PriorityClass" -> !priorityClass.isEmpty();
            case "CrossNamespacePodAffinity" -> crossesNamespaces;
            default -> false;
        };
    }
}
