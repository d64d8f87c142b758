package dev.quorate.feature.admin.space;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.hosts.ClusterHosts.Hosts;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberSettings.State;
import dev.quorate.model.spec.NodeSpec;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Asks the hosts of a cluster that has a cluster file. If a host cannot be reached, its free space is unknown. */
record HostDisk(ClusterSpec spec, ClusterHosts hosts) implements FreeDisk {

    /** A line of {@code df -P}: device, size, used, available, capacity, mount point. */
    private static final Pattern AVAILABLE = Pattern.compile("\\S+\\s+\\d+\\s+\\d+\\s+(\\d{1,15})\\s+\\d+%\\s+/.*");

    private static final long KILOBYTE = 1024;

    @Override
    public Optional<Long> of(String member) throws InterruptedException {
        Optional<NodeSpec> node = spec.member(member);
        return node.isPresent() ? of(node.get()) : Optional.empty();
    }

    private Optional<Long> of(NodeSpec node) throws InterruptedException {
        try (Hosts open = hosts.open(spec)) {
            Path data = new NodeLayout(spec, node, open.of(node), State.EXISTING, true)
                    .node()
                    .data();
            CommandResult answer = open.of(node).run(ShellCommand.reads("df", "-Pk", data));
            return answer.succeeded() ? available(answer.text()) : Optional.empty();
        } catch (OperatorException e) {
            return Optional.empty();
        }
    }

    static Optional<Long> available(String answer) {
        return answer.lines()
                .map(AVAILABLE::matcher)
                .filter(Matcher::matches)
                .map(line -> Long.parseLong(line.group(1)) * KILOBYTE)
                .findFirst();
    }
}
