package dev.quorate.feature.rescue.recover.plan;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.change.node.RunningCluster;
import dev.quorate.change.stages.FenceMember;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.List;

/** Fails if an old member still accepts clients although its host could not be fenced. */
record CheckFenced(RunningCluster cluster, List<FenceMember> fences) implements CheckStep {
    @Override
    public StepLabel label() {
        return new StepLabel("check old members", cluster.name());
    }

    @Override
    public StepState inspect() {
        try (EtcdClient client = cluster.connect()) {
            List<String> listening = fences.stream()
                    .filter(fence -> !fence.wasReached()
                            && client.listens(new Endpoint(fence.member().endpoint())))
                    .map(fence -> fence.member().endpoint())
                    .toList();
            return listening.isEmpty()
                    ? StepState.done()
                    : StepState.blocked(
                            "clients can still connect to %s, whose hosts could not be fenced"
                                    .formatted(String.join(", ", listening)),
                            "stop and disable etcd there, or power those hosts off");
        }
    }
}
