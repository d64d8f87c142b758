package dev.quorate.feature.admin.space;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Disarms the NOSPACE alarm once there is room, so that etcd accepts writes again. etcd never disarms it by itself.
 *
 * @param quotas database quotas in bytes by endpoint, as far as they are known
 * @param roomMade whether the preceding steps have already freed space
 */
record DisarmSpaceAlarm(RunningCluster cluster, Map<Endpoint, Long> quotas, BooleanSupplier roomMade) implements Step {

    private static final double WHOLE = 100;

    @Override
    public StepLabel label() {
        return new StepLabel("disarm NOSPACE", cluster.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        try (EtcdClient client = cluster.connect()) {
            List<Alarm> raised = raised(client);
            if (raised.isEmpty()) {
                return StepState.done("the NOSPACE alarm is not active");
            }
            ClusterState state = RunningCluster.probe(client);
            Optional<MemberSpace> full = roomMade.getAsBoolean() ? full(state) : Optional.empty();
            return full.map(DisarmSpaceAlarm::stillFull)
                    .orElseGet(() -> StepState.needed("raised by " + names(state, raised)));
        }
    }

    private static List<Alarm> raised(EtcdClient client) {
        return client.maintenance().alarms().alarms().stream()
                .filter(alarm -> alarm.type() == Alarm.Type.NOSPACE)
                .toList();
    }

    private Optional<MemberSpace> full(ClusterState state) {
        return state.members().stream()
                .flatMap(member -> MemberSpace.of(member, quotas).stream())
                .filter(space ->
                        space.full().filter(percent -> percent >= WHOLE).isPresent())
                .findFirst();
    }

    private static StepState stillFull(MemberSpace space) {
        return StepState.blocked(
                "the database of %s still uses %s of its %s quota, because the current keys need that space"
                        .formatted(
                                space.member(),
                                MemberSpace.sizeText(space.size()),
                                MemberSpace.sizeText(space.quota().orElse(0L))),
                "delete some keys (etcd still allows deletes; 'space' shows the largest prefixes), or"
                        + " increase quota-backend-bytes on every member and restart the members");
    }

    private static String names(ClusterState state, List<Alarm> raised) {
        return state.members().stream()
                .filter(member -> raised.stream()
                        .anyMatch(alarm -> alarm.memberId() == member.member().id()))
                .map(MemberState::name)
                .collect(Collectors.joining(", "));
    }

    @Override
    public void apply() throws InterruptedException {
        try (EtcdClient client = cluster.connect()) {
            raised(client).forEach(alarm -> client.maintenance().disarm(alarm));
        }
    }
}
