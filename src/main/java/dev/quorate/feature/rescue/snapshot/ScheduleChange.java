package dev.quorate.feature.rescue.snapshot;

import dev.quorate.backup.schedule.ScheduleLayout;
import dev.quorate.base.time.DurationText;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.MemberAccess;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.schedule.CheckBackupLogin;
import dev.quorate.change.schedule.RemoveSchedule;
import dev.quorate.change.schedule.SnapshotSchedule;
import dev.quorate.change.schedule.StartTimer;
import dev.quorate.change.schedule.TestSchedule;
import dev.quorate.change.schedule.WriteSchedule;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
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

    /** What the snapshots of {@code cluster} lack. */
    static Optional<String> warning(ClusterSpec cluster) {
        return Optional.ofNullable(cluster.configuration()
                        .options()
                        .get(Setting.ofFlag("enable-v2").orElseThrow()))
                .filter(Boolean::parseBoolean)
                .map(_ -> "warning: enable-v2 is set, and snapshots do not contain keys of the v2 API; back up those"
                        + " keys separately, or migrate them to the v3 API");
    }

    @Override
    public String name() {
        return schedule.isPresent() ? "snapshot schedule" : "snapshot schedule remove";
    }

    @Override
    public MemberAccess access() {
        return MemberAccess.READS;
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
                Stage.parallel(cluster.reached(), member -> new CheckBackupLogin(cluster, member, schedule.get())),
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
                        "each host will save a snapshot to %s every %s, and keep at least the newest %d snapshots%s%s"
                                .formatted(
                                        wanted.directory(),
                                        DurationText.text(wanted.every()),
                                        wanted.keep(),
                                        wanted.upload()
                                                .keep()
                                                .map(count -> "; in %s it will keep %d"
                                                        .formatted(
                                                                wanted.upload().location(), count))
                                                .orElse(""),
                                        wanted.logins().statement()))
                .orElse("these hosts will stop saving snapshots; existing snapshots are kept"));
    }

    @Override
    public String inputs() {
        return schedule.map(SnapshotSchedule::toString).orElse("");
    }
}
