package dev.quorate.change.stages;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.home.ClusterHome;
import dev.quorate.change.journal.SeenDiagnosis;
import dev.quorate.change.node.RunningCluster;
import dev.quorate.change.step.member.StartMember;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.session.health.ClusterCondition;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.Diagnosis;
import dev.quorate.session.health.MemberHashes;
import java.time.Clock;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares the members after one has come back with its old data. A value that changed on its disk shows in nothing but the hash. */
final class ReturnedData {

    private ReturnedData() {}

    /**
     * Members that do not report their hash in time are not compared.
     *
     * @throws OperatorException if the plan has started such a member, and the members have different data
     */
    static void requireSame(PlanReport report, ClusterHome home) throws InterruptedException {
        Optional<RunningCluster> cluster = report.outcomes().stream()
                .flatMap(outcome ->
                        outcome.step() instanceof StartMember start ? start.returnedTo().stream() : Stream.empty())
                .findFirst();
        if (cluster.isEmpty()) {
            return;
        }
        try (EtcdClient client = cluster.get().connect()) {
            if (ClusterProbe.look(client, RunningCluster.LONGEST_LOOK) instanceof ClusterState state) {
                MemberHashes hashes = MemberHashes.of(client, state.members(), RunningCluster.LONGEST_LOOK);
                if (hashes.differ()) {
                    SeenDiagnosis.keep(
                            home,
                            state,
                            Diagnosis.of(ClusterCondition.CORRUPT, ""),
                            Clock.systemUTC().instant());
                    throw OperatorException.of(
                            ExitCode.ERROR,
                            "all members run, but their data differs: " + hashes.text(state.members()),
                            "run recover to see which ones to rebuild");
                }
            }
        }
    }
}
