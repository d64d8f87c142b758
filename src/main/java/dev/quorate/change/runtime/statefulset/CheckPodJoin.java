package dev.quorate.change.runtime.statefulset;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.Optional;

/**
 * Refuses to remove a member whose pod could not join again: for lack of root's rights, of a name, of a node or of admission.
 *
 * @param others the cluster, at the endpoints of the other members
 */
record CheckPodJoin(NodeLayout member, RunningCluster others) implements CheckStep {

    @Override
    public StepLabel label() {
        return new StepLabel("check preconditions", member.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        try (EtcdClient client = others.connect()) {
            client.access().users();
        } catch (OperatorException e) {
            if (!e.failure().refusal().isAboutLogin()) {
                throw e;
            }
            return StepState.blocked(
                    "only root may replace a member: " + e.failure().what(), others.loginRemedy());
        }
        Node node = member.node();
        Optional<Failure> refusal = node.services().refusalOfStop(node.service());
        if (refusal.isEmpty()) {
            refusal = PodAccess.of(node)
                    .refusalOf("the pod in which the member joins", new JoinInTemporaryPod(node).manifest());
        }
        return refusal.map(why -> StepState.blocked(why.what(), why.next())).orElseGet(StepState::done);
    }
}
