package dev.quorate.recover.plan;

import dev.quorate.etcd.EtcdClient;
import dev.quorate.failure.ExitCode;
import dev.quorate.failure.OperatorException;
import dev.quorate.health.ClusterProbe;
import dev.quorate.health.ClusterState;
import dev.quorate.health.MemberState;
import dev.quorate.health.ProbeResult;
import dev.quorate.plan.Step;
import dev.quorate.plan.StepState;
import dev.quorate.provision.node.RunningCluster;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * Refuses to recover a cluster without members that still have a quorum: clients would use two clusters with different data.
 *
 * @param others the cluster, at the endpoints of the members that are left out
 * @param names of those members
 */
record CheckLeftOut(RunningCluster others, Set<String> names) implements Step {

    private static final Duration LIMIT = Duration.ofSeconds(5);

    CheckLeftOut {
        names = Set.copyOf(names);
    }

    @Override
    public String title() {
        return "check members that are left out";
    }

    @Override
    public String target() {
        return others.name();
    }

    @Override
    public StepState inspect() throws InterruptedException {
        List<String> serving = serving();
        return serving.isEmpty()
                ? StepState.done("they do not serve")
                : StepState.blocked(
                        "%s still serve the cluster, although the recovery leaves their hosts out"
                                .formatted(String.join(", ", serving)),
                        "recover the cluster with them, or stop them first");
    }

    /** The names of the members if they are enough for a quorum. Those that refuse the login may be; silent ones count as gone. */
    private List<String> serving() throws InterruptedException {
        try (EtcdClient client = others.connect()) {
            ProbeResult found = ClusterProbe.look(client, LIMIT);
            if (found.refusal()
                    .filter(failure -> failure.refusal().isAboutLogin())
                    .isPresent()) {
                return names.stream().sorted().toList();
            }
            return found instanceof ClusterState state ? serving(state) : List.of();
        } catch (OperatorException e) {
            if (e.failure().exitCode() == ExitCode.INTERRUPTED) {
                throw e;
            }
            return List.of();
        }
    }

    private List<String> serving(ClusterState state) {
        List<String> healthy = state.members().stream()
                .filter(member -> member.votes() && member.healthy())
                .map(MemberState::name)
                .filter(names::contains)
                .toList();
        return healthy.size() >= state.votes().needed() ? healthy : List.of();
    }

    @Override
    public void apply() {
        throw new IllegalStateException("a check has nothing to apply");
    }
}
