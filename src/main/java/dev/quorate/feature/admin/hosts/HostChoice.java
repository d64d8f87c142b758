package dev.quorate.feature.admin.hosts;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.local.LocalHost;
import dev.quorate.adapter.remote.local.Supervisor;
import dev.quorate.adapter.remote.ssh.SshSettings;
import dev.quorate.adapter.remote.ssh.Sudo;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Sleeper;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.node.HostSettings;
import dev.quorate.cluster.node.LifeCycle;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.cluster.node.MemberSite;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.kernel.command.ChangeTarget;
import dev.quorate.kernel.command.Values;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.StateDirectory;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Finds the hosts of a command line: those it names, which are members of the cluster file or other hosts, or else all
 * members.
 */
record HostChoice(StateDirectory stateDirectory, ClusterChoice clusters) {

    /** The hosts in the order named, each once. Commands run as the login user unless the line asks for sudo: reading needs no root. */
    List<SshSettings> of(Values values) {
        return asConfigured(values).stream()
                .map(host -> host.withSudo(Sudo.NONE))
                .toList();
    }

    /** The hosts of members on which the cluster file lets Quorate use sudo. */
    List<SshSettings> membersWithSudo(Values values) {
        Optional<ClusterSpec> cluster = clusterFile(values).map(this::spec);
        return asConfigured(values).stream()
                .filter(host -> host.sudo() != Sudo.NONE
                        && cluster.flatMap(spec -> spec.member(host.name())).isPresent())
                .toList();
    }

    private List<SshSettings> asConfigured(Values values) {
        Optional<ClusterSpec> cluster = clusterFile(values).map(this::spec);
        List<String> words = HostFlags.named(values);
        if (words.isEmpty()) {
            words = cluster.orElseThrow(this::notClear).members().stream()
                    .map(NodeSpec::name)
                    .toList();
        }
        Map<String, SshSettings> hosts = new LinkedHashMap<>();
        for (String word : words) {
            SshSettings host = overlaid(values, settings(cluster, word));
            hosts.putIfAbsent(word, host);
        }
        return List.copyOf(hosts.values());
    }

    /** The logs of the cluster's members that the journal does not have, by member name. */
    Map<String, LifeCycle.ServiceLog> ownLogs(Values values) {
        Map<String, LifeCycle.ServiceLog> logs = new LinkedHashMap<>();
        clusterFile(values)
                .map(this::spec)
                .ifPresent(cluster -> cluster.members()
                        .forEach(member -> MemberRuntime.of(cluster)
                                .lifeCycle()
                                .log(cluster, member)
                                .ifPresent(log -> logs.put(member.name(), log))));
        return logs;
    }

    boolean canLogIn(Values values) {
        return clusterFile(values)
                .map(this::spec)
                .map(cluster -> MemberOwner.of(cluster).allows(OwnerTask.LOG_IN))
                .orElse(true);
    }

    /** This machine under the name of each selected member, for members whose logs are read without a host. */
    List<Host> readFromHere(Values values) {
        ClusterSpec cluster = spec(clusterFile(values).orElseThrow());
        List<String> members = cluster.members().stream().map(NodeSpec::name).toList();
        List<String> named = HostFlags.named(values);
        named.stream().filter(name -> !members.contains(name)).findFirst().ifPresent(name -> {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "%s is not a member of %s".formatted(name, cluster.name()),
                    "specify one of " + String.join(", ", members));
        });
        return (named.isEmpty() ? members : named)
                .stream()
                        .distinct()
                        .<Host>map(name -> here(cluster, cluster.member(name).orElseThrow()))
                        .toList();
    }

    private Host here(ClusterSpec cluster, NodeSpec member) {
        Supplier<Host> machine = () -> new LocalHost(member.name(), new Supervisor(Map.of(), Sleeper.real()));
        MemberSite site = MemberRuntime.of(cluster).site();
        Path members = new ClusterDirectory(stateDirectory.cluster(cluster.name())).members();
        return site.isLocal() ? site.host(cluster, member, members, Sleeper.real(), machine) : machine.get();
    }

    /** With the hosts of a draft, which are prepared before it is applied. */
    private ClusterSpec spec(Path file) {
        return clusters.cluster(file).draft().take(path -> path.isIn("members")).spec();
    }

    private Optional<Path> clusterFile(Values values) {
        return values.get(HostFlags.FILE).map(Path::toAbsolutePath).or(clusters::fileInUse);
    }

    /** The cluster whose hosts a command line changes. */
    ChangeTarget target(Values values) {
        return clusters.target(values.get(HostFlags.FILE), Optional.empty());
    }

    private SshSettings settings(Optional<ClusterSpec> cluster, String word) {
        return cluster.flatMap(spec -> spec.member(word).map(member -> settings(spec, member)))
                .orElseGet(() -> SshSettings.of(word));
    }

    private SshSettings settings(ClusterSpec spec, NodeSpec member) {
        Path directory = new ClusterDirectory(stateDirectory.cluster(spec.name()))
                .members()
                .resolve(member.name());
        Map<String, String> values = Map.of("member", member.name(), "directory", directory.toString());
        MemberOwner.require(OwnerTask.LOG_IN, spec, values);
        return HostSettings.of(spec, member);
    }

    /** Applies the flags of the line. */
    private static SshSettings overlaid(Values values, SshSettings host) {
        List<Path> identities = values.get(HostFlags.IDENTITY);
        return host.withUser(values.get(HostFlags.SSH_USER).or(host::user))
                .withIdentities(identities.isEmpty() ? host.identities() : identities)
                .withJump(values.get(HostFlags.JUMP).or(host::jump))
                .withKnownHosts(values.get(HostFlags.KNOWN_HOSTS).or(host::knownHosts))
                .withAcceptNew(values.get(HostFlags.ACCEPT_NEW) || host.acceptNew());
    }

    private OperatorException notClear() {
        List<String> names = clusters.files().names();
        return OperatorException.of(
                ExitCode.BAD_ARGUMENTS,
                "no hosts selected",
                names.isEmpty()
                        ? "specify the hosts, for example: --hosts root@10.0.0.1,root@10.0.0.2"
                        : "specify a cluster with --cluster (one of %s), or hosts with --hosts"
                                .formatted(String.join(", ", names)));
    }
}
