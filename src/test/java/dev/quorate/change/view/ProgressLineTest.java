package dev.quorate.change.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.plan.Plan;
import dev.quorate.kernel.plan.PlanDetail;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.PlanProgress;
import dev.quorate.kernel.plan.PlanRunner;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.testing.MovableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ProgressLineTest {

    private final MovableClock clock = new MovableClock(Instant.EPOCH);
    private final List<String> notes = new ArrayList<>();
    private final List<String> rows = new ArrayList<>();

    private static final class Work implements Step {
        private final String title;
        private final Runnable meanwhile;
        private boolean done;

        Work(String title, Runnable meanwhile) {
            this.title = title;
            this.meanwhile = meanwhile;
        }

        @Override
        public StepLabel label() {
            return new StepLabel(title, "etcd1");
        }

        @Override
        public StepState inspect() {
            return done ? StepState.done() : StepState.needed("not yet");
        }

        @Override
        public void apply() {
            meanwhile.run();
            done = true;
        }

        @Override
        public List<String> notes() {
            return List.of("after " + title);
        }
    }

    @Test
    void aTerminalGetsOneRowAndKeepsOnlyNotesAndTheResult() {
        try (ProgressLine progress = new ProgressLine(notes::add, Optional.of(rows::add), PlanDetail.NORMAL, clock)) {
            run(progress, () -> {
                clock.advance(Duration.ofSeconds(12));
                progress.redraw();
            });
        }

        assertThat(rows)
                .containsSubsequence("[  0%] Stop on etcd1 (0 s)", "[ 50%] Start on etcd1: running for 12 s")
                .endsWith("");
        assertThat(notes).containsExactly("etcd1: after stop", "etcd1: after start", "restart: done in 12.0 s");
    }

    @Test
    void aWarningThatNoStepGivesIsShown() {
        try (ProgressLine progress = new ProgressLine(notes::add, Optional.of(rows::add), PlanDetail.NORMAL, clock)) {
            progress.warned("warning: a client is refused");
        }

        assertThat(notes).containsExactly("warning: a client is refused");
    }

    @Test
    void anythingElseGetsEveryLine() {
        List<String> standard = new ArrayList<>();
        try (PlanProgress before = new PlanProgress(standard::add, PlanDetail.NORMAL, clock);
                ProgressLine progress = new ProgressLine(notes::add, Optional.empty(), PlanDetail.NORMAL, clock)) {
            run(before, () -> {});
            run(progress, () -> {});
        }

        assertThat(notes).isEqualTo(standard).anyMatch(line -> line.startsWith("[ 50%] Start on etcd1 ..."));
    }

    @Test
    void aFailureStaysAndTheRowGoes() {
        try (ProgressLine progress = new ProgressLine(notes::add, Optional.of(rows::add), PlanDetail.NORMAL, clock)) {
            assertThatThrownBy(() -> run(progress, () -> {
                        throw OperatorException.of(ExitCode.ERROR, "no");
                    }))
                    .isInstanceOf(OperatorException.class);
        }

        assertThat(notes).last().asString().startsWith("[ 50%] Start on etcd1: failed");
        assertThat(rows).endsWith("");
    }

    @Test
    void anInternalStepIsReportedOnlyIfItFailsOrWithDebug() {
        assertThat(progressOfRecord(PlanDetail.NORMAL, () -> {}))
                .containsExactly("etcd1: after record cluster ID", "up: done in 0.0 s");
        assertThat(progressOfRecord(PlanDetail.DEBUG, () -> {}))
                .contains("[  0%] record cluster ID on etcd1: done (0.0 s)");
        assertThatThrownBy(() -> progressOfRecord(PlanDetail.NORMAL, () -> {
                    throw OperatorException.of(ExitCode.ERROR, "the disk is full");
                }))
                .hasMessage("cannot record the cluster ID: the disk is full");
        assertThat(notes).containsExactly("[  0%] Record the cluster ID: failed (0.0 s)");
    }

    private List<String> progressOfRecord(PlanDetail detail, Runnable meanwhile) {
        notes.clear();
        try (ProgressLine progress = new ProgressLine(notes::add, Optional.empty(), detail, clock)) {
            Stage stage = Stage.of(new Work("record cluster ID", meanwhile));
            new PlanRunner(clock, 1).run(new Plan("up", "run it again", List.of(stage)), progress);
        }
        return notes;
    }

    private void run(PlanListener listener, Runnable whileStarting) {
        List<Stage> stages = List.of(Stage.of(new Work("stop", () -> {})), Stage.of(new Work("start", whileStarting)));
        new PlanRunner(clock, 1).run(new Plan("restart", "run it again", stages), listener);
    }
}
