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
import org.junit.jupiter.api.Timeout;

@Timeout(20)
class StageQuestionTest {

    private static final StepState OLD = StepState.needed("is old");
    private static final StepState NEW = StepState.done();

    private final List<String> events = Collections.synchronizedList(new ArrayList<>());
    private final PlanRunner runner = new PlanRunner(Clock.systemUTC(), 3);

    @Test
    void isAskedOnceBeforeTheFirstChangeAndTheStepLooksAgain() {
        Stage stage = oneByOne(step("a", NEW), step("b", OLD, OLD, NEW), step("c", OLD, NEW));

        run(stage.asking("a restart follows"));

        assertThat(events)
                .containsExactly(
                        "look a", "look b", "ask", "look b", "change b", "look b", "look c", "change c", "look c");
    }

    @Test
    void isNotAskedWhereThereIsNothingToDo() {
        run(oneByOne(step("a", NEW), step("b", NEW)).asking("a restart follows"));

        assertThat(events).containsExactly("look a", "look b");
    }

    @Test
    void isAskedBeforeTheLastThatHasSomethingToDoWhateverComesAfterIt() {
        Stage stage = oneByOne(step("a", OLD, NEW), step("b", OLD, OLD, OLD, NEW), step("c", NEW, NEW, NEW));

        run(stage.askingBeforeLast("there is no way back"));

        assertThat(events)
                .containsSubsequence("change a", "look a", "look b", "ask", "look b", "change b")
                .containsOnlyOnce("ask");
    }

    @Test
    void isAskedOnceWhereStepsRunAtTheSameTimeAndTheAnswerNoHoldsForAll() {
        Stage stage =
                Stage.parallel(List.of("a", "b", "c"), name -> step(name, OLD)).asking("all will restart");

        assertThatThrownBy(() -> runner.run(new Plan("up", "run 'up' again", List.of(stage)), PlanListener.NONE, _ -> {
                    events.add("ask");
                    throw OperatorException.of(ExitCode.INTERRUPTED, "not confirmed");
                }))
                .hasMessageContaining("not confirmed");

        assertThat(events).containsOnlyOnce("ask").noneMatch(event -> event.startsWith("change"));
    }

    private void run(Stage stage) {
        runner.run(new Plan("up", "run 'up' again", List.of(stage)), PlanListener.NONE, _ -> events.add("ask"));
    }

    private Step step(String target, StepState... findings) {
        return new RecordedStep(target, events, findings);
    }

    private static Stage oneByOne(Step... steps) {
        return new Stage("set the stone", Stage.Order.ONE_BY_ONE, List.of(steps));
    }
}
