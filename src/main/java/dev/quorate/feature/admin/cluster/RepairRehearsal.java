package dev.quorate.feature.admin.cluster;

import dev.quorate.change.membership.CheckRepairable;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.MemberAccess;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.runner.OperationRunner;
import dev.quorate.change.up.ClusterUp;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import java.util.List;

/** The dry run with which an adoption ends: see {@link CheckRepairable}. */
record RepairRehearsal() implements ClusterOperation {

    /** What to tell the operator about {@code cluster}. */
    static List<String> warnings(OperationRunner operations, KnownCluster cluster) {
        return CheckRepairable.problems(
                        operations.preview().of(cluster, new RepairRehearsal()).outcomes())
                .stream()
                .map(problem -> "warning: %s: %s; %s".formatted(problem.member(), problem.what(), problem.remedy()))
                .toList();
    }

    @Override
    public String name() {
        return "cluster adopt";
    }

    @Override
    public MemberAccess access() {
        return MemberAccess.READS;
    }

    @Override
    public List<Stage> plan(OperationContext cluster) {
        return List.of(CheckRepairable.of(cluster, true));
    }

    @Override
    public Risk risk(PlanReport preview) {
        return ClusterUp.asShown(preview);
    }
}
