package dev.quorate.diagnosis.evidence;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ReadOnlyHost;
import dev.quorate.adoption.Adoption;
import dev.quorate.adoption.HostAdopter;
import dev.quorate.adoption.HostInventory;
import dev.quorate.base.failure.Failure;
import dev.quorate.cluster.advice.AdviceTarget;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.command.Values;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.SshSpec;
import dev.quorate.model.spec.StatefulSetSpec;
import dev.quorate.model.spec.TlsMode;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.file.SpecWriter;
import dev.quorate.session.ConnectionFlags;
import dev.quorate.session.StateDirectory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A cluster without a cluster file, known only by its endpoints or by its hosts.
 *
 * @param name that its file would get
 * @param hosts for SSH: those that the operator has named, else those of the endpoints; none for a StatefulSet
 * @param flags what else is needed to adopt it, each with a space before it
 * @param connection the flags that other commands need to connect to it; empty if the session has them, or if only SSH reaches it
 * @param uninspected see {@link Adoption#uninspected}
 */
public record UnknownCluster(
        String name, List<String> hosts, String flags, String connection, Map<String, Failure> uninspected) {
    public static final Flag<List<String>> HOSTS = Flag.list(
            "hosts", ValueTypes.TEXT.named("address"), "hosts of a cluster that has no cluster file; one is enough");
    public static final Flag<Optional<String>> SSH_USER =
            Flag.optional("ssh-user", ValueTypes.TEXT.named("user"), "with --hosts: the SSH user");
    public static final Flag<Optional<String>> UNIT = Flag.optional(
            "unit",
            ValueTypes.TEXT.named("unit"),
            "with --hosts: the systemd unit that starts etcd, if it is not found automatically");

    public UnknownCluster(String name, List<String> hosts, String flags, String connection) {
        this(name, hosts, flags, connection, Map.of());
    }

    /**
     * @param settings how the operator connects to it
     * @param standing whether later lines connect in the same way
     */
    public static UnknownCluster of(String name, EtcdSettings settings, boolean standing) {
        if (settings.route().isPresent()) {
            return of(name, StatefulSetSpec.ofRoute(settings.route().get()), settings, false);
        }
        List<String> hosts =
                settings.endpoints().stream().map(Endpoint::host).distinct().toList();
        return new UnknownCluster(
                name, hosts, ConnectionFlags.of(settings.tls()), standing ? "" : ConnectionFlags.of(settings));
    }

    /** @param replaces whether it has a cluster file that must be replaced */
    public static UnknownCluster of(String name, StatefulSetSpec statefulSet, EtcdSettings settings, boolean replaces) {
        return new UnknownCluster(
                name,
                List.of(),
                statefulSet.flags() + ConnectionFlags.of(settings.tls()) + (replaces ? " --force" : ""),
                "");
    }

    /** A cluster whose cluster file must be updated from the record on its hosts before it is changed. */
    public static UnknownCluster outdated(String name) {
        return new UnknownCluster(name, List.of(), AdviceTarget.UPDATE, "");
    }

    /** Under the name that the record on its hosts has. */
    public UnknownCluster named(String recorded) {
        return new UnknownCluster(recorded, hosts, flags, connection, uninspected);
    }

    /** With what {@code values} says about its hosts. */
    public UnknownCluster with(Values values) {
        String access =
                ConnectionFlags.flag("ssh-user", values.get(SSH_USER)) + ConnectionFlags.flag("unit", values.get(UNIT));
        return new UnknownCluster(
                name, values.get(HOSTS).isEmpty() ? hosts : values.get(HOSTS), access + flags, connection);
    }

    /** Reads what its cluster file would say from its hosts. Nothing is written. */
    public Adoption find(
            SshSpec ssh, Optional<String> unit, ClusterHosts connections, Consumer<HostInventory> inventory)
            throws InterruptedException {
        List<NodeSpec> given = HostAdopter.unnamed(hosts);
        try (ClusterHosts.Hosts open =
                connections.open(ClusterSpec.of(name, given).withSsh(ssh))) {
            Function<NodeSpec, Host> readOnly = member -> new ReadOnlyHost(open.of(member));
            return new HostAdopter(readOnly, unit, ssh).examine(name, hosts, inventory);
        }
    }

    /** The cluster with the file that adoption would write. */
    public static KnownCluster unsaved(ClusterSpec spec, StateDirectory stateDirectory) {
        ClusterDirectory unused = new ClusterDirectory(stateDirectory.cluster(spec.name()));
        return new KnownCluster(
                ClusterDocument.parse(unused.file(), SpecWriter.write(spec, spec.name())), spec, unused);
    }

    /** With what adopting it needs besides: a client certificate, if {@code settings} have none. */
    public UnknownCluster asFound(Adoption adoption, EtcdSettings settings) {
        ClusterSpec found = adoption.spec();
        boolean lacks = found.tls().clients() == TlsMode.MUTUAL
                && settings.tls().certificate().isEmpty()
                && MemberOwner.of(found).issuer().client().isEmpty();
        return new UnknownCluster(
                name, hosts, flags + (lacks ? " --copy-certificate" : ""), "", adoption.uninspected());
    }

    /** For a cluster that was found over SSH, and that answers to {@code settings}. */
    public UnknownCluster reachedWith(EtcdSettings settings) {
        return new UnknownCluster(name, hosts, flags, ConnectionFlags.of(settings), uninspected);
    }

    /** What a command needs to connect besides {@code --endpoints}, which {@link ConnectionFlags} puts first. */
    public String certificates() {
        return connection.replaceFirst("^ --endpoints \\S+", "");
    }

    /** The flags with which {@code recover} and {@code cluster adopt} reach its hosts. */
    public String reach() {
        return hosts.isEmpty() ? flags : " --hosts " + Quoting.of(String.join(",", hosts)) + flags;
    }

    /** Those of {@link #reach} that {@code recover} has. */
    public String forDiagnosis() {
        return reach().replaceFirst(" --(copy-certificate|force)$", "");
    }

    /** Why the settings of {@code member} are only assumed; empty if they were read. */
    public Optional<Failure> whyAssumed(NodeSpec member) {
        return Optional.ofNullable(uninspected.get(member.sshHost()));
    }
}
