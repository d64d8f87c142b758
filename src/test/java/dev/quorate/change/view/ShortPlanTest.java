package dev.quorate.change.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.kernel.output.Surface;
import dev.quorate.kernel.output.View;
import dev.quorate.kernel.output.ViewWriter;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.Plan;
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
                8,
                needed("save snapshot", "prod", new Change.KeepingChange("save /s.db", "snapshot", Path.of("/s.db"))),
                needed("restart member", "etcd1", new Change.VotingChange("restart", 4, 5, 3)),
                needed("remove member", "etcd1", new Change.VotingChange("remove", 2, 2, 2)),
                needed("write unit", "etcd1", Change.removed("a=1"), Change.added("a=2"), Change.of("warning: slow")));

        assertThat(shown(plan, line(OutputFormat.AUTO).atTerminal()))
                .containsExactly(
                        "steps:   on prod: save snapshot; on etcd1: restart member, remove member,",
                        "         write unit, step 0, step 1, step 2, step 3, step 4, step 5, step 6,",
                        "         step 7",
                        "votes:   2 of 2 at the lowest point, 2 needed: no other may fail",
                        "keeps:   snapshot of prod in /s.db",
                        "files:   these lines change:",
                        "         - a=1",
                        "         + a=2",
                        "warning: slow",
                        "answer ? to see each step (12 in all)");
    }

    @Test
    void staysShortHoweverLongThePlanIs() {
        assertThat(shown(plan(500), line(OutputFormat.AUTO).atTerminal()))
                .hasSize(6)
                .allMatch(line -> line.length() < 80)
                .anyMatch(line -> line.matches(".*and \\d+ more"));
    }

    @Test
    void keepsWarningsAndSaysWhenTheQuorumIsLost() {
        PlanView plan = plan(
                20,
                new Found("check host", "etcd2", StepState.done("", List.of("its disk is slow"))),
                needed("restart member", "etcd1", new Change.VotingChange("restart", 1, 2, 2)));

        assertThat(shown(plan, line(OutputFormat.AUTO).atTerminal()))
                .contains(
                        "votes:   1 of 2 at the lowest point, 2 needed: NO QUORUM meanwhile",
                        "warning: etcd2: its disk is slow");
    }

    @Test
    void aPlanOfFewLinesOrForAProgramIsShownWhole() {
        PlanView few = plan(3);
        PlanView many = plan(30);

        assertThat(ShortPlan.toConfirm(few, line(OutputFormat.AUTO).atTerminal()))
                .isSameAs(few);
        assertThat(ShortPlan.toConfirm(many, line(OutputFormat.SIMPLE).atTerminal()))
                .isSameAs(many);
        assertThat(ShortPlan.toConfirm(many, line(OutputFormat.AUTO))).isSameAs(many);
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
        return new PlanView(report, OwnNames.NONE, false);
    }

    private static FakeInvocation line(OutputFormat format) {
        CommandSpec command = CommandSpec.named("replace", "Replaces").runs(_ -> {});
        return new FakeInvocation(Lines.bind(List.of(command), List.of("replace")), format);
    }

    private static List<String> shown(PlanView plan, FakeInvocation line) {
        return written(ShortPlan.toConfirm(plan, line), OutputFormat.AUTO)
                .lines()
                .toList();
    }

    private static String written(View view, OutputFormat format) {
        var screen = new ByteArrayOutputStream();
        new ViewWriter(screen, Surface.terminal(80)).write(view, format);
        return screen.toString(StandardCharsets.UTF_8);
    }
}
