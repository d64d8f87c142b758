package dev.quorate.kernel.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class EarlyInspectionsTest {
    private final List<String> events = Collections.synchronizedList(new ArrayList<>());
    private final PlanRunner runner = new PlanRunner(Clock.systemUTC(), 2);

    @Test
    void inspectsIndependentStagesTogetherAndAgainAfterAChange() {
        Step first = step("a", StepState.done());
        Step changing = step("b", StepState.needed("is missing"), StepState.done());
        Step undone = step("c", StepState.done(), StepState.needed("was undone by b"), StepState.done());
        Step dependent = step("d", StepState.done());

        runner.run(
                plan(independent(first), independent(changing), independent(undone), Stage.of(dependent)),
                PlanListener.NONE);

        assertThat(events.subList(0, 3)).containsExactlyInAnyOrder("look a", "look b", "look c");
        assertThat(events.subList(3, events.size()))
                .containsExactly("change b", "look b", "look c", "change c", "look c", "look d");
    }

    @Test
    void reportsTheFailureOfAnIndependentStageOnlyInItsTurn() {
        Step changing = step("a", StepState.needed("is missing"), StepState.done());
        Plan plan = plan(independent(changing), independent(new Deferred("see the stone", "b", "", List.of(), () -> {
            throw OperatorException.of(ExitCode.ERROR, "too dark");
        })));

        assertThatThrownBy(() -> runner.run(plan, PlanListener.NONE)).hasMessageContaining("too dark");
        assertThat(events).containsExactly("look a", "change a", "look a");
    }

    @Test
    void isNotCertainOfAStepThatCannotBeInspected() throws Exception {
        Step blind = new Deferred("see the stone", "b", "", List.of(), () -> {
            throw OperatorException.of(ExitCode.ERROR, "too dark");
        });
        var check = new CheckPreconditions("b", List.of(Stage.of(blind)));

        assertThat(check.inspect()).isInstanceOf(StepState.Done.class);
        assertThat(check.areCertain()).isFalse();
        assertThat(new CheckPreconditions("a", List.of(Stage.of(step("a", StepState.needed("is missing")))))
                        .areCertain())
                .isTrue();
    }

    @Test
    void isNotCertainOfAStepThatWaitsForAnother() throws Exception {
        Step waiting = step("a", StepState.unknownUntil("light the lamp"));

        assertThat(new CheckPreconditions("a", List.of(Stage.of(waiting))).areCertain())
                .isFalse();
    }

    private static Stage independent(Step step) {
        return Stage.of(step).independentIf(true);
    }

    private Step step(String target, StepState... findings) {
        return new RecordedStep(target, events, findings);
    }

    private static Plan plan(Stage... stages) {
        return Plan.ofCommand("move stones", List.of(stages));
    }
}
