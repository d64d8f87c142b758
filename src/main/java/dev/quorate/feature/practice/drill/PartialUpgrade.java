package dev.quorate.feature.practice.drill;

import dev.quorate.adapter.etcd.Advisories;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.rolling.VersionStages;
import dev.quorate.change.step.member.RestartRules;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.model.spec.ClusterSpec;
import java.util.List;

/**
 * One member runs the next minor version. The cluster keeps its version until all members have the new one, so this member can
 * go back by its binary alone.
 */
record PartialUpgrade() implements Disaster {

    @Override
    public List<Stage> cause(DrillContext drill) {
        OperationContext old = drill.cluster();
        KnownCluster upgraded = drill.tools().withNewestRelease().apply(old.cluster(), next(old.spec()));
        List<NodeLayout> all = upgraded.layouts(old.hosts());
        List<NodeLayout> victims = all.stream()
                .filter(layout -> drill.record().victims().contains(layout.name()))
                .toList();
        return install(
                new OperationContext(upgraded, all, victims, old.hosts(), old.tools(), old.saved(), old.timestamp()));
    }

    private static EtcdVersion next(ClusterSpec spec) {
        EtcdVersion version = spec.etcd().version();
        return Advisories.known()
                .latestOf(new EtcdVersion(version.major(), version.minor() + 1, 0))
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        "%s runs etcd %s, and no later minor version is known".formatted(spec.name(), version),
                        "downgrade by one version first: cluster downgrade %d.%d %s"
                                .formatted(version.major(), version.minor() - 1, spec.name())));
    }

    /** The cluster file has the old version unless the operator has continued the upgrade. */
    @Override
    public List<Stage> undo(DrillContext drill) {
        boolean continued = !drill.cluster()
                .spec()
                .etcd()
                .version()
                .equals(drill.record().before().spec().etcd().version());
        return continued ? List.of() : install(drill.cluster());
    }

    private static List<Stage> install(OperationContext cluster) {
        VersionStages stages = new VersionStages(cluster, RestartRules.DEFAULT);
        return List.of(stages.fetchPrograms(), stages.preparePrograms(), stages.switchMembers());
    }
}
