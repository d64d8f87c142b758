package dev.quorate.change.runtime.container;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.ContainerName;
import dev.quorate.adapter.remote.Containers;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.step.member.StopMember;
import dev.quorate.cluster.container.MemberContainer;
import dev.quorate.cluster.container.TemporaryContainer;
import dev.quorate.cluster.log.LogReason;
import dev.quorate.cluster.node.FirstStart;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.GuardedStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.Setting;
import java.time.Duration;
import java.util.List;

/** Gives a container that was added to the cluster its first data. See {@link TemporaryContainer}. */
record JoinInTemporaryContainer(Node node) implements GuardedStep {

    private static final Duration LIMIT = Duration.ofMinutes(30);

    @Override
    public StepLabel label() {
        return new StepLabel("join in a temporary container", node.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        if (!new Containers(node.host()).isJoining(ContainerRuntime.containerOf(node)) && FirstStart.hasJoined(node)) {
            return StepState.done("the member already has the cluster's data");
        }
        return StepState.needed(
                "the member has no data yet",
                List.of("run the member's image once with its volumes and networks, then remove that container"));
    }

    @Override
    public void apply() throws InterruptedException {
        ContainerName id = ContainerRuntime.containerOf(node);
        if (!new Containers(node.host()).isJoining(id)) {
            StopMember.regardlessOfQuorum(node).apply(); // without data it has no vote, but it may be restarting
        }
        if (!node.files().exists(node.dataDirectory())) {
            node.files().makeDirectory(node.dataDirectory(), node.access(FileAccess.PRIVATE_DIRECTORY));
        }
        CommandResult result = new TemporaryContainer(
                        MemberContainer.require(node.host(), id),
                        String.join(",", node.settings().list(Setting.INITIAL_CLUSTER)))
                .run(LIMIT);
        if (!result.succeeded() && !result.text().isBlank()) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "etcd exited in the temporary container: " + LogReason.of(result.lines()),
                    Hint.fix("correct the cause").thenRepeat());
        }
        result.orThrow();
    }
}
