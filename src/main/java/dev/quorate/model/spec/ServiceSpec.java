package dev.quorate.model.spec;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.StaticPods;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The service that runs a member on its host. The unit has {@code Type=notify}: systemd considers it started only once the
 * member has joined the cluster, so the members must be started at the same time.
 *
 * @param manager what starts members and keeps them running; most other settings apply only to systemd
 * @param name the name of the unit, without {@code .service}
 * @param file the unit file on the host; for processes, the start script; for pods, the manifest
 * @param documentation URIs for {@code Documentation=}
 * @param after units for {@code After=}
 * @param container only in the service of one member
 * @param openFiles {@code LimitNOFILE=}; systemd's default if empty
 */
public record ServiceSpec(
        Manager manager,
        String name,
        Path file,
        String description,
        List<String> documentation,
        Account account,
        Restart restart,
        List<String> after,
        OptionalInt openFiles,
        Optional<ContainerSpec> container,
        Optional<StatefulSetSpec> statefulSet) {

    /** What starts members and keeps track of their processes. */
    public enum Manager {
        /** systemd on each host, as root. */
        SYSTEMD,
        /**
         * The console itself: members are processes on this machine and belong to the user who runs the console. Each member
         * has its own directory, which stands for the root of its host.
         */
        PROCESS,

        /** The kubelet of each host, from the manifest that kubeadm has written. */
        STATIC_POD,
        /** Docker or Podman. Each member names its container. */
        CONTAINER,
        /** A StatefulSet in Kubernetes. Each member is one of its pods. */
        STATEFULSET,
        /** k3s, which has etcd in its own process. */
        K3S,
        /** RKE2, which writes the manifest of a static pod. */
        RKE2
    }

    /**
     * The account that runs etcd and owns its files; created as a system account if it is missing.
     *
     * @param home the home directory; if it is empty, none is created
     */
    public record Account(String user, String group, Optional<Path> home, Path shell) {
        public static final Account DEFAULT =
                new Account("etcd", "etcd", Optional.empty(), Path.of("/usr/sbin/nologin"));

        public FileAccess.Owner ownership() {
            return new FileAccess.Owner(user, group);
        }
    }

    /**
     * @param policy {@code Restart=}
     * @param delay {@code RestartSec=}
     * @param limitInterval {@code StartLimitIntervalSec=}, zero for no limit; systemd's default if empty
     */
    public record Restart(String policy, Duration delay, Optional<Duration> limitInterval) {
        public static final Restart DEFAULT = new Restart("on-failure", Duration.ofSeconds(5), Optional.empty());
    }

    private static final Path START_SCRIPT = Path.of("/start");

    public static final ServiceSpec DEFAULT = new ServiceSpec(
            Manager.SYSTEMD,
            "etcd",
            Path.of("/etc/systemd/system/etcd.service"),
            "etcd",
            List.of("https://etcd.io/docs"),
            Account.DEFAULT,
            Restart.DEFAULT,
            List.of("network-online.target"),
            OptionalInt.of(65536));

    /** Members as processes on this machine, each started by a script. */
    public static final ServiceSpec PROCESSES =
            withoutUnit(Manager.PROCESS, DEFAULT.name, START_SCRIPT, Account.DEFAULT);

    /** Members as kubeadm's static pods. */
    public static final ServiceSpec STATIC_PODS = withoutUnit(
            Manager.STATIC_POD,
            DEFAULT.name,
            StaticPods.DIRECTORY.resolve(DEFAULT.name + StaticPods.SUFFIX),
            new Account("root", "root", Optional.empty(), Account.DEFAULT.shell()));

    public static final ServiceSpec K3S = withoutUnit(Manager.K3S, "k3s", Path.of("/dev/null"), STATIC_PODS.account);

    public static final ServiceSpec RKE2 = withoutUnit(Manager.RKE2, "rke2-server", K3S.file, K3S.account);

    /** Members as containers. Each of them has a service of its own, which {@link #of} creates. */
    public static final ServiceSpec CONTAINERS = ofContainer(DEFAULT.name, FileAccess.Owner.ROOT, Optional.empty());

    /** A service that is not a container. */
    public ServiceSpec(
            Manager manager,
            String name,
            Path file,
            String description,
            List<String> documentation,
            Account account,
            Restart restart,
            List<String> after,
            OptionalInt openFiles) {
        this(
                manager,
                name,
                file,
                description,
                documentation,
                account,
                restart,
                after,
                openFiles,
                Optional.empty(),
                Optional.empty());
    }

    /** @param owner of the member's data */
    public static ServiceSpec of(ContainerSpec container, FileAccess.Owner owner) {
        return ofContainer(container.id().name(), owner, Optional.of(container));
    }

    private static ServiceSpec ofContainer(String name, FileAccess.Owner owner, Optional<ContainerSpec> container) {
        Account account = new Account(owner.user(), owner.group(), Optional.empty(), Account.DEFAULT.shell());
        return withoutUnit(Manager.CONTAINER, name, Path.of("/dev/null"), account)
                .in(container, Optional.empty());
    }

    public static ServiceSpec of(StatefulSetSpec statefulSet) {
        return withoutUnit(Manager.STATEFULSET, statefulSet.name(), CONTAINERS.file, CONTAINERS.account)
                .in(Optional.empty(), Optional.of(statefulSet));
    }

    private static ServiceSpec withoutUnit(Manager manager, String name, Path file, Account account) {
        return new ServiceSpec(
                manager,
                name,
                file,
                DEFAULT.description,
                List.of(),
                account,
                Restart.DEFAULT,
                List.of(),
                OptionalInt.empty());
    }

    private ServiceSpec in(Optional<ContainerSpec> box, Optional<StatefulSetSpec> set) {
        return new ServiceSpec(
                manager, name, file, description, documentation, account, restart, after, openFiles, box, set);
    }

    public ServiceSpec {
        documentation = List.copyOf(documentation);
        after = List.copyOf(after);
    }

    /** Whether members run on hosts, rather than as processes on this machine. */
    public boolean onHosts() {
        return manager != Manager.PROCESS;
    }

    public boolean hasUnits() {
        return manager == Manager.SYSTEMD;
    }

    /** Whether members are static pods. Then their programs, certificates and nodes belong to kubeadm. */
    public boolean hasPods() {
        return manager == Manager.STATIC_POD;
    }

    /** Whether members are containers. Then their programs, settings and certificates belong to the containers' owner. */
    public boolean hasContainers() {
        return manager == Manager.CONTAINER;
    }

    /** Whether members belong to k3s or RKE2, which write all their files and manage the member list. */
    public boolean hasRancherServers() {
        return manager == Manager.K3S || manager == Manager.RKE2;
    }

    /** The port at which a server of k3s or RKE2 accepts others that join. */
    public int joinPort() {
        return manager == Manager.K3S ? 6443 : 9345;
    }

    /** The name of the manager in paths and commands: {@code k3s}. */
    public String system() {
        return manager.name().toLowerCase(Locale.ROOT);
    }

    /** See {@link dev.quorate.adapter.etcd.EtcdSettings#route}. */
    public Optional<String> route() {
        return statefulSet.map(StatefulSetSpec::route);
    }

    /** The directory for drop-ins with which an administrator extends the unit (systemd.unit(5)). */
    public Path additions() {
        return Path.of("/etc/systemd/system", unit() + ".d");
    }

    /** The files that define how a member is started. If one of them changes, the member needs a restart. */
    public List<Path> startedFrom() {
        return hasUnits() ? List.of(file, additions()) : List.of(file);
    }

    /** The name by which a host knows the service: {@code etcd.service}, {@code etcd.yaml} for a pod, {@code etcd} for a process. */
    public String unit() {
        return switch (manager) {
            case SYSTEMD, K3S, RKE2 -> name + ".service";
            case STATIC_POD -> name + StaticPods.SUFFIX;
            case PROCESS, STATEFULSET -> name;
            case CONTAINER -> container.map(own -> own.id().service()).orElse(name + ".docker");
        };
    }

    ServiceSpec below(Path root) {
        return new ServiceSpec(
                manager,
                name,
                HostPaths.below(root, file),
                description,
                documentation,
                account,
                restart,
                after,
                openFiles);
    }
}
