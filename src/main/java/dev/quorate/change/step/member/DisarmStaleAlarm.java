package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.HashVerdict;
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

    /** For a small database. A repair should not fail because a host is busy. */
    private static final Duration TO_HASH = Duration.ofMinutes(2);

    private static final StepState NEEDED =
            StepState.needed("etcd refuses writes; the alarm is disarmed only if all members have the same data");

    @Override
    public StepLabel label() {
        return new StepLabel("disarm alarm CORRUPT", cluster.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        try (EtcdClient client = cluster.connect()) {
            if (!(ClusterProbe.probe(client, RunningCluster.PROBE_TIMEOUT) instanceof ClusterState state)) {
                return StepState.done(
                        "not checked", List.of("the alarms were not checked because no member is responding"));
            }
            boolean named = state.members().stream()
                    .filter(member -> member.name().equals(replaced))
                    .flatMap(member -> state.alarmsOf(member).stream())
                    .anyMatch(alarm -> alarm.type() == Alarm.Type.CORRUPT);
            if (named) {
                return NEEDED;
            }
            return stale(state).isEmpty() ? StepState.done() : unlessDifferent(compare(client, state));
        }
    }

    private static StepState unlessDifferent(HashVerdict verdict) {
        String stays = "the CORRUPT alarm is still active because ";
        return switch (verdict) {
            case HashVerdict.Same _ -> NEEDED;
            case HashVerdict.Different _ -> StepState.done("", List.of(stays + "the members have different data"));
            case HashVerdict.NotCompared unknown ->
                StepState.done("", List.of(stays + "not all members were compared: " + unknown.text()));
        };
    }

    @Override
    public void apply() throws InterruptedException {
        try (EtcdClient client = cluster.connect()) {
            ClusterState state = RunningCluster.probe(client);
            if (!stale(state).isEmpty() && compare(client, state) instanceof HashVerdict.Same) {
                stale(state).forEach(client.maintenance()::disarm);
                cluster.polling()
                        .until(() -> stale(RunningCluster.probe(client)).isEmpty());
            }
        }
    }

    /** The alarms that name no present member. */
    private static List<Alarm> stale(ClusterState state) {
        return state.alarms().stream()
                .filter(alarm -> alarm.type() == Alarm.Type.CORRUPT)
                .filter(alarm -> state.members().stream()
                        .noneMatch(member -> member.member().id() == alarm.memberId()))
                .toList();
    }

    private static HashVerdict compare(EtcdClient client, ClusterState state) throws InterruptedException {
        return MemberHashes.of(client, state.members(), TO_HASH).verdict();
    }
}
