package dev.quorate.feature.data.kube;

import dev.quorate.format.kubernetes.KubeValue;
import dev.quorate.kernel.output.Quoting;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What restored objects need from outside themselves, and may not find. The API server would check some of it, but is not asked.
 *
 * @param from the flag that names the source, for lines in hints
 */
record RestoreWarnings(List<StoredObject> restored, KubeRegistry source, KubeRegistry now, String from) {
    private static final String SERVICES = "services/specs/";

    List<String> all() {
        return Stream.of(otherCluster(), definitions(), owners(), volumes(), addresses(), nodePorts(), encryption())
                .flatMap(each -> each)
                .map(text -> "warning: " + text)
                .toList();
    }

    private Stream<String> otherCluster() {
        Set<List<String>> ids = new HashSet<>();
        Stream.of(source, now)
                .flatMap(store -> store.at(StoredObject.namespacePath("kube-system")).stream())
                .forEach(namespace -> ids.add(namespace.texts("metadata", "uid")));
        return Stream.of("the objects are from another Kubernetes cluster").filter(_ -> ids.size() > 1);
    }

    private boolean isGone(String path) {
        return source.at(path).isPresent()
                && now.at(path).filter(found -> !found.isTerminating()).isEmpty();
    }

    private Stream<String> definitions() {
        return restored.stream()
                .map(StoredObject::resource)
                .distinct()
                .map(KubeResource::name)
                .filter(name -> isGone("apiextensions.k8s.io/customresourcedefinitions/" + name))
                .map(name -> ("the CustomResourceDefinition of %s does not exist, so Kubernetes will not show these"
                                + " objects; restore it: kube restore %s %s")
                        .formatted(Quoting.of(name), Quoting.of("crd/" + name), from));
    }

    /** One owner is enough to keep an object. An owner that was created again has another UID, and does not count. */
    private Stream<String> owners() {
        var graph = new OwnerGraph(restored);
        Map<OwnerReference, Boolean> existing = new HashMap<>();
        Map<OwnerReference, List<StoredObject>> orphans = new LinkedHashMap<>();
        for (StoredObject object : restored) {
            List<OwnerReference> owners = OwnerReference.of(object);
            if (graph.owners(object).isEmpty()
                    && owners.stream().noneMatch(owner -> existing.computeIfAbsent(owner, this::exists))) {
                owners.forEach(owner ->
                        orphans.computeIfAbsent(owner, _ -> new ArrayList<>()).add(object));
            }
        }
        return orphans.entrySet().stream()
                .map(each -> ("Kubernetes will delete %s again, because the owner does not exist or has a new UID;"
                                + " restore the owner first: kube restore %s %s")
                        .formatted(
                                StoredObject.titles(each.getValue()),
                                each.getKey().object().words(),
                                from));
    }

    private boolean exists(OwnerReference owner) {
        return owner.object()
                .in(now)
                .filter(found -> owner.refersTo(found) && !found.isTerminating())
                .isPresent();
    }

    private Stream<String> volumes() {
        return restored.stream()
                .filter(object -> object.resource().path().equals("persistentvolumeclaims"))
                .flatMap(claim -> claim.texts("spec", "volumeName").stream()
                        .filter(volume -> isGone("persistentvolumes/" + volume))
                        .map(volume ->
                                "the volume of %s does not exist; if its storage still exists, run: kube restore %s %s"
                                        .formatted(claim.title(), Quoting.of("pv/" + volume), from)));
    }

    private Stream<String> addresses() {
        List<StoredObject> services = restored.stream()
                .filter(object -> object.path().startsWith(SERVICES))
                .toList();
        List<String> taken = new ArrayList<>();
        if (!services.isEmpty()) {
            now.eachBelow(
                    SERVICES,
                    other -> services.forEach(own -> conflict(own, other).ifPresent(taken::add)));
        }
        return taken.stream();
    }

    private static Optional<String> conflict(StoredObject own, StoredObject other) {
        return allocations(own)
                .filter(each ->
                        !own.path().equals(other.path()) && allocations(other).anyMatch(each::equals))
                .findFirst()
                .map(each ->
                        "%s had %s, which is now used by %s in %s; delete one of the two and create it again with kubectl"
                                .formatted(
                                        own.title(),
                                        Quoting.of(each),
                                        other.title(),
                                        Quoting.of(other.name().namespace())));
    }

    private static Stream<String> allocations(StoredObject service) {
        return Stream.concat(service.texts("spec", "clusterIPs").stream(), nodePorts(service))
                .filter(each -> !Set.of("", "None").contains(each));
    }

    private static Stream<String> nodePorts(StoredObject service) {
        return Stream.of(service.texts("spec", "ports", "nodePort"), service.texts("spec", "healthCheckNodePort"))
                .flatMap(List::stream)
                .filter(port -> !port.equals("0"));
    }

    /** The API server keeps a bitmap of the ports in use, and compares it with the Services at its start and every 3 minutes. */
    private Stream<String> nodePorts() {
        Set<String> ports = restored.stream()
                .filter(object -> object.path().startsWith(SERVICES))
                .flatMap(RestoreWarnings::nodePorts)
                .collect(Collectors.toCollection(TreeSet::new));
        if (!ports.isEmpty()) {
            now.eachBelow(SERVICES, existing -> nodePorts(existing).forEach(ports::remove));
        }
        if (ports.isEmpty()) {
            return Stream.empty();
        }
        return Stream.of(("Kubernetes needs up to 3 minutes to reserve the restored node ports (%s), and can give"
                        + " them to another Service until then; do not create NodePort or LoadBalancer Services"
                        + " during that time")
                .formatted(String.join(", ", ports)));
    }

    /** One value that the API server cannot decrypt makes it fail to list the whole resource. */
    private Stream<String> encryption() {
        return restored.stream()
                .map(StoredObject::resource)
                .distinct()
                .filter(resource -> resource.path().equals("secrets")
                        || of(resource)
                                .anyMatch(object ->
                                        KubeValue.isEncrypted(object.stored().value())))
                .flatMap(this::encryption);
    }

    private Stream<String> encryption(KubeResource resource) {
        Set<String> used = new HashSet<>();
        now.eachBelow(resource.path() + "/", object -> used.add(form(object)));
        Set<String> needed = new TreeSet<>();
        of(resource).forEach(object -> needed.add(form(object)));
        return needed.stream()
                .filter(form -> !used.isEmpty() && !used.contains(form))
                .map(form -> ("these %s are %s, unlike the existing ones; if the API server's encryption configuration"
                                + " no longer has that provider, the API server will fail to list this resource")
                        .formatted(resource.name(), form));
    }

    private Stream<StoredObject> of(KubeResource resource) {
        return restored.stream().filter(object -> object.resource().equals(resource));
    }

    private static String form(StoredObject object) {
        return KubeValue.encryption(object.stored().value());
    }
}
