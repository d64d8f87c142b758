package dev.quorate.change.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.output.Folding;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.kernel.output.Surface;
import dev.quorate.kernel.output.View;
import dev.quorate.kernel.output.ViewWriter;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.Plan;
import dev.quorate.kernel.plan.PlanDetail;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.PlanRunner;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.testing.FakeInvocation;
import dev.quorate.testing.Lines;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ShortPlanTest {

    private static final Risk RISK = new Risk.Loss("etcd1 leaves", "etcd1");

    private record Found(String title, String target, StepState state) implements Step {

        @Override
        public StepLabel label() {
            return new StepLabel(title, target);
        }

        @Override
        public StepState inspect() {
            return state;
        }

        @Override
        public void apply() {
            throw new AssertionError("a preview only looks");
        }
    }

    @Test
    void namesTheStepsTheLowestVotesAndWhatIsKept() {
        PlanView plan = plan(
                3,
                needed("save snapshot", "prod", new Change.KeepingChange("save /s.db", "snapshot", Path.of("/s.db"))),
                needed("restart member", "etcd1", new Change.VotingChange("restart", 4, 5, 3)),
                needed("remove member", "etcd1", new Change.VotingChange("remove", 2, 2, 2)),
                needed("record cluster ID", "prod"),
                needed(
                        "write unit",
                        "etcd1",
                        Change.removed("a=1"),
                        Change.added("a=2"),
                        new Change.WarningChange("slow")));

        assertThat(shown(plan, line(OutputFormat.AUTO).atTerminal()))
                .containsExactly(
                        "1. Save a snapshot of prod.",
                        "2. Restart etcd1.",
                        "3. Remove etcd1 from the cluster.",
                        "4. Write the service file on etcd1.",
                        "5. Step 0 on etcd1, if necessary.",
                        "6. Step 1 on etcd1, if necessary.",
                        "7. Step 2 on etcd1, if necessary.",
                        "While etcd1 is out of service, another failure would stop the cluster.",
                        "The snapshot of prod will be kept in /s.db",
                        "These lines will change in files:",
                        "    - a=1",
                        "    + a=2",
                        "warning: slow",
                        "Type ? to see the details of each step.");
    }

    @Test
    void staysShortHoweverLongThePlanIs() {
        assertThat(shown(plan(500), line(OutputFormat.AUTO).atTerminal()))
                .hasSize(20)
                .startsWith("  1. Step 0 on etcd1, if necessary.")
                .allMatch(line -> line.length() < 80)
                .endsWith("19 of 500 steps are shown. Type ? to see the details of each step.");
    }

    @Test
    void omitsInstallationsFirstAndNothingOnAHighScreen() {
        PlanView plan = plan(19, needed("write unit", "etcd1"));
        var high = new ByteArrayOutputStream();

        new ViewWriter(high, Surface.terminal(() -> 80, () -> 200))
                .write(ShortPlan.toConfirm(plan, RISK, line(OutputFormat.AUTO).atTerminal()), OutputFormat.AUTO);

        assertThat(shown(plan, line(OutputFormat.AUTO).atTerminal()))
                .startsWith(" 2. Step 0 on etcd1, if necessary.")
                .contains("20. Step 18 on etcd1, if necessary.");
        assertThat(high.toString(StandardCharsets.UTF_8)).contains(" 1. Write the service file", "20. Step 18");
    }

    @Test
    void keepsWarningsAndSaysWhenTheQuorumIsLost() {
        PlanView plan = plan(
                20,
                new Found("check host", "etcd2", StepState.done("", List.of("its disk is slow"))),
                needed("restart member", "etcd1", new Change.VotingChange("restart", 1, 2, 2)));

        assertThat(shown(plan, line(OutputFormat.AUTO).atTerminal()))
                .contains(
                        "While etcd1 is out of service, the cluster has NO QUORUM and cannot accept",
                        "writes.",
                        "warning: etcd2: its disk is slow");
    }

    @Test
    void aPlanOfFewLinesOrForAProgramIsShownWhole() {
        PlanView few = plan(3);
        PlanView many = plan(30);

        assertThat(ShortPlan.toConfirm(few, RISK, line(OutputFormat.AUTO).atTerminal()))
                .isSameAs(few);
        assertThat(ShortPlan.toConfirm(many, RISK, line(OutputFormat.SIMPLE).atTerminal()))
                .isSameAs(many);
        assertThat(ShortPlan.toConfirm(many, RISK, line(OutputFormat.AUTO))).isSameAs(many);
    }

    @Test
    void whatTheSummaryNeedsChangesNeitherTheHashNorTheJson() {
        PlanView plain = plan(0, needed("a", "etcd1", Change.of("save /s.db"), Change.of("remove")));
        PlanView typed = plan(
                0,
                needed(
                        "a",
                        "etcd1",
                        new Change.KeepingChange("save /s.db", "snapshot", Path.of("/s.db")),
                        new Change.VotingChange("remove", 2, 2, 2)));

        assertThat(PlanHash.of("prod", typed.report(), RISK)).isEqualTo(PlanHash.of("prod", plain.report(), RISK));
        assertThat(written(typed, OutputFormat.JSON)).isEqualTo(written(plain, OutputFormat.JSON));
    }

    @Test
    void aNameThatIsAnEnglishWordIsQuotedAndALongStepIsIndented() {
        PlanView plan = plan(0, needed("start member", "default"), needed("prevent start without data", "one"));

        assertThat(shown(plan, line(OutputFormat.AUTO).atTerminal()))
                .containsExactly(
                        "1. Start 'default' (because).", "2. Add a safeguard on 'one' against a start without data.");
        assertThat(Folding.paragraph("12. Start it again", 14)).containsExactly("12. Start it", "    again");
    }

    private static Step needed(String title, String target, Change... changes) {
        return new Found(title, target, StepState.needed("because", List.of(changes)));
    }

    /** @param later how many steps follow that are not known yet */
    private static PlanView plan(int later, Step... first) {
        List<Stage> stages = Stream.concat(
                        Stream.of(first),
                        IntStream.range(0, later)
                                .mapToObj(number ->
                                        new Found("step " + number, "etcd1", StepState.unknownUntil("remove member"))))
                .map(Stage::of)
                .toList();
        PlanReport report =
                new PlanRunner(Clock.systemUTC(), 1).preview(new Plan("member replace", "", stages), PlanListener.NONE);
        return new PlanView(report, OwnNames.NONE, PlanDetail.NORMAL);
    }

    private static FakeInvocation line(OutputFormat format) {
        CommandSpec command = CommandSpec.named("replace", "Replaces").runs(_ -> {});
        return new FakeInvocation(Lines.bind(List.of(command), List.of("replace")), format);
    }

    private static List<String> shown(PlanView plan, FakeInvocation invocation) {
        return written(ShortPlan.toConfirm(plan, RISK, invocation), OutputFormat.AUTO)
                .lines()
                .toList();
    }

    private static String written(View view, OutputFormat format) {
        var screen = new ByteArrayOutputStream();
        new ViewWriter(screen, Surface.terminal(() -> 80, () -> 24)).write(view, format);
        return screen.toString(StandardCharsets.UTF_8);
    }
}
