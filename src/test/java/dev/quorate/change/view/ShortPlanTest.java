package dev.quorate.change.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.change.kubernetes.ApiServers;
import dev.quorate.change.recovery.clients.ClientWarnings;
import dev.quorate.change.recovery.clients.PresentState;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.output.Folding;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.kernel.output.Surface;
import dev.quorate.kernel.output.View;
import dev.quorate.kernel.output.ViewWriter;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.ForwardingStep;
import dev.quorate.kernel.plan.Plan;
import dev.quorate.kernel.plan.PlanDetail;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.PlanRunner;
import dev.quorate.kernel.plan.PlanSummary;
import dev.quorate.kernel.plan.PlanSummary.Listed;
import dev.quorate.kernel.plan.PlanSummary.Topic;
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
import java.time.Duration;
import java.util.List;
import java.util.Optional;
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
        public List<String> details() {
            return ClientWarnings.precautions();
        }

        @Override
        public void apply() {
            throw new AssertionError("a preview only looks");
        }
    }

    @Test
    void namesTheTargetTheChangedValuesTheLowestVotesAndWhatIsKept() {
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

        assertThat(shown(plan, PlanSummary.of("rebuild etcd1", Listed.SETUP).with(Topic.LOSES, "its writes")))
                .containsExactly(
                        "Plan: rebuild etcd1 (member replace)",
                        "  Cluster  prod, etcd 3.5.30, on 10.0.0.1",
                        "  Changes  write the service file on etcd1:",
                        "             - a=1",
                        "             + a=2",
                        "  Loses    its writes",
                        "  Keeps    snapshot: /s.db",
                        "  Warning  without etcd1, another failure would stop the cluster",
                        "           slow");
    }

    @Test
    void aRebuildListsWhatChangesOnTheMembersThatServe() {
        record InTurn(Step wrapped) implements ForwardingStep {
            @Override
            public boolean isPausePoint() {
                return true;
            }
        }
        PlanView plan = plan(0, new InTurn(needed("replace certificates", "etcd2")));

        assertThat(shown(plan, PlanSummary.of("rebuild etcd1", Listed.SETUP)))
                .contains("  Changes  replace the certificates of etcd2 (because)");
    }

    @Test
    void neverOmitsALossAWarningOrAnObstacle() {
        PlanView plan = plan(
                500,
                new Found("check host", "etcd2", StepState.done("", List.of("its disk is slow"))),
                needed("read surviving data", "prod", new Change.LosingChange("3 later writes")),
                needed(
                        "restart member",
                        "etcd1",
                        new Change.VotingChange("restart", 1, 2, 2),
                        new Change.IrreversibleChange("no way back")),
                new Found("start member", "etcd3", StepState.blocked("it has no data", "replace it")));

        assertThat(shown(plan, PlanSummary.of("", Listed.NONE)))
                .hasSizeLessThan(10)
                .contains(
                        "cannot start etcd3: it has no data",
                        "  Loses    3 later writes",
                        "  Warning  without etcd1, the cluster has NO QUORUM and cannot accept writes",
                        "           no way back",
                        "           etcd2: its disk is slow");
    }

    @Test
    void namesNoApplicationThatWasNotFound() {
        List<String> warnings = new ClientWarnings(Optional.empty(), Optional.empty(), PresentState.UNKNOWN, true)
                .forNewCluster(new ApiServers());
        PlanView plan = plan(1, new Found("check applications", "prod", StepState.done("", warnings)));

        assertThat(shown(plan, PlanSummary.of("", Listed.NONE)))
                .hasSize(3)
                .last()
                .asString()
                .startsWith("  Clients  The keys could not be read");
        assertThat(written(plan, OutputFormat.SIMPLE)).contains("If Kubernetes", "If Patroni");
    }

    @Test
    void aTerminalGetsOnlyTheWarningsThatThePlanHasNotShown() {
        FakeInvocation terminal = line(OutputFormat.AUTO).withBriefNotes();
        Step later = new Found("check host", "etcd2", StepState.done("", List.of("slow", "full")));

        try (var progress = new ProgressLine(terminal, Clock.systemUTC(), true)) {
            progress.follows(plan(1, new Found("check host", "etcd2", StepState.done("", List.of("slow"))))
                    .report());
            progress.stageFinished(Stage.of(later), plan(0, later).report().outcomes(), Duration.ZERO);
        }

        assertThat(terminal.notes()).containsExactly("warning: etcd2: full");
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

        assertThat(written(plan, OutputFormat.AUTO).lines())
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
                                .mapToObj(number -> new Found(
                                        "step " + number,
                                        "etcd1",
                                        StepState.unknownUntil("remove member", "too early"))))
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

    private static List<String> shown(PlanView plan, PlanSummary summary) {
        var heading = new PlanHeading("member replace", "prod", "prod, etcd 3.5.30, on 10.0.0.1", Optional.empty());
        return new ShortPlan(heading, plan)
                .report(summary, line(OutputFormat.AUTO))
                .lines(false);
    }

    private static String written(View view, OutputFormat format) {
        var screen = new ByteArrayOutputStream();
        new ViewWriter(screen, Surface.terminal(() -> 80, () -> 24)).write(view, format);
        return screen.toString(StandardCharsets.UTF_8);
    }
}
