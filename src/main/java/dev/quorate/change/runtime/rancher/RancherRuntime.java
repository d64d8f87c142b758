package dev.quorate.change.runtime.rancher;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.Services;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.runtime.AbstractRuntime;
import dev.quorate.change.runtime.SharedHost;
import dev.quorate.change.runtime.SshSite;
import dev.quorate.cluster.node.Isolation;
import dev.quorate.cluster.node.MemberDefinition;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.MemberOwner.Reservation;
import dev.quorate.cluster.node.MemberPrograms;
import dev.quorate.cluster.node.MemberSite;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.EtcdSpec;
import dev.quorate.model.spec.ServiceSpec;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Members that k3s or RKE2 runs. Quorate only looks at them: {@code RancherAdvice} has the steps that change them. */
public abstract class RancherRuntime extends AbstractRuntime {

    private final ServiceSpec service;
    private final String system;

    /** Members of k3s. */
    public static final class K3s extends RancherRuntime {
        public K3s() {
            super(ServiceSpec.K3S, "k3s");
        }
    }

    /** Members of RKE2. */
    public static final class Rke2 extends RancherRuntime {
        public Rke2() {
            super(ServiceSpec.RKE2, "RKE2");
        }
    }

    private RancherRuntime(ServiceSpec service, String system) {
        this.service = service;
        this.system = system;
    }

    @Override
    public ServiceSpec.Manager manager() {
        return service.manager();
    }

    @Override
    public MemberOwner owner() {
        Map<OwnerTask, Reservation> reserved = new EnumMap<>(OwnerTask.class);
        reserve(reserved, "follow the steps that recover prints for this cluster", OwnerTask.values());
        reserve(reserved, "set etcd-arg in its config.yaml, and restart one server at a time", OwnerTask.CONFIGURE);
        reserve(
                reserved,
                "install it on the new node with the settings server and token, and remove an old node with 'kubectl delete node'",
                OwnerTask.CREATE,
                OwnerTask.ADD,
                OwnerTask.REMOVE,
                OwnerTask.MOVE);
        reserve(
                reserved,
                "restart %s, which renews expired certificates, or use '%s certificate'"
                        .formatted(service.name(), service.system()),
                OwnerTask.REPAIR_CERTIFICATES,
                OwnerTask.REPLACE_CA);
        reserve(reserved, "upgrade " + system, OwnerTask.CHANGE_VERSION);
        reserve(reserved, "set etcd-snapshot-schedule-cron in its config.yaml", OwnerTask.SCHEDULE);
        reserved.keySet().removeAll(Set.of(OwnerTask.LOG_IN, OwnerTask.KEEP_SNAPSHOTS, OwnerTask.EXPORT));
        return new MemberOwner("server of " + system, "HOST", MemberOwner.Issuer.RANCHER, reserved);
    }

    private void reserve(Map<OwnerTask, Reservation> reserved, String procedure, OwnerTask... tasks) {
        for (OwnerTask task : tasks) {
            reserved.put(
                    task, new Reservation(system + " manages the members of {cluster} and their files", procedure));
        }
    }

    @Override
    public MemberSite site() {
        return new SshSite();
    }

    @Override
    public Isolation isolation() {
        return new SharedHost();
    }

    @Override
    public Services services(Host host) {
        return host.services(own -> new RancherServices(own, service));
    }

    @Override
    public String starter(Node node) {
        return system;
    }

    @Override
    public MemberPrograms programs(Node node) {
        return new BuiltIn(node.version(), system);
    }

    @Override
    public MemberDefinition definition(NodeLayout layout) {
        return MemberDefinition.of(StepState.done());
    }

    @Override
    public SettingRisks risks(NodeLayout layout) {
        return new SettingRisks(List.of(), List.of());
    }

    @Override
    public Optional<String> caption(ClusterSpec cluster) {
        return Optional.of("%s: etcd %s in %s, data in %s; certificates: managed by %s, in %s"
                .formatted(
                        cluster.name(),
                        cluster.etcd().version().minorVersion(),
                        system,
                        cluster.configuration().dataDirectory(),
                        system,
                        cluster.certificates().directory()));
    }

    /** An etcd that is a part of {@code system}. */
    private record BuiltIn(EtcdVersion known, String system) implements MemberPrograms {

        @Override
        public Optional<EtcdVersion> version() {
            return Optional.of(known);
        }

        @Override
        public StepState judge(EtcdVersion version) {
            return StepState.done("the etcd of " + system);
        }

        @Override
        public Path directory() {
            return EtcdSpec.DEFAULT.directory();
        }

        @Override
        public Path provide(String program, Path free) {
            throw OperatorException.of(ExitCode.ERROR, system + " has no separate " + program);
        }
    }
}
