package dev.quorate.adoption;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.adapter.remote.StaticPods;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.cluster.definition.MemberManifest;
import dev.quorate.cluster.hosts.OtherEtcd;
import dev.quorate.cluster.start.Listeners;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Inspects a host on which no unit starts etcd. Only kubeadm's static pod can be managed there. */
record PodInspector(Host host) {
    private static final String IF_MOVED =
            "if its member was moved or removed, specify another host of the cluster with --hosts; ";

    private static final ShellScript INSTALLED = ShellScript.file("etcd-without-unit", "find the files of etcd");
    private static final int LAST_LINES = 50;

    /** The unit that an operator names for a static pod. */
    static boolean isKubelet(String unit) {
        return unit.equals("kubelet") || unit.equals("kubelet.service");
    }

    /** @throws OperatorException if another system runs etcd there, or if the host has no manifest */
    MemberManifest manifest() throws InterruptedException {
        List<OtherEtcd> others = OtherEtcd.on(host);
        refuse(others.stream().filter(other -> other.owner() != OtherEtcd.Owner.CONTAINER));
        Optional<MemberManifest> manifest = MemberManifest.on(host);
        if (manifest.isPresent()) {
            return manifest.get();
        }
        refuse(others.stream());
        StepState.Blocked missing = MemberManifest.missing();
        if (others.isEmpty()) {
            refuseWithoutUnit();
        }
        throw others.isEmpty()
                ? new OperatorException(new Failure(
                        host.name() + " has no service and no container that runs etcd",
                        IF_MOVED
                                + "if its containers were removed, as by 'docker compose down', create them again without starting them: docker compose up --no-start; if a service with another name runs etcd, specify it: --unit NAME; if a shell, an init script or an upstart job starts etcd, write a systemd unit for it, or use --endpoints instead of --hosts",
                        ExitCode.INVALID_INPUT,
                        Refusal.NO_ETCD))
                : OperatorException.of(
                        ExitCode.INVALID_INPUT, "on " + host.name() + ", " + missing.reason(), missing.hint());
    }

    private void refuseWithoutUnit() throws InterruptedException {
        List<String> found = host.run(INSTALLED.reads()).lines();
        if (!found.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "%s has no service and no container that runs etcd, although it has %s"
                            .formatted(host.name(), String.join(", ", found)),
                    IF_MOVED
                            + "otherwise write /etc/systemd/system/etcd.service with that program in ExecStart, its settings (EnvironmentFile or --config-file), and the owner of its data as User; stop an etcd that was started in another way, and run systemctl daemon-reload and systemctl enable --now etcd; if a service with another name runs etcd, specify it: --unit NAME; to check a running etcd as it is, use --endpoints instead of --hosts");
        }
    }

    /** @throws OperatorException if a system that is not managed here runs etcd on the host */
    void refuseOthers() throws InterruptedException {
        refuse(OtherEtcd.on(host).stream());
    }

    private void refuse(Stream<OtherEtcd> others) {
        others.filter(other -> other.owner() != OtherEtcd.Owner.KUBEADM)
                .findFirst()
                .ifPresent(other -> {
                    throw OperatorException.of(
                            ExitCode.INVALID_INPUT,
                            "%s runs etcd on %s (see %s), so Quorate cannot manage it"
                                    .formatted(other.owner().word(), host.name(), other.evidence()),
                            other.owner().advice());
                });
    }

    EtcdVersion version() throws InterruptedException {
        MemberManifest manifest = manifest();
        return manifest.version(host)
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        "the image %s on %s has no version in its tag, and its pod is not running"
                                .formatted(manifest.content().image(), host.name()),
                        "specify a node whose pod is running, or add the version to the image tag"));
    }

    /** @throws OperatorException if the pod knows only itself, but ends because the leader of other members expects a longer log */
    void requireNoLeaderElsewhere() throws InterruptedException {
        if (new StaticPods(host)
                .logTail(ServiceSpec.STATIC_PODS.unit(), LAST_LINES).stream()
                        .anyMatch(line -> line.contains("tocommit("))) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the member on %s has lost its data, including the addresses of the other members"
                            .formatted(host.name()),
                    "specify another control-plane node with --hosts");
        }
    }

    /**
     * The addresses that connect to the peer port of {@code member}. After the first node of kubeadm has lost its data, nothing
     * else on it tells of the other members.
     */
    List<String> callers(FoundMember member) throws InterruptedException {
        int port = member.mainUrl(Setting.LISTEN_PEER_URLS)
                .map(FoundUrl::port)
                .orElse(OptionalInt.empty())
                .orElse(0);
        return Listeners.of(host).callers(port).stream()
                .filter(address -> !address.equals(member.member().address()))
                .toList();
    }
}
