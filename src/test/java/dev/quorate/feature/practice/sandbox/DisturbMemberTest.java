package dev.quorate.feature.practice.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.kernel.plan.StepState;
import dev.quorate.testing.GuardTrial;
import org.junit.jupiter.api.Test;

class DisturbMemberTest {

    private final GuardTrial trial = new GuardTrial();

    @Test
    void killsAMemberThatHasStartedSinceThePreview() {
        StepState found = trial.after(
                DisturbMember.class,
                () -> new DisturbMember(trial.node(), DisturbMember.Disturbance.KILL),
                trial::startMember);

        assertThat(found).isInstanceOf(StepState.Needed.class);
    }
}
