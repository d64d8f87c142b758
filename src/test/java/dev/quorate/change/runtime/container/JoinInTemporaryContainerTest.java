package dev.quorate.change.runtime.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.remote.Containers;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.Host;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.ServiceSpec;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.GuardTrial;
import dev.quorate.testing.TestData;
import dev.quorate.testing.TestNode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JoinInTemporaryContainerTest {

    private final GuardTrial trial = new GuardTrial();
    private final Node node = nodeOn(trial.host());

    @Test
    void doesNotStopAMemberThatHasJoinedSinceThePreview() {
        StepState found = trial.after(
                JoinInTemporaryContainer.class,
                () -> new JoinInTemporaryContainer(node),
                () -> trial.withData(() ->
                        Optional.of(TestData.of(7, 5, List.of(new Member(3, "etcd1", List.of(), List.of(), false))))));

        assertThat(found).isInstanceOf(StepState.Done.class);
    }

    @Test
    void failsWithTheReasonOfAnEtcdThatExits() {
        FakeHost host = new FakeHost("etcd1")
                .withDirectory(GuardTrial.DATA, FileAccess.PRIVATE_DIRECTORY)
                .answeringBeginning(scriptLine("status"), "Joiner=left\n")
                .answeringBeginning(scriptLine("inspect"), "word=etcd\0mode=host\0")
                .failingBeginning(scriptLine("join"))
                .answeringBeginning(scriptLine("join"), "panic: no space left on device\n");
        var step = new JoinInTemporaryContainer(nodeOn(host));

        assertThatThrownBy(step::apply).hasMessageContainingAll("etcd exited", "no space left");
    }

    private String scriptLine(String verb) {
        return Containers.SCRIPT
                .reads(Containers.arguments(ContainerRuntime.containerOf(node), verb))
                .line();
    }

    private Node nodeOn(Host host) {
        Node plain = trial.node();
        return TestNode.of(
                "etcd1", host, ServiceSpec.CONTAINERS, plain.program(), plain.configuration(), Optional.empty(), false);
    }
}
