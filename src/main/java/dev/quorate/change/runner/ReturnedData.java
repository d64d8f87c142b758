package dev.quorate.change.runner;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.home.ClusterHome;
import dev.quorate.change.journal.SeenDiagnosis;
import dev.quorate.change.node.RunningCluster;
import dev.quorate.change.step.member.ReturningStep;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.session.health.ClusterCondition;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberHashes;
import java.time.Clock;
import java.util.Optional;

/** Compares the members after one has come back with its old data. A value that changed on its disk shows in nothing but the hash. */
final class ReturnedData {

    private ReturnedData() {}

    /**
     * The failure to report if the plan has started such a member, and the members have different data. Members that do not report
     * their hash in time are not compared.
     */
    static Optional<OperatorException> difference(PlanReport report, ClusterHome home, Clock clock)
            throws InterruptedException {
        Optional<RunningCluster> cluster = report.outcomes().stream()
                .flatMap(outcome -> ReturningStep.clusterOf(outcome.step()).stream())
                .findFirst();
        if (cluster.isEmpty()) {
            return Optional.empty();
        }
        try (EtcdClient client = cluster.get().connect()) {
            if (!(ClusterProbe.look(client, RunningCluster.LONGEST_LOOK) instanceof ClusterState state)) {
                return Optional.empty();
            }
            MemberHashes hashes = MemberHashes.of(client, state.members(), RunningCluster.LONGEST_LOOK);
            if (!hashes.differ()) {
                return Optional.empty();
            }
            SeenDiagnosis.add(home, state, ClusterCondition.CORRUPT, clock.instant());
            return Optional.of(OperatorException.of(
                    ExitCode.ERROR,
                    "the members run, but their data differs: " + hashes.text(state.members()),
                    "run recover to see which ones to rebuild"));
        }
    }
}
