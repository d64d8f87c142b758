package dev.quorate.change.tls;

import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.rolling.MemberSteps;
import dev.quorate.change.rolling.SwitchMember;
import dev.quorate.change.rolling.WayBack;
import dev.quorate.change.stages.ClusterStages;
import dev.quorate.change.step.member.ExpectedVotes;
import dev.quorate.change.step.member.RestartMember;
import dev.quorate.change.step.member.RestartRules;
import dev.quorate.change.step.member.UpdateMember;
import dev.quorate.cluster.membership.JoiningMember;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.RestartCause;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.TlsSwitch;
import dev.quorate.model.spec.TlsSwitch.Phase;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * One rolling restart of a switch to TLS.
 *
 * @param shown the option that shows what it changes
 */
record TlsRestart(String title, Setting shown) {

    /** The restart that cancels a switch. */
    static final TlsRestart BACK = new TlsRestart("restart without new TLS", Setting.LISTEN_CLIENT_URLS);

    /** The restart that completes {@code phase}. */
    static TlsRestart into(Phase phase) {
        return switch (phase) {
            case PLAIN, PEER_CERTIFICATES -> new TlsRestart("restart with peer certificate", Setting.PEER_CERT_FILE);
            case PEERS -> new TlsRestart("restart with peer TLS", Setting.LISTEN_PEER_URLS);
            case BOTH_SCHEMES -> new TlsRestart("restart with both schemes", Setting.LISTEN_CLIENT_URLS);
            case CLIENTS_MOVE -> new TlsRestart("restart with only TLS", Setting.LISTEN_CLIENT_URLS);
        };
    }

    /** Gives each member the settings that it has in {@code cluster}. */
    Stage of(OperationContext cluster, PlanOptions options) {
        return Stage.oneByOne(steps(cluster), member -> step(member, cluster, options));
    }

    private Step step(MemberSteps steps, OperationContext cluster, PlanOptions options) {
        NodeLayout member = steps.layout();
        RunningCluster etcd = cluster.etcd();
        Node node = member.node();
        List<RestartCause> causes = new ArrayList<>(steps.causesButCertificates());
        causes.add(() -> node.status().alive() ? StepState.done() : StepState.needed("the member is stopped"));
        List<Step> changes = new ArrayList<>(steps.settings());
        List<Step> undo = new ArrayList<>();
        if (shown.equals(Setting.LISTEN_PEER_URLS)) {
            changes.addFirst(new UpdateMember(new JoiningMember(node), etcd));
            undo.add(new UpdateMember(new JoiningMember(withPlainPeers(member, cluster)), etcd));
        }
        changes.addFirst(steps.program());
        var restart =
                new RestartMember(node, causes, etcd, ExpectedVotes.NONE, RestartRules.allowing(options.outage()));
        return new SwitchMember(title, member.name(), changes, new WayBack(restart, steps::changedFiles, undo));
    }

    private static Node withPlainPeers(NodeLayout member, OperationContext cluster) {
        TlsSwitch before = cluster.spec().tls().underWay().orElseThrow().in(Phase.PEER_CERTIFICATES);
        return new NodeLayout(before.applyTo(cluster.spec()), member.member(), member.host(), member.state(), true)
                .node();
    }

    private static List<MemberSteps> steps(OperationContext cluster) {
        return new ClusterStages(cluster, PlanOptions.NONE).current();
    }

    /** The steps that write the settings of {@code cluster}, to find out in advance whether they are refused. */
    static Stage edits(OperationContext cluster) {
        return Stage.parallel(
                steps(cluster).stream()
                        .flatMap(member -> member.settings().stream())
                        .toList(),
                step -> step);
    }

    /** What the restart will change, by the name of the member. */
    Function<String, List<String>> foreseen(OperationContext cluster) {
        return name -> cluster.current().stream()
                .filter(member -> member.name().equals(name))
                .flatMap(member -> member.node().settings().get(shown).stream())
                .map(value -> "set %s to %s".formatted(shown.flag(), value))
                .toList();
    }
}
