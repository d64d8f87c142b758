package dev.quorate.change.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.journal.StepJournal;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.kernel.plan.Plan;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepOutcome;
import dev.quorate.kernel.plan.StepState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChangedMembersTest {

    @TempDir
    private Path directory;

    private ChangedMembers members;

    @BeforeEach
    void beginTheFirstRun() throws IOException {
        Files.createDirectories(
                new ClusterDirectory(directory).state(StateFile.STEPS).path().getParent());
        begin("cluster up");
    }

    @Test
    void remembersEarlierRunsOfTheSameCommandUntilOneSucceeds() {
        run(new Changing("restart member", "etcd1", true), false);
        members.stepApplying(new Changing("restart member", "etcd2", true));

        begin("cluster restart");
        run(new Changing("restart member", "etcd3", true), true);
        assertThat(members.lines()).containsExactly("This run did not change etcd1 and etcd2.");

        journal("cluster restart").clear();
        begin("cluster up");
        run(new Changing("restart member", "etcd3", true), true);
        assertThat(members.lines())
                .containsExactly(
                        "An earlier run of this command did not finish, but completed these steps: Restart etcd1.",
                        "An earlier run of this command began these steps, but did not complete them: Restart etcd2.");

        journal("cluster up").clear();
        begin("cluster up");
        run(new Changing("restart member", "etcd3", true), true);
        assertThat(members.lines()).containsExactly("This run did not change etcd1 and etcd2.");
    }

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

    private StepJournal journal(String command) {
        return new StepJournal(new ClusterDirectory(directory), command);
    }

    private void begin(String command) {
        members = new ChangedMembers(List.of("etcd1", "etcd2", "etcd3"), journal(command));
        members.planStarted(Plan.ofCommand(command, List.of(Stage.of(new Changing("restart member", "etcd1", true)))));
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
