package dev.quorate.kernel.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(20)
class PlanRunnerTest {

    private final List<String> events = Collections.synchronizedList(new ArrayList<>());
    private final PlanRunner runner = new PlanRunner(Clock.systemUTC(), 2);

    @Test
    void leavesAloneWhatIsDone() {
        PlanReport report = runner.run(plan(Stage.of(step("a", StepState.done()))), PlanListener.NONE);

        assertThat(events).containsExactly("look a");
        assertThat(report.changes()).isZero();
        assertThat(report.settled()).isTrue();
    }

    @Test
    void looksAgainAfterAChange() {
        Step step = step("a", StepState.needed("is missing"), StepState.done());

        PlanReport report = runner.run(plan(Stage.of(step)), PlanListener.NONE);

        assertThat(events).containsExactly("look a", "change a", "look a");
        assertThat(report.changes()).isEqualTo(1);
    }

    @Test
    void stepsOfAStageThatWaitForEachOtherGoInTheOrderOfTheirTurns() {
        Step last = new RecordedStep("a", events, StepState.done()).turn(1);
        Step first = step("b", StepState.done());
        Step second = step("c", StepState.done());

        runner.run(
                plan(new Stage("set the stone", Stage.Order.ONE_BY_ONE, List.of(last, first, second))),
                PlanListener.NONE);

        assertThat(events).containsExactly("look b", "look c", "look a");
    }

    @Test
    void failsWhenAChangeChangedNothing() {
        Step step = step("a", StepState.needed("is missing"), StepState.needed("is missing"));

        assertThatThrownBy(() -> runner.run(plan(Stage.of(step)), PlanListener.NONE))
                .isInstanceOf(OperatorException.class)
                .hasMessage("cannot set the stone on a: the step ran, but the check afterwards found: is missing");
    }

    @Test
    void stopsAfterTheStageThatFailedAndTellsHowToGoOn() {
        Plan plan = plan(
                Stage.of(step("a", StepState.blocked("the stone is glued", "call the mason"))),
                Stage.of(step("b", StepState.done())));

        OperatorException thrown =
                catchThrowableOfType(OperatorException.class, () -> runner.run(plan, PlanListener.NONE));

        assertThat(events).containsExactly("look a");
        assertThat(thrown.failure().what())
                .isEqualTo("moving stones stopped: cannot set the stone on a: the stone is glued");
        assertThat(thrown.failure().hint()).isEqualTo("call the mason; then push again to continue");
    }

    @Test
    void saysOnlyOnceThatTheCommandMustBeRepeated() {
        Plan plan = plan(
                Stage.of(step(
                        "a",
                        StepState.blocked("glued", Hint.fix("call the mason").thenRepeat()))),
                Stage.of(step("b", StepState.done())));

        OperatorException thrown =
                catchThrowableOfType(OperatorException.class, () -> runner.run(plan, PlanListener.NONE));

        assertThat(thrown.failure().hint()).isEqualTo("call the mason; then push again to continue");
    }

    @Test
    void doesNotSayThatARepetitionIsEnoughAfterAnErrorThatLasts() {
        Step step = step("a", StepState.needed("is missing"), StepState.needed("is missing"));

        assertThat(catchThrowableOfType(
                                OperatorException.class, () -> runner.run(plan(Stage.of(step)), PlanListener.NONE))
                        .failure()
                        .hint())
                .isEqualTo("this error is unlikely to go away by itself, so fix its cause before you push again");
    }

    @Test
    void letsTheOthersOfAParallelStageFinishAndNamesAllThatFailed() {
        Stage stage = new Stage(
                "set the stones",
                Stage.Order.PARALLEL,
                List.of(
                        step("a", StepState.blocked("glued", "call the mason")),
                        step("b", StepState.needed("missing"), StepState.done()),
                        step("c", StepState.blocked("glued", "call the mason"))));

        assertThatThrownBy(() -> runner.run(plan(stage), PlanListener.NONE))
                .hasMessage("cannot set the stone on a: glued\ncannot set the stone on c: glued");
        assertThat(events).contains("change b", "look c");
    }

    @Test
    void takesTargetsOneByOneUntilTheFirstFails() {
        Stage stage = new Stage(
                "set the stones",
                Stage.Order.ONE_BY_ONE,
                List.of(step("a", StepState.blocked("glued", "call")), step("b", StepState.done())));

        assertThatThrownBy(() -> runner.run(plan(stage), PlanListener.NONE)).isInstanceOf(OperatorException.class);
        assertThat(events).containsExactly("look a");
    }

    @Test
    void takesEachTargetInTurnAlthoughOneFails() {
        Stage stage = Stage.eachInTurn(
                List.of(step("a", StepState.blocked("glued", "call")), step("b", StepState.done())), step -> step);

        assertThat(failure(plan(stage)).what()).contains("a: glued");
        assertThat(events).containsExactly("look a", "look b");
    }

    @Test
    void whatAStepLeavesToTheOperatorIsADifferenceAndAMereWarningIsNone() {
        PlanReport warned =
                runner.preview(plan(Stage.of(step("a", StepState.done("", List.of("it is late"))))), PlanListener.NONE);
        PlanReport left = runner.preview(
                plan(Stage.of(step("a", StepState.leaving("", List.of("it wears moss"))))), PlanListener.NONE);

        assertThat(warned.differs()).isFalse();
        assertThat(left.differs()).isTrue();
        assertThat(left.settled()).isTrue();
    }

    @Test
    void whatAPreviewCannotLookAtWaitsForTheEarlierStepThatMayMendIt() {
        var dark = OperatorException.of(ExitCode.ERROR, "it is dark");
        Plan repairable = plan(Stage.of(step("a", StepState.needed("is broken"))), Stage.of(new Blind(dark)));
        Plan hopeless = plan(Stage.of(step("a", StepState.done())), Stage.of(new Blind(dark)));
        Plan interrupted = plan(
                Stage.of(step("a", StepState.needed("is broken"))),
                Stage.of(new Blind(new Interruption("it is dark", null, null))));

        assertThat(runner.preview(repairable, PlanListener.NONE)
                        .outcomes()
                        .getLast()
                        .before())
                .hasFieldOrPropertyWithValue("step", "set the stone");
        assertThatThrownBy(() -> runner.preview(hopeless, PlanListener.NONE).requireClear())
                .hasMessageContaining("it is dark");
        assertThatThrownBy(() -> runner.preview(interrupted, PlanListener.NONE)).hasMessageContaining("it is dark");
    }

    @Test
    void aPreviewThatIsBlockedHidesNothingThatComesLater() {
        Plan plan = plan(
                Stage.of(step("a", StepState.blocked("the stone is glued", "call the mason"))),
                Stage.of(step("b", StepState.done())));

        PlanReport report = runner.preview(plan, PlanListener.NONE);
        OperatorException thrown = catchThrowableOfType(OperatorException.class, report::requireClear);

        assertThat(events).containsExactly("look a", "look b");
        assertThat(thrown.failure().exitCode()).isEqualTo(Obstacles.REFUSED);

        assertThat(thrown.failure().what()).isEqualTo("cannot set the stone on a: the stone is glued");
        assertThat(thrown.failure().hint()).isEqualTo("call the mason");
    }

    @Test
    void aPreviewLooksAtStepsThatWouldWaitForOneThatIsBlocked() {
        Stage rolling = Stage.oneByOne(
                List.of("a", "b"),
                target -> step(
                        target,
                        target.equals("a")
                                ? StepState.blocked("the stone is glued", "call the mason")
                                : StepState.needed("is missing")));

        PlanReport report = runner.preview(plan(rolling), PlanListener.NONE);

        assertThat(events).containsExactly("look a", "look b");
        assertThat(report.open()).isTrue();
        assertThat(report.obstacles().targets()).containsExactly("a");
    }

    @Test
    void aBranchThatFailsIsLeftOutAndToldAtTheEnd() {
        Plan plan = plan(
                Stage.of(step("a", StepState.blocked("the stone is glued", "call the mason")))
                        .inBranch("wall"),
                Stage.of(step("b", StepState.needed("is missing"))).inBranch("wall"),
                Stage.of(step("c", StepState.done())));

        OperatorException thrown =
                catchThrowableOfType(OperatorException.class, () -> runner.run(plan, PlanListener.NONE));

        assertThat(events).containsExactly("look a", "look c");
        assertThat(thrown.failure().what()).contains("cannot set the stone on a: the stone is glued");
    }

    @Test
    void aLaterFailureDoesNotHideThatOfABranch() {
        Plan plan = plan(
                Stage.of(step("a", StepState.blocked("the stone is glued", "call the mason")))
                        .inBranch("wall"),
                Stage.of(step("b", StepState.blocked("the stone is cracked", "buy another"))));

        assertThatThrownBy(() -> runner.run(plan, PlanListener.NONE))
                .hasMessageContainingAll("the stone is glued", "the stone is cracked");
    }

    @Test
    void anInterruptionDoesNotHideTheFailureOfABranch() {
        Step interrupted = new Deferred("set the stone", "b", StepState.unknownUntil("earlier", "too early"), () -> {
            throw new InterruptedException();
        });
        Plan plan = plan(
                Stage.of(step("a", StepState.blocked("the stone is glued", "call the mason")))
                        .inBranch("wall"),
                Stage.of(interrupted));

        assertThatThrownBy(() -> runner.run(plan, PlanListener.NONE))
                .isInstanceOf(Interruption.class)
                .hasMessageContainingAll("interrupted", "the stone is glued");
    }

    @Test
    void whatCouldNotBeLookedAtIsToldBeforeWhatIsRefusedAndHasAStatusOfItsOwn() {
        Plan refused = plan(Stage.of(step("a", StepState.blocked("the stone is glued", "call the mason"))));
        Plan both = plan(
                Stage.of(step("a", StepState.blocked("the stone is glued", "call the mason"))),
                Stage.of(new Blind(OperatorException.of(ExitCode.ERROR, "it is dark"))));

        assertThat(failure(refused).exitCode()).isEqualTo(Obstacles.REFUSED);
        Failure told = failure(both);
        assertThat(told.exitCode()).isEqualTo(Obstacles.UNSEEN);
        assertThat(told.what())
                .matches("cannot inspect \\w+: it is dark\ncannot set the stone on a: the stone is glued");
    }

    private Failure failure(Plan plan) {
        return runner.preview(plan, PlanListener.NONE)
                .obstacles()
                .failure()
                .orElseThrow()
                .failure();
    }

    @Test
    void aPreviewOnlyLooks() {
        Plan plan = plan(
                Stage.of(step("a", StepState.needed("is missing"))),
                Stage.of(step("b", StepState.unknownUntil("a", "too early"))));

        PlanReport report = runner.preview(plan, PlanListener.NONE);

        assertThat(events).containsExactly("look a", "look b");
        assertThat(report.settled()).isFalse();
        assertThat(report.changes()).isZero();
    }

    @Test
    void refusesToGuessWhatAnEarlierStepShouldHaveTold() {
        Step step = step("a", StepState.unknownUntil("find the stone", "the quarry is empty"));

        assertThatThrownBy(() -> runner.run(plan(Stage.of(step)), PlanListener.NONE))
                .hasMessageContaining("the quarry is empty");
        assertThat(events).containsExactly("look a");
    }

    @Test
    void keepsToTheWidth() throws Exception {
        AtomicInteger busy = new AtomicInteger();
        AtomicInteger max = new AtomicInteger();
        CyclicBarrier pair = new CyclicBarrier(2);
        List<String> targets = List.of("a", "b", "c", "d", "e", "f");
        Stage stage = Stage.parallel(targets, target -> new Busy(target, busy, max, pair));

        runner.run(plan(stage), PlanListener.NONE);

        assertThat(max).hasValue(2);
    }

    @Test
    void anInterruptionReachesEveryStepAndIsReported() throws Exception {
        CountDownLatch begun = new CountDownLatch(2);
        Stage stage = Stage.parallel(List.of("a", "b"), target -> new Endless(target, begun, events));
        List<Interruption> thrown = new ArrayList<>();
        Thread operator = Thread.ofPlatform()
                .start(() -> thrown.add(
                        catchThrowableOfType(Interruption.class, () -> runner.run(plan(stage), PlanListener.NONE))));

        begun.await();
        operator.interrupt();
        operator.join();

        assertThat(events).containsExactlyInAnyOrder("interrupted a", "interrupted b");
        assertThat(thrown.getFirst().failure().exitCode()).isEqualTo(ExitCode.INTERRUPTED);
        assertThat(thrown.getFirst())
                .hasMessage("moving stones was interrupted at this step: Wait for ever on a and b");
    }

    @Test
    void aFaultOfTheProgramIsNotDressedUp() {
        Step broken = new Step() {
            @Override
            public StepLabel label() {
                return new StepLabel("break", "a");
            }

            @Override
            public StepState inspect() {
                throw new IllegalStateException("a preview tried to write");
            }

            @Override
            public void apply() {}
        };

        assertThatThrownBy(() -> runner.preview(plan(Stage.parallel(List.of("a"), a -> broken)), PlanListener.NONE))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("a preview tried to write");
    }

    @Test
    void aDeferredStepIsBuiltOnceForAnInspectionAndTheChangeThatFollows() throws Exception {
        AtomicInteger built = new AtomicInteger();
        Step deferred = new Deferred("set the stone", "a", StepState.unknownUntil("earlier", "too early"), () -> {
            built.incrementAndGet();
            return Optional.of(step("a", StepState.needed("the stone is missing")));
        });

        deferred.inspect();
        deferred.apply();
        assertThat(built).hasValue(1);

        deferred.apply();
        assertThat(built).hasValue(2);
    }

    private Step step(String target, StepState... findings) {
        return new RecordedStep(target, events, findings);
    }

    private static Plan plan(Stage... stages) {
        return new Plan("moving stones", "push again", List.of(stages));
    }

    /** Is busy until another is, too, and for an instant more, in which a third would be seen. */
    private record Busy(String target, AtomicInteger busy, AtomicInteger max, CyclicBarrier pair) implements Step {

        @Override
        public StepLabel label() {
            return new StepLabel("be busy", target);
        }

        private void meet() throws InterruptedException {
            try {
                pair.await(20, TimeUnit.SECONDS);
            } catch (BrokenBarrierException | TimeoutException e) {
                throw new IllegalStateException("nobody else is busy", e);
            }
        }

        @Override
        public StepState inspect() throws InterruptedException {
            max.accumulateAndGet(busy.incrementAndGet(), Math::max);
            meet();
            Thread.sleep(30);
            busy.decrementAndGet();
            return StepState.done();
        }

        @Override
        public void apply() {}
    }

    private record Blind(FailureException failure) implements Step {

        @Override
        public StepLabel label() {
            return new StepLabel("see the stone", "b");
        }

        @Override
        public StepState inspect() {
            throw failure;
        }

        @Override
        public void apply() {}
    }

    private record Endless(String target, CountDownLatch begun, List<String> events) implements Step {

        @Override
        public StepLabel label() {
            return new StepLabel("wait for ever", target);
        }

        @Override
        public StepState inspect() throws InterruptedException {
            begun.countDown();
            try {
                new CountDownLatch(1).await();
                return StepState.done();
            } catch (InterruptedException e) {
                events.add("interrupted " + target);
                throw e;
            }
        }

        @Override
        public void apply() {}
    }
}
