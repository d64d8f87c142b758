package dev.quorate.feature.practice.drill;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.change.step.member.PreventEmptyStart;
import dev.quorate.cluster.definition.StartGuard;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.MemberUrls;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A member is started without its data as a new cluster of one, with the same token and at the same address. */
record SecondCluster() implements Disaster {

    private static final Disaster DISKS = new DiskLoss();

    @Override
    public Stage check(DrillContext drill) {
        return DISKS.check(drill);
    }

    @Override
    public List<Stage> cause(DrillContext drill) {
        return Stage.sequence(
                DISKS.cause(drill),
                List.of(
                        drill.onVictims(member -> DrillStep.once(
                                "configure second cluster",
                                member.name(),
                                "with itself as the only member",
                                () -> configure(member))),
                        drill.startVictims(),
                        Stage.of(drill.cluster().awaitHealthy(drill.victims()))));
    }

    private static void configure(NodeLayout member) throws InterruptedException {
        Node node = member.node();
        node.files().makeDirectory(node.data(), node.access(FileAccess.PRIVATE_DIRECTORY));
        node.files().write(new HiddenData(node).label(), new byte[0], node.access(FileAccess.PRIVATE));
        new StartGuard(node).remove();
        String alone = new MemberUrls(member.spec().withMembers(List.of(member.member()))).initialCluster();
        ReplacedFile.configure(member, Map.of(Setting.INITIAL_CLUSTER, alone, Setting.INITIAL_CLUSTER_STATE, "new"));
    }

    @Override
    public List<Stage> undo(DrillContext drill) {
        return Stage.sequence(
                List.of(
                        drill.onVictims(
                                member -> stop(member.node(), drill.record().mark())),
                        drill.onVictims(member -> ReplacedFile.restoreConfiguration(member, drill))),
                DISKS.undo(drill),
                List.of(drill.onVictims(member -> new PreventEmptyStart(member))
                        .onlyIf(!drill.cluster().clusterDirectory().isAdopted())));
    }

    /** Its data is kept, because clients may have written to it. */
    private static Step stop(Node node, String mark) {
        Path aside = node.dataDirectory().resolve(".second-cluster-" + mark);
        return new DrillStep(
                "stop second cluster",
                node.name(),
                "move its data to " + aside + ", then put the old data back",
                () -> node.files().exists(new HiddenData(node).label()),
                () -> {
                    DrillContext.crash(node);
                    node.files().rename(node.data(), aside);
                });
    }
}
