package dev.quorate.feature.practice.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.testing.GuardTrial;
import org.junit.jupiter.api.Test;

class HiddenDataTest {

    private final GuardTrial trial = new GuardTrial();

    @Test
    void isNotPutBackOverDataThatHasAppearedSinceThePreview() {
        Node node = trial.node();
        trial.machine().files().rename(node.data(), GuardTrial.DATA.resolve(".drill-member"));

        StepState found = trial.after(
                DrillStep.class,
                () -> new HiddenData(node).putBack(),
                () -> trial.machine().withDirectory(node.data(), FileAccess.PRIVATE_DIRECTORY));

        assertThat(found).isInstanceOf(StepState.Done.class);
    }
}
