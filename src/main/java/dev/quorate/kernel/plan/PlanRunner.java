package dev.quorate.kernel.plan;

import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.reading.ReadScope;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Runs a plan stage by stage. Each step inspects its target, changes it if needed, and inspects it again. After a stage
 * with a failed step, the plan stops, or leaves out the rest of that branch. The other steps of a parallel stage are
 * still completed.
 */
public final class PlanRunner {

    private final Clock clock;
    private final ParallelWork parallel;

    /** @param width maximum number of steps of a parallel stage that run at the same time */
    public PlanRunner(Clock clock, int width) {
        this.clock = clock;
        this.parallel = new ParallelWork(width);
    }

    /**
     * Runs the plan.
     *
     * @throws OperatorException naming the stage, the targets that failed, and how to continue
     * @throws Interruption if the thread was interrupted
     */
    public PlanReport run(Plan plan, PlanListener listener) {
        return run(plan, listener, PlanQuestions.NONE);
    }

    /** Like {@link #run(Plan, PlanListener)}, but asks {@code operator} the questions of the stages. */
    public PlanReport run(Plan plan, PlanListener listener, PlanQuestions operator) {
        return run(plan, listener, operator, StepGate.OPEN);
    }

    /** Like {@link #run(Plan, PlanListener, PlanQuestions)}, but every change must pass {@code gate}. */
    public PlanReport run(Plan plan, PlanListener listener, PlanQuestions operator, StepGate gate) {
        RunMode changing = new RunMode(_ -> run -> run.make(gate), StageFailure::of, true, operator);
        Reversal reversal = new Reversal();
        try (PlanMeter meter = new PlanMeter();
                var _ = ReadScope.open()) {
            return take(plan, new OneAtATime(listener, meter, reversal), changing);
        } catch (OperatorException e) {
            throw reversal.after(e, parallel, step -> new StepRun(step, PlanListener.NONE, clock).make(gate));
        }
    }

    /**
     * Inspects the targets of all steps and changes nothing. A step that fails does not stop the others; the report
     * includes it. A step may fail to inspect its target only because an earlier one has not run yet: if an earlier one
     * has something to do, the state is reported as unknown until then.
     *
     * @throws Interruption if the operator interrupted it
     */
    public PlanReport preview(Plan plan, PlanListener listener) {
        RunMode looking = new RunMode(
                earlier -> {
                    Optional<String> awaited = lastOpen(earlier);
                    return run -> run.inspect(awaited);
                },
                StageFailure::ofInterruption,
                false,
                PlanQuestions.NONE);
        try (var _ = ReadScope.open()) {
            return take(plan, new OneAtATime(listener), looking);
        }
    }

    private static Optional<String> lastOpen(List<StepOutcome> outcomes) {
        return outcomes.reversed().stream()
                .filter(outcome -> outcome.before() instanceof StepState.Needed)
                .map(outcome -> outcome.step().title())
                .findFirst();
    }

    /** Turns the outcomes of a stage into an exception, if the stage failed. */
    @FunctionalInterface
    private interface FailureRule {
        Optional<FailureException> of(Plan plan, List<StepOutcome> outcomes);
    }

    /**
     * How a plan is run: for real, or as a preview.
     *
     * @param workAfter returns what is done with each step, given the outcomes of earlier stages
     * @param changes false for a preview, in which a failed step does not stop the steps that wait for it
     * @param operator who answers the questions of the stages
     */
    private record RunMode(
            Function<List<StepOutcome>, ParallelWork.Work<StepRun, StepOutcome>> workAfter,
            FailureRule failureRule,
            boolean changes,
            PlanQuestions operator) {
        Work after(List<StepOutcome> earlier) {
            return new Work(workAfter.apply(earlier), changes, operator);
        }
    }

    /** What is done with each step of a stage. */
    private record Work(ParallelWork.Work<StepRun, StepOutcome> on, boolean changes, PlanQuestions operator) {}

    private PlanReport take(Plan plan, PlanListener listener, RunMode mode) {
        Instant start = clock.instant();
        listener.planStarted(plan);
        List<StepOutcome> outcomes = new ArrayList<>();
        List<FailureException> failures = new ArrayList<>();
        Set<String> broken = new HashSet<>();
        for (int index = 0; index < plan.stages().size(); index++) {
            Stage stage = plan.stages().get(index);
            if (stage.branch().filter(broken::contains).isPresent()) {
                continue;
            }
            Optional<FailureException> failure;
            try {
                List<StepOutcome> taken = takeStage(plan, index, listener, mode.after(outcomes));
                outcomes.addAll(taken);
                failure = mode.failureRule().of(plan, taken);
            } catch (InterruptedException e) {
                failure = Optional.of(interrupted(plan, stage, e));
            }
            if (failure.isPresent()) {
                if (stage.branch().isEmpty() || failure.get().stoppedByOperator()) {
                    failures.addFirst(failure.get());
                    break;
                }
                failures.add(failure.get());
                broken.add(stage.branch().get());
            }
        }
        StageFailure.together(failures).ifPresent(failure -> {
            throw failure;
        });
        PlanReport report = new PlanReport(plan, outcomes);
        listener.planFinished(report, Duration.between(start, clock.instant()));
        return report;
    }

    private List<StepOutcome> takeStage(Plan plan, int index, PlanListener listener, Work work)
            throws InterruptedException {
        Stage stage = plan.stages().get(index);
        Instant start = clock.instant();
        listener.stageStarted(stage);
        // A stage that is not independent may make a change, or wait.
        List<Stage> coming = plan.stages().stream()
                .skip(index)
                .takeWhile(later -> later.independent() || !work.changes())
                .toList();
        StepReads.survey(coming);
        List<StepOutcome> outcomes;
        try (var _ = StepReads.expecting(coming)) {
            outcomes = outcomesOf(stage, listener, work);
        }
        listener.stageFinished(stage, outcomes, Duration.between(start, clock.instant()));
        return outcomes;
    }

    private List<StepOutcome> outcomesOf(Stage stage, PlanListener listener, Work work) throws InterruptedException {
        List<StepRun> runs = stage.steps().stream()
                .map(step -> new StepRun(step, listener, clock))
                .toList();
        List<StepRun> inOrder = stage.order() == Stage.Order.PARALLEL ? runs : inTurn(runs);
        stage.question().ifPresent(question -> stopAt(question, inOrder, work.operator()));
        return switch (stage.order()) {
            case PARALLEL -> parallel.all(inOrder, work.on());
            case ONE_BY_ONE -> oneByOne(inOrder, work, _ -> work.changes());
            case EACH_IN_TURN -> oneByOne(inOrder, work, FailureException::stoppedByOperator);
        };
    }

    private static void stopAt(Stage.Question question, List<StepRun> runs, PlanQuestions operator) {
        Checkpoint first = new Checkpoint(question, operator, () -> true);
        for (int index = 0; index < runs.size(); index++) {
            List<StepRun> later = runs.subList(index + 1, runs.size());
            runs.get(index).stopAt(question.last() ? new Checkpoint(question, operator, () -> allDone(later)) : first);
        }
    }

    private static boolean allDone(List<StepRun> runs) throws InterruptedException {
        for (StepRun run : runs) {
            if (!run.isDone()) {
                return false;
            }
        }
        return true;
    }

    private List<StepRun> inTurn(List<StepRun> runs) throws InterruptedException {
        if (runs.size() == 1) {
            return runs;
        }
        List<Integer> turns = parallel.all(runs, StepRun::turn);
        return IntStream.range(0, runs.size())
                .boxed()
                .sorted(Comparator.comparing(turns::get))
                .map(runs::get)
                .toList();
    }

    private static List<StepOutcome> oneByOne(List<StepRun> runs, Work work, Predicate<FailureException> ends)
            throws InterruptedException {
        List<StepOutcome> outcomes = new ArrayList<>();
        for (StepRun run : runs) {
            StepOutcome outcome = work.on().on(run);
            outcomes.add(outcome);
            if (outcome.failure().filter(ends).isPresent()) {
                break;
            }
        }
        return outcomes;
    }

    private static Interruption interrupted(Plan plan, Stage stage, InterruptedException cause) {
        String what =
                "%s was interrupted at this step: %s".formatted(plan.name(), PlanDetail.FULL.describe(stage.steps()));
        return new Interruption(what, plan.toContinue(), cause);
    }
}
