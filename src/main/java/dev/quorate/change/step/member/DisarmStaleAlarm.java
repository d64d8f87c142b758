package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.change.node.RunningCluster;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberHashes;
import java.time.Duration;
import java.util.List;

/**
 * Disarms the alarm CORRUPT after the member that it names was replaced: etcd keeps the alarm, and refuses all writes. It stays
 * raised unless every member reports the same hash, because a corrupt leader raises it for the members that differ from itself.
 *
 * @param replaced the name of the member; a dry run finds it still in the cluster
 */
public record DisarmStaleAlarm(String replaced, RunningCluster cluster) implements Step {

    /** Each member reads its whole database. */
    private static final Duration TO_HASH = Duration.ofMinutes(2);

    @Override
    public StepLabel label() {
        return new StepLabel("disarm alarm CORRUPT", cluster.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        try (EtcdClient client = connect()) {
            if (!(ClusterProbe.look(client, RunningCluster.LONGEST_LOOK) instanceof ClusterState state)) {
                return StepState.done();
            }
            boolean named = state.members().stream()
                    .filter(member -> member.name().equals(replaced))
                    .flatMap(member -> state.alarmsOf(member).stream())
                    .anyMatch(alarm -> alarm.type() == Alarm.Type.CORRUPT);
            return named || (!stale(state).isEmpty() && agree(client, state))
                    ? StepState.needed("it stops writes; it is disarmed if all members then have the same data")
                    : StepState.done();
        }
    }

    @Override
    public void apply() throws InterruptedException {
        try (EtcdClient client = connect()) {
            ClusterState state = RunningCluster.look(client);
            if (!stale(state).isEmpty() && agree(client, state)) {
                stale(state).forEach(client.maintenance()::disarm);
                cluster.patience()
                        .until(() -> stale(RunningCluster.look(client)).isEmpty());
            }
        }
    }

    private EtcdClient connect() {
        var patient = new EtcdSettings.Timeouts(cluster.settings().timeouts().dial(), TO_HASH);
        return cluster.clients().connect(cluster.settings().withTimeouts(patient));
    }

    /** The alarms that name no present member. */
    private static List<Alarm> stale(ClusterState state) {
        return state.alarms().stream()
                .filter(alarm -> alarm.type() == Alarm.Type.CORRUPT)
                .filter(alarm -> state.members().stream()
                        .noneMatch(member -> member.member().id() == alarm.memberId()))
                .toList();
    }

    private static boolean agree(EtcdClient client, ClusterState state) throws InterruptedException {
        MemberHashes found = MemberHashes.of(client, state.members(), TO_HASH);
        return !found.differ() && found.hashes().size() == state.members().size();
    }
}
