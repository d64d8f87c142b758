package dev.quorate.change.runtime.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.ServiceSpec;
import dev.quorate.testing.GuardTrial;
import dev.quorate.testing.TestData;
import dev.quorate.testing.TestNode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JoinInTemporaryContainerTest {

    private final GuardTrial trial = new GuardTrial();

    @Test
    void doesNotStopAMemberThatHasJoinedSinceThePreview() {
        Node node = TestNode.of(
                "etcd1",
                trial.host(),
                ServiceSpec.CONTAINERS,
                trial.node().program(),
                trial.node().configuration(),
                Optional.empty(),
                false);

        StepState found = trial.after(
                JoinInTemporaryContainer.class,
                () -> new JoinInTemporaryContainer(node),
                () -> trial.withData(() ->
                        Optional.of(TestData.of(7, 5, List.of(new Member(3, "etcd1", List.of(), List.of(), false))))));

        assertThat(found).isInstanceOf(StepState.Done.class);
    }
}
