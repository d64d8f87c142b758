package dev.quorate.change.recovery;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.GuardedStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.ProbeResult;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Refuses to recover a cluster without members that still have a quorum: clients would use two clusters with different data.
 *
 * @param others the cluster, at the endpoints of the members that are left out
 * @param names of those members
 * @param quorum number of members that the old cluster needs
 */
record CheckExcludedMembers(RunningCluster others, Set<String> names, int quorum) implements CheckStep, GuardedStep {

    private static final Duration LIMIT = Duration.ofSeconds(5);

    CheckExcludedMembers {
        names = Set.copyOf(names);
    }

    @Override
    public StepLabel label() {
        return new StepLabel("check members that are left out", others.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        try (EtcdClient client = others.connect()) {
            return judge(ClusterProbe.probe(client, LIMIT), client);
        } catch (OperatorException e) {
            return names.size() < quorum
                    ? StepState.done("they are too few for a quorum")
                    : StepState.blocked(
                            "it is not known whether the excluded members %s are still serving requests: %s"
                                    .formatted(
                                            String.join(", ", new TreeSet<>(names)),
                                            e.failure().what()),
                            Hint.fix("fix that error on this machine").thenRepeat());
        }
    }

    /** Members that refuse the login or the handshake may be serving others; silent ones count as gone. */
    private StepState judge(ProbeResult found, EtcdClient client) {
        if (found.refusal().filter(failure -> failure.refusal().isAboutLogin()).isPresent()) {
            return unlessServing(names.stream().sorted().toList());
        }
        return switch (found) {
            case ClusterState state -> unlessServing(serving(state));
            case ProbeResult.Nothing nothing -> unlessListening(nothing.failedHandshakes(client));
        };
    }

    private StepState unlessListening(List<Failure> refusals) {
        return refusals.size() < quorum
                ? unlessServing(List.of())
                : StepState.blocked(
                        "the excluded members accept connections, and may still be serving requests: "
                                + refusals.getFirst().what(),
                        "fix the connection so that Quorate can check them, or stop them first");
    }

    private static StepState unlessServing(List<String> serving) {
        return serving.isEmpty()
                ? StepState.done("they are not serving requests")
                : StepState.blocked(
                        "%s are still serving requests, but the recovery excludes their hosts"
                                .formatted(String.join(", ", serving)),
                        "include them in the recovery, or stop them first");
    }

    /** The names of the members if they are enough for a quorum. */
    private List<String> serving(ClusterState state) {
        List<String> healthy = state.members().stream()
                .filter(member -> member.votes() && member.healthy())
                .map(MemberState::name)
                .filter(names::contains)
                .toList();
        return healthy.size() >= state.votes().needed() ? healthy : List.of();
    }
}
