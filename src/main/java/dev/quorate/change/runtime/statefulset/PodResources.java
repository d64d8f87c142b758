package dev.quorate.change.runtime.statefulset;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.adapter.document.PlainValue;
import dev.quorate.adapter.kubernetes.Quantity;
import dev.quorate.cluster.statefulset.MemberPod;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Sizes the containers of temporary pods so that the namespace admits them. They request little, because the node may be full.
 *
 * @param policies the LimitRanges of the namespace, and those of its ResourceQuotas that count the pods
 * @param shares among how many pods the rest of a quota is divided
 * @param awaited the pods of members that a quota does not count now, and must have room for later
 */
record PodResources(List<PlainValue> policies, int shares, List<JsonNode> awaited) {

    /** Amounts are whole numbers of {@code unit}. */
    private enum Resource {
        CPU("cpu", "m", 50),
        MEMORY("memory", "Mi", 32),
        STORAGE("ephemeral-storage", "Mi", 16);

        private final String key;
        private final String unit;
        private final int idle;

        Resource(String key, String unit, int idle) {
            this.key = key;
            this.unit = unit;
            this.idle = idle;
        }

        Optional<Double> amount(String quantity) {
            double one = Quantity.parse("1" + unit).orElseThrow();
            return Quantity.parse(quantity).map(value -> Math.rint(value / one * 1e6) / 1e6);
        }
    }

    /**
     * Each member may need a helper pod, and one share is left for the pods that test the scheduler.
     *
     * @param counted whether the pod of a member has its share of a quota
     */
    static PodResources read(PodAccess access, PodTemplate template, QuotaScope scope, Predicate<MemberPod> counted)
            throws InterruptedException {
        List<PlainValue> policies = new ArrayList<>(access.kubectl().listIfPermitted("limitranges"));
        access.kubectl().listIfPermitted("resourcequotas").stream()
                .filter(scope::isCountedBy)
                .forEach(policies::add);
        List<String> members = template.definition().pods();
        List<JsonNode> awaited = new ArrayList<>();
        for (String member : policies.isEmpty() ? List.<String>of() : members) {
            if (access.get(member).filter(counted).isEmpty()) {
                awaited.add(template.asAdmitted());
            }
        }
        return new PodResources(policies, Math.max(1, members.size()) + 1, awaited);
    }

    /** Whether every quota has room for the awaited pods. */
    boolean admitsAwaited() {
        return awaited.isEmpty()
                || (Math.min(free("pods", Quantity::parse), free("count/pods", Quantity::parse)) >= awaited.size()
                        && Stream.of(Resource.values())
                                .allMatch(resource ->
                                        share(resource, "requests") >= 0 && share(resource, "limits") >= 0));
    }

    /**
     * @param member the resources of etcd's container
     * @param works whether the container runs etcd's programs on the data, which need the member's limits if the quota has them
     */
    ObjectNode of(JsonNode member, boolean works) {
        ObjectNode resources = PodTemplate.JSON.createObjectNode();
        for (Resource resource : Resource.values()) {
            double least = bounds("min", resource)
                    .flatMap(text -> resource.amount(text).stream())
                    .reduce(1.0, Math::max);
            double ratio = bounds("maxLimitRequestRatio", resource)
                    .flatMap(text -> Quantity.parse(text).stream())
                    .reduce(Double.POSITIVE_INFINITY, Math::min);
            Optional<Double> limit = resource.amount(
                            member.path("limits").path(resource.key).asText())
                    .map(own -> {
                        double idle = Math.ceil(Math.max(least, Math.min(own, resource.idle)));
                        return works ? Math.max(idle, Math.floor(Math.min(own, room(resource, ratio) - idle))) : idle;
                    });
            limit.ifPresent(
                    amount -> resources.withObject("limits").put(resource.key, amount.longValue() + resource.unit));
            if (resource != Resource.STORAGE || limit.isPresent()) {
                resources
                        .withObject("requests")
                        .put(
                                resource.key,
                                (long) Math.ceil(Math.max(least, limit.orElse(0.0) / ratio)) + resource.unit);
            }
        }
        return resources;
    }

    /** The highest sum of the limits of one pod. */
    private double room(Resource resource, double ratio) {
        double quota = Math.min(share(resource, "limits"), Math.max(1, share(resource, "requests")) * ratio);
        return bounds("max", resource)
                .flatMap(text -> resource.amount(text).stream())
                .reduce(quota, Math::min);
    }

    /** @param kind {@code limits} or {@code requests}, which a quota also means by the plain name of a resource */
    private double share(Resource resource, String kind) {
        double free = free(kind + "." + resource.key, resource::amount);
        if (kind.equals("requests")) {
            free = Math.min(free, free(resource.key, resource::amount));
        }
        double reserved = awaited.stream()
                .flatMap(pod -> pod.at("/spec/containers").valueStream())
                .flatMap(container ->
                        resource
                                .amount(container
                                        .path("resources")
                                        .path(kind)
                                        .path(resource.key)
                                        .asText())
                                .stream())
                .reduce(0.0, Double::sum);
        return (free - reserved) / shares;
    }

    private double free(String key, Function<String, Optional<Double>> amount) {
        return policies.stream()
                .map(quota -> quota.get("status"))
                .flatMap(status -> amount
                        .apply(status.get("hard").text(key))
                        .map(hard -> hard
                                - amount.apply(status.get("used").text(key)).orElse(0.0))
                        .stream())
                .reduce(Double.POSITIVE_INFINITY, Math::min);
    }

    private Stream<String> bounds(String bound, Resource resource) {
        return policies.stream()
                .flatMap(range -> range.get("spec").get("limits").items().stream())
                .map(limits -> limits.get(bound).text(resource.key));
    }
}
