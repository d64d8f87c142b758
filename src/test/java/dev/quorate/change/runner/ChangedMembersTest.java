package dev.quorate.change.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepOutcome;
import dev.quorate.kernel.plan.StepState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ChangedMembersTest {

    private final ChangedMembers members = new ChangedMembers(List.of("etcd1", "etcd2", "etcd3"));

    @Test
    void saysWhichOthersWereChangedBeforeARestartFailed() {
        run(new Changing("configure firewall", "etcd1", false), false);
        run(new Changing("restart member", "etcd1", true), false);
        run(new Changing("restart member", "etcd2", true), true);

        assertThat(members.lines())
                .containsExactly(
                        "These steps ran before the failure, and were not undone: Configure the firewall on etcd1; Restart etcd1.",
                        "This run did not change etcd3.");
    }

    @Test
    void saysNothingAfterOtherFailures() {
        run(new Changing("configure firewall", "etcd1", false), true);

        assertThat(members.lines()).isEmpty();
    }

    private void run(Step step, boolean fails) {
        Optional<FailureException> failure =
                fails ? Optional.of(OperatorException.of(ExitCode.ERROR, "failed")) : Optional.empty();
        members.stepApplying(step);
        members.stepFinished(new StepOutcome(step, StepState.needed(""), !fails, failure, Duration.ZERO));
    }

    private record Changing(String name, String member, boolean isPausePoint) implements Step {

        @Override
        public StepLabel label() {
            return new StepLabel(name, member);
        }

        @Override
        public StepState inspect() {
            return StepState.needed("");
        }

        @Override
        public void apply() {}
    }
}
