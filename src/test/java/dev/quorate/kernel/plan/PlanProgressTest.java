package dev.quorate.kernel.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PlanProgressTest {

    private static final Clock CLOCK = Clock.fixed(Instant.EPOCH, ZoneOffset.UTC);

    @Test
    void announcesEachStageThatChangesSomethingWithItsHostsAndThePercentageDone() {
        List<String> events = new ArrayList<>();
        StepState missing = StepState.needed("missing");
        List<Stage> stages = List.of(
                stage("check hosts", new RecordedStep("etcd1", events, StepState.done())),
                stage(
                        "install",
                        new RecordedStep("etcd1", events, missing, StepState.done()),
                        new RecordedStep("etcd2", events, missing, StepState.done())),
                stage("start", new RecordedStep("etcd1", events, missing, StepState.done())));
        List<String> lines = new ArrayList<>();

        try (PlanProgress progress = new PlanProgress(lines::add, PlanDetail.NORMAL, CLOCK)) {
            new PlanRunner(CLOCK, 1).run(new Plan("cluster up", "run it again", stages), progress);
        }

        assertThat(lines)
                .filteredOn(line -> line.endsWith(" ..."))
                .containsExactly("[  0%] Set the stone on etcd1 and etcd2 ...", "[ 50%] Set the stone on etcd1 ...");
    }

    @Test
    void doesNotCallAHostSkippedBeforeThePlanHasFinishedWithoutIt() {
        StepState refused = StepState.blocked("no room", "make some");
        Step check = new RecordedStep("etcd1", new ArrayList<>(), refused);
        var failure = OperatorException.of(ExitCode.INVALID_INPUT, "no room", "make some");
        List<String> lines = new ArrayList<>();

        try (PlanProgress progress = new PlanProgress(lines::add, PlanDetail.NORMAL, CLOCK)) {
            progress.targetLeftOut(StepOutcome.failed(check, refused, failure, Duration.ZERO));
            assertThat(lines).containsExactly("cannot set the stone on etcd1: no room");

            progress.planFinished(PlanReport.NOTHING, Duration.ZERO);
            assertThat(lines.getLast()).endsWith("skipped etcd1");
        }
    }

    @Test
    void countsTheStagesOfAFailedBranchThatAreLeftOut() {
        List<String> events = new ArrayList<>();
        StepState missing = StepState.needed("missing");
        StepState refused = StepState.blocked("no room", "make some");
        List<Stage> stages = List.of(
                stage("prepare", new RecordedStep("etcd2", events, missing, StepState.done())),
                stage("install", new RecordedStep("etcd1", events, refused)).inBranch("etcd1"),
                stage("start", new RecordedStep("etcd1", events)).inBranch("etcd1"),
                stage("save", new RecordedStep("etcd2", events, missing, StepState.done())));
        List<String> lines = new ArrayList<>();

        try (PlanProgress progress = new PlanProgress(lines::add, PlanDetail.NORMAL, CLOCK)) {
            Plan plan = new Plan("cluster up", "run it again", stages);
            assertThatThrownBy(() -> new PlanRunner(CLOCK, 1).run(plan, progress))
                    .isInstanceOf(OperatorException.class);
        }

        assertThat(lines).contains("[ 75%] Set the stone on etcd2 ...");
    }

    @Test
    void showsAWarningOfSeveralHostsOnce() {
        StepState limited = StepState.done("enabled", List.of("the limit is not in effect"));
        Stage stage = stage(
                "write unit",
                new RecordedStep("etcd1", new ArrayList<>(), limited),
                new RecordedStep("etcd2", new ArrayList<>(), limited));
        List<String> lines = new ArrayList<>();

        try (PlanProgress progress = new PlanProgress(lines::add, PlanDetail.NORMAL, CLOCK)) {
            new PlanRunner(CLOCK, 1).run(new Plan("cluster up", "run it again", List.of(stage)), progress);
        }

        assertThat(lines)
                .filteredOn(line -> line.startsWith("warning"))
                .containsExactly("warning: etcd1, etcd2: the limit is not in effect");
    }

    private static Stage stage(String title, Step... steps) {
        return new Stage(title, Stage.Order.ONE_BY_ONE, List.of(steps));
    }

    @Test
    void callsOnlyTheLastOfSeveralPlansDone() {
        List<String> lines = new ArrayList<>();

        for (int number = 2; number <= 3; number++) {
            Step step = new RecordedStep("etcd1", new ArrayList<>(), StepState.needed("missing"), StepState.done());
            Plan plan = Plan.ofCommand("pki rotate-ca", List.of(Stage.of(step))).as(new Plan.Part(number, 3));
            try (PlanProgress progress = new PlanProgress(lines::add, PlanDetail.NORMAL, CLOCK)) {
                new PlanRunner(CLOCK, 1).run(plan, progress);
            }
        }

        assertThat(lines)
                .filteredOn(line -> line.startsWith("pki rotate-ca"))
                .extracting(line -> line.split(" in ")[0])
                .containsExactly("pki rotate-ca: step 2 of 3 finished", "pki rotate-ca: step 3 of 3 done");
    }
}
