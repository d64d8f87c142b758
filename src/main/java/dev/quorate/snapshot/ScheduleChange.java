package dev.quorate.snapshot;

import dev.quorate.guard.Risk;
import dev.quorate.operation.ClusterOperation;
import dev.quorate.operation.KnownCluster;
import dev.quorate.operation.OperationContext;
import dev.quorate.plan.PlanReport;
import dev.quorate.plan.Stage;
import dev.quorate.provision.schedule.RemoveSchedule;
import dev.quorate.provision.schedule.ScheduleLayout;
import dev.quorate.provision.schedule.SnapshotSchedule;
import dev.quorate.provision.schedule.StartTimer;
import dev.quorate.provision.schedule.TestSchedule;
import dev.quorate.provision.schedule.WriteSchedule;
import dev.quorate.spec.ClusterSpec;
import dev.quorate.spec.NodeSpec;
import dev.quorate.time.DurationText;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Installs or removes the snapshot schedule on the hosts of {@code members}. Hosts that cannot be reached are left out.
 *
 * @param schedule empty to remove it
 */
record ScheduleChange(Set<String> members, Optional<SnapshotSchedule> schedule) implements ClusterOperation {

    @Override
    public String name() {
        return schedule.isPresent() ? "snapshot schedule" : "snapshot schedule remove";
    }

    @Override
    public List<Stage> plan(OperationContext cluster) {
        List<ScheduleLayout> hosts =
                cluster.reached().stream().map(ScheduleLayout::new).toList();
        if (schedule.isEmpty()) {
            return List.of(Stage.parallel(hosts, RemoveSchedule::new));
        }
        Function<ScheduleLayout, WriteSchedule> write = host -> new WriteSchedule(host, schedule.get());
        return List.of(
                Stage.parallel(hosts, write),
                Stage.oneByOne(hosts, write.andThen(TestSchedule::new)),
                Stage.parallel(hosts, StartTimer::new));
    }

    @Override
    public List<NodeSpec> hosts(ClusterSpec cluster) {
        return cluster.members().stream()
                .filter(member -> members.contains(member.name()))
                .toList();
    }

    @Override
    public boolean needs(NodeSpec member, KnownCluster cluster) {
        return false;
    }

    @Override
    public Risk risk(PlanReport preview) {
        return new Risk.Disruption(schedule.map(wanted ->
                        "each host will save a snapshot to %s every %s, and keep at least the newest %d%s"
                                .formatted(
                                        wanted.directory(),
                                        DurationText.text(wanted.every()),
                                        wanted.keep(),
                                        wanted.upload()
                                                .keep()
                                                .map(count -> "; in %s it will keep %d"
                                                        .formatted(
                                                                wanted.upload().location(), count))
                                                .orElse("")))
                .orElse("these hosts will save no more snapshots; the saved ones stay"));
    }

    @Override
    public String inputs() {
        return schedule.map(SnapshotSchedule::toString).orElse("");
    }
}
