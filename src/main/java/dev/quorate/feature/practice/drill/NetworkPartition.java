package dev.quorate.feature.practice.drill;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.time.Polling;
import dev.quorate.change.step.member.IfReachable;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.model.spec.ClusterSpec;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A member runs, but cannot reach the others. On a host, a firewall table drops the packets of the peer port. A process of this
 * machine is started in an empty network namespace instead, which needs no root.
 */
record NetworkPartition() implements Disaster {

    private static final String TABLE = "quorate_drill";
    private static final String ISOLATED = "unshare --user --net ";

    private static boolean onHosts(DrillContext drill) {
        return MemberRuntime.of(drill.cluster().spec()).site().hasSshHosts();
    }

    @Override
    public Stage check(DrillContext drill) {
        String trial = onHosts(drill) ? "nft list tables" : ISOLATED + "true";
        return drill.onVictims(member -> new CheckRequirement(
                member.name(),
                () -> member.host().run(ShellCommand.reads("sh", "-c", trial)).succeeded(),
                "this drill requires the command '" + trial + "' to work",
                onHosts(drill)
                        ? "install nftables on the host"
                        : "enable user namespaces, or practise with this command instead: sandbox pause "
                                + member.name()));
    }

    @Override
    public List<Stage> cause(DrillContext drill) {
        return onHosts(drill)
                ? List.of(
                        drill.onVictims(NetworkPartition::block),
                        drill.onVictims(member -> awaitLeaderless(drill, member)))
                : List.of(drill.onVictims(NetworkPartition::isolate), drill.crashVictims(), drill.startVictims());
    }

    private static Step block(NodeLayout member) {
        int port = member.spec().configuration().ports().peer();
        byte[] rules = String.format(Locale.ROOT, """
            table inet %1$s {
                chain input { type filter hook input priority -10; tcp dport %2$d drop; tcp sport %2$d drop; }
                chain output { type filter hook output priority -10; tcp dport %2$d drop; tcp sport %2$d drop; }
            }
            """, TABLE, port).getBytes(StandardCharsets.UTF_8);
        return DrillStep.once(
                "block peer port",
                member.name(),
                "nftables table " + TABLE + " drops port " + port,
                () -> member.host()
                        .run(ShellCommand.changes("nft", "-f", "-").withInput(rules))
                        .orThrow());
    }

    /** Until its election timeout, the member reports that all is well. */
    private static Step awaitLeaderless(DrillContext drill, NodeLayout member) {
        RunningCluster etcd = drill.cluster().etcd(List.of(member));
        Polling.Condition led = () -> {
            try (EtcdClient client = etcd.connect()) {
                return client.maintenance()
                                .status(client.endpoints().getFirst())
                                .leader()
                        != 0;
            }
        };
        return new DrillStep(
                "wait until cut off",
                member.name(),
                "the member still has a leader",
                led,
                () -> etcd.polling().until(() -> !led.holds()));
    }

    private static Step isolate(NodeLayout member) {
        String script = member.unit().rendered().content().replace("\nexec ", "\nexec " + ISOLATED);
        return DrillStep.once(
                "cut network",
                member.name(),
                "start etcd in an empty network namespace",
                () -> startScript(member).replace(script));
    }

    private static ReplacedFile startScript(NodeLayout member) {
        return new ReplacedFile(member, member.spec().service().file());
    }

    @Override
    public List<Stage> undo(DrillContext drill) {
        return List.of(
                drill.onVictims(member -> startScript(member).restore(drill)).onlyIf(!onHosts(drill)));
    }

    @Override
    public Stage restoreHosts(DrillContext drill) {
        return Stage.parallel(
                        drill.originalVictims(),
                        member -> new IfReachable(new IfReachable.Reach(member.host()), unblock(member.host())))
                .onlyIf(onHosts(drill));
    }

    private static Step unblock(Host host) {
        ShellCommand delete = ShellCommand.changes("nft", "delete", "table", "inet", TABLE);
        return new DrillStep(
                "unblock peer port",
                host.name(),
                delete.line(),
                () -> host.run(ShellCommand.reads("nft", "list", "table", "inet", TABLE))
                        .succeeded(),
                () -> host.run(delete).orThrow());
    }

    @Override
    public Optional<String> hint(ClusterSpec cluster, DrillRecord record) {
        if (!MemberRuntime.of(cluster).site().hasSshHosts()) {
            return Optional.empty();
        }
        return Optional.of("to repair the network, run this on the isolated host: nft delete table inet " + TABLE);
    }
}
