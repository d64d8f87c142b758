package dev.quorate.change.runtime;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.HostQueries;
import dev.quorate.change.step.host.CheckHost;
import dev.quorate.cluster.home.ClientSettings;
import dev.quorate.cluster.node.HostNeeds;
import dev.quorate.cluster.node.Isolation;
import dev.quorate.cluster.node.MemberMove;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeDirectory;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.cluster.node.UnitCredentials;
import dev.quorate.cluster.start.StartRequirements;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.ConfigurationForm;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberSettings;
import dev.quorate.model.spec.NodeSpec;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Members that use the users, ports, names and directories of their hosts. */
public record SharedHost() implements Isolation {

    @Override
    public boolean isIsolated() {
        return false;
    }

    @Override
    public Step checkHost(Node node, HostNeeds needs, Optional<MemberMove> move) {
        return new CheckHost(node, needs, move);
    }

    @Override
    public Optional<StepState.Blocked> refusalOfStart(Node node) throws InterruptedException {
        return new StartRequirements(node).refusal();
    }

    @Override
    public List<Object> startQueries(Node node, boolean installed) {
        List<Object> queries = new ArrayList<>(List.of("program", node.program().etcd(), "unit", node.service()));
        node.listenAddresses().stream()
                .map(url -> InetAddress.ofLiteral(url.getHost()))
                .filter(address -> !address.isAnyLocalAddress() && !address.isLoopbackAddress())
                .distinct()
                .forEach(address -> queries.addAll(List.of("address", address.getHostAddress())));
        queries.addAll(node.runtime().installation().startQueries(node, installed));
        if (installed) {
            otherFiles(node.settings()).forEach(file -> queries.addAll(List.of("file", file)));
        }
        // An owner that starts the members also writes this file at each start.
        if (installed
                && node.configuration().form() == ConfigurationForm.YAML_FILE
                && node.runtime().owner().allows(OwnerTask.CONTROL)) {
            queries.addAll(List.of("settings", node.configuration().file()));
        }
        return queries;
    }

    /** The files that settings name, besides the certificates, which get a closer check. */
    private static Stream<String> otherFiles(NodeSettings settings) {
        return settings.values().entrySet().stream()
                .filter(each -> each.getKey().flag().matches(".*-file|auth-token")
                        && !NodeSettings.PATHS.contains(each.getKey()))
                .flatMap(each -> Stream.of(each.getValue().split("[,=]")))
                .filter(word -> word.startsWith("/") && !UnitCredentials.include(Path.of(word)));
    }

    /** Existing directories of an adopted member keep their owners and modes, unless a member that joins could not write to its data directory. */
    @Override
    public List<NodeDirectory> directories(NodeLayout layout) {
        if (!layout.adopted()) {
            return layout.directories();
        }
        List<NodeDirectory> directories = new ArrayList<>();
        for (NodeDirectory directory : layout.directories()) {
            if (!directory.path().equals(layout.node().dataDirectory())) {
                directories.add(NodeDirectory.shared(directory.path()));
            } else if (layout.joins()) {
                directories.add(directory.asShared());
            }
        }
        return directories;
    }

    @Override
    public boolean isVolume(Node node, Path path) throws InterruptedException {
        return new HostQueries(node.host()).isMountPoint(path);
    }

    @Override
    public String userOnHost(Node node) {
        return node.owner().map(FileAccess.Owner::user).orElse("");
    }

    @Override
    public Endpoint endpoint(ClusterSpec cluster, NodeSpec member) {
        return ClientSettings.ofHost(cluster, member);
    }

    /** The saved connection to an adopted cluster has the endpoints of the other members too. */
    @Override
    public List<Endpoint> endpoints(ClusterSpec cluster, ClusterSpec serving, List<Endpoint> known) {
        return known.stream()
                .filter(endpoint -> serving.hasHost(endpoint.host()) || !cluster.hasHost(endpoint.host()))
                .toList();
    }

    @Override
    public List<URI> portsOnHost(Node node, List<URI> urls) {
        return urls;
    }

    @Override
    public List<Path> filesOnHost(Node node, List<Path> files) {
        return files;
    }

    @Override
    public Optional<NodeSettings> settingsOfProcess(ClusterSpec cluster, NodeSpec member) {
        return Optional.of(new MemberSettings(cluster).of(member, MemberSettings.State.EXISTING));
    }
}
