package dev.quorate.feature.observe.doctor;

import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.MemberAccess;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.stages.CheckRepairable;
import dev.quorate.change.stages.ClusterStages;
import dev.quorate.change.stages.ClusterUp;
import dev.quorate.change.stages.ManifestGuards;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import java.util.List;
import java.util.Set;

/** The stages of {@code cluster up} that write files, and the rehearsal of a repair, on the hosts of {@code members}. Only for a dry run; it needs no quorum. */
record HostFileComparison(Set<String> members) implements ClusterOperation {

    @Override
    public String name() {
        return "doctor";
    }

    @Override
    public MemberAccess access() {
        return MemberAccess.READS;
    }

    @Override
    public List<Stage> plan(OperationContext cluster) {
        ClusterStages stages = new ClusterStages(cluster, PlanOptions.NONE);
        return List.of(
                CheckRepairable.of(cluster, false),
                stages.installEtcd(),
                stages.prepareDirectories(),
                stages.distributeCertificates(),
                stages.writeConfigurations(),
                stages.writeUnits(),
                stages.configureFirewalls(),
                stages.writeProfiles(),
                stages.preventEmptyStart(),
                new ManifestGuards(cluster).compare());
    }

    @Override
    public List<NodeSpec> hosts(ClusterSpec cluster) {
        return cluster.members().stream()
                .filter(member -> members.contains(member.name()))
                .toList();
    }

    @Override
    public Risk risk(PlanReport preview) {
        return ClusterUp.asShown(preview);
    }
}
