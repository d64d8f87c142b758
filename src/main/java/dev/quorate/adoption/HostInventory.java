package dev.quorate.adoption;

import dev.quorate.adapter.kubernetes.Kubectl;
import dev.quorate.adapter.remote.ContainerName;
import dev.quorate.adapter.remote.Containers;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.container.HostContainers;
import dev.quorate.cluster.container.MemberContainer;
import dev.quorate.cluster.hosts.RancherServer;
import dev.quorate.model.nodeconfig.UnitFile;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Every etcd on one host that runs or is meant to run, whichever cluster it belongs to. */
public record HostInventory(String host, List<Entry> all) {

    public static final HostInventory NONE = new HostInventory("", List.of());

    private static final ShellScript PODS = ShellScript.file("etcd-pods", "search for pods of etcd");
    private static final Pattern POD = Pattern.compile("([a-z0-9-]+)_(([a-z0-9.-]+)-\\d+)_([0-9a-f-]+)");

    /** One etcd. */
    public sealed interface Entry {

        /** For a sentence: {@code the unit etcd-events}. */
        String described();
    }

    /** @param unit the value of {@code --unit} that selects it */
    public record OnHost(String described, String unit) implements Entry {}

    /** A pod of a StatefulSet. */
    public record Pod(String namespace, String name, String statefulSet, String uid) implements Entry {

        @Override
        public String described() {
            return "a pod of the StatefulSet %s in the namespace %s".formatted(statefulSet, namespace);
        }

        /** Whether the operator's kubeconfig leads to the Kubernetes that has this very pod. */
        public boolean isReached() throws InterruptedException {
            try {
                return Kubectl.pinned(Optional.empty(), Optional.empty(), namespace)
                        .get("pod", name)
                        .filter(pod -> pod.get("metadata").text("uid").equals(uid))
                        .isPresent();
            } catch (OperatorException _) {
                return false;
            }
        }
    }

    /** What cannot be read here fails again in the search for the cluster, which reports it. */
    static HostInventory ifReadable(Host host) throws InterruptedException {
        try {
            return on(host);
        } catch (OperatorException _) {
            return NONE;
        }
    }

    private static HostInventory on(Host host) throws InterruptedException {
        List<Entry> all = new ArrayList<>();
        Set<String> ofContainers = new HashSet<>();
        for (MemberContainer container : HostContainers.on(host).members()) {
            ContainerName id = container.definition().id();
            id.unit().map(MemberInspector::bare).ifPresent(ofContainers::add);
            if (!new Containers(host).status(id.service()).inactive()) {
                all.add(new OnHost("the container " + id.name(), id.name()));
            }
        }
        for (String unit : units(host)) {
            if (!ofContainers.contains(unit) && !RancherAdopter.isUnit(unit)) {
                all.add(new OnHost("the unit " + unit, unit));
            }
        }
        if (!host.files().stats(MemberInspector.MANIFESTS).isEmpty()) {
            all.add(new OnHost("the static pod of kubeadm", "kubelet"));
        }
        RancherServer.on(host)
                .map(server -> server.settings().service())
                .ifPresent(service -> all.add(new OnHost("the etcd of " + service.system(), service.name())));
        Map<List<String>, Pod> pods = new LinkedHashMap<>();
        for (String line : pods(host).lines().toList()) {
            Matcher pod = POD.matcher(line);
            if (pod.matches()) {
                pods.putIfAbsent(
                        List.of(pod.group(1), pod.group(3)),
                        new Pod(pod.group(1), pod.group(2), pod.group(3), pod.group(4)));
            }
        }
        all.addAll(pods.values());
        return new HostInventory(host.name(), all);
    }

    static String pods(Host host) throws InterruptedException {
        return host.run(PODS.reads()).text();
    }

    /** Those that run an etcd, and those that have failed to. A job such as a backup has a similar name, but starts no etcd. */
    private static Set<String> units(Host host) throws InterruptedException {
        Set<String> units =
                EtcdProcess.on(host).stream().map(EtcdProcess::unit).collect(Collectors.toCollection(TreeSet::new));
        for (String line :
                MemberInspector.listUnits(host, MemberInspector.LOADED_UNITS).lines()) {
            String unit = MemberInspector.bare(line.strip().split(" ", 2)[0]);
            if (line.matches(".* loaded +(failed|activating) .*")
                    && !units.contains(unit)
                    && UnitFile.parse(MemberInspector.cat(host, unit).text()).startsEtcd()) {
                units.add(unit);
            }
        }
        return units;
    }

    /** Those that are no members of {@code cluster}. */
    public List<Entry> besides(ClusterSpec cluster) {
        Set<String> own = new HashSet<>();
        cluster.members().forEach(member -> {
            ServiceSpec service = cluster.on(member).service();
            own.add(service.hasPods() ? "kubelet" : service.name());
        });
        return all.stream()
                .filter(entry -> !(entry instanceof OnHost found && own.contains(found.unit())))
                .toList();
    }
}
