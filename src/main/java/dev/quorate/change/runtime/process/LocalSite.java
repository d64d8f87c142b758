package dev.quorate.change.runtime.process;

import dev.quorate.adapter.remote.Host;
import dev.quorate.base.time.Sleeper;
import dev.quorate.cluster.node.MemberSite;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Each member has a directory of this machine as its host. */
record LocalSite() implements MemberSite {

    @Override
    public Host host(ClusterSpec cluster, NodeSpec member, Path directory, Sleeper pause, Supplier<Host> bySsh) {
        return new MemberProcesses(directory, pause).of(cluster, member);
    }

    /** The cluster file cannot give a process on this machine a directory of its own. */
    @Override
    public String toKeepDataDirectory(String edit) {
        return "stop etcd, and replace the other directory with that one";
    }

    @Override
    public String toKeepName(String edit) {
        return "a member that is a local process cannot be renamed, so give it its previous name in its configuration, and restart it";
    }

    @Override
    public boolean isLocal() {
        return true;
    }

    @Override
    public Optional<Path> lockRoot(Host host) {
        return Optional.empty();
    }

    @Override
    public String spareHosts(ClusterSpec cluster, List<String> lost) {
        Set<String> used = cluster.members().stream().map(NodeSpec::address).collect(Collectors.toSet());
        return IntStream.range(1, 255)
                .mapToObj(number -> "127.0.0." + number)
                .filter(address -> !used.contains(address))
                .limit(lost.size())
                .collect(Collectors.joining(", ", "spare hosts for the repair: ", ""));
    }
}
