package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.view.PlanHash;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.AdviceTarget;
import dev.quorate.cluster.advice.Loss;
import dev.quorate.cluster.advice.Precondition;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.LocalRecords;
import dev.quorate.diagnosis.evidence.ServingEvidence;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.diagnosis.rules.Assessment;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.InnerCommands;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.kernel.output.ReportView;
import dev.quorate.kernel.output.View;
import dev.quorate.session.health.ProbeResult;
import dev.quorate.testing.FakeInvocation;
import dev.quorate.testing.Lines;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RepairLoopTest {

    private static final CommandSpec WITH_PLAN =
            CommandSpec.named("plan", "Has a plan").flags(PlanHash.APPROVE).runs(_ -> {});
    private static final AdviceTarget KNOWN = AdviceTarget.of("");
    private static final AdviceTarget FOUND =
            new AdviceTarget("", "", Optional.of(" etcd --hosts a"), false, List.of());
    private static final RepairOptions OUTDATED =
            RepairOptions.of(new AdviceTarget(" prod", "", Optional.of(" prod --update"), false, List.of())
                    .advise(Action.REPLACE_MEMBER, List.of("n")));
    private static final Advice START = step(Action.START_MEMBERS);
    private static final Advice REPLACE = step(Action.REPLACE_MEMBER);
    private static final Advice FORCE = ifGone(step(Action.FORCE_NEW_CLUSTER).losing(Loss.of(Loss.Kind.OTHER_MEMBERS)));
    private static final RepairOptions HOST_OFF =
            RepairOptions.of(step(Action.START_HOSTS)).or(FORCE);

    private final FakeInvocation operator = invocation(OutputFormat.JSON);
    private final FakeTarget cluster = new FakeTarget();

    @Test
    void takesOneStepOfEachDiagnosisUntilTheClusterIsHealthy() throws Exception {
        operator.assumingYes();

        repair(RepairOptions.of(START, step(Action.DISARM_ALARM)), RepairOptions.of(REPLACE));

        assertThat(cluster.ran).containsExactly("cluster up", "member replace m");
        assertThat(operator.notes()).endsWith("done: cluster up", "done: member replace m", "remaining: nothing");
    }

    static Stream<RepairOptions> decisions() {
        return Stream.of(
                HOST_OFF,
                OUTDATED,
                RepairOptions.of(ifGone(step(Action.REMOVE_MEMBER))),
                RepairOptions.of(step(Action.REBUILD_MEMBER).losing(Loss.of(Loss.Kind.OWN_WRITES)))
                        .or(START),
                RepairOptions.of(step(Action.RECOVER_SPACE).losing(Loss.of(Loss.Kind.HISTORY))),
                RepairOptions.of(step(Action.FORCE_NEW_CLUSTER).losing(Loss.NONE.with(Loss.V2.LOST))),
                RepairOptions.of(START.doingAlso(List.of("restart etcd3"))),
                RepairOptions.of(step(Action.CREATE_CLUSTER)),
                RepairOptions.of(step(Action.ABORT_RECOVERY)),
                RepairOptions.of(
                        FOUND.advise(Action.FORCE_NEW_CLUSTER, List.of("m")).losing(FORCE.loss())));
    }

    @ParameterizedTest
    @MethodSource("decisions")
    void yesStopsBeforeALossOrADecision(RepairOptions advice) {
        operator.atTerminal().assumingYes();

        assertEnds("needs-confirmation", RepairOptions.of(REPLACE), advice);

        assertThat(cluster.ran).containsExactly("member replace m");
    }

    @Test
    void takesAnAlternativeOnlyIfItsPreconditionIsConfirmed() throws Exception {
        operator.atTerminal().typing("no", "yes");

        assertEnds("manual", HOST_OFF.or(ifGone(step(Action.RESTORE, "a.db"))));
        assertThat(cluster.ran).isEmpty();

        repair(HOST_OFF);
        assertThat(cluster.ran).containsExactly("recover force-new-cluster");
    }

    @Test
    void onlyAPersonIsAskedToLogIn() throws Exception {
        RepairOptions refused =
                RepairOptions.of(step(Action.LOG_IN, "", "checks again")).or(FORCE);
        assertEnds("manual", refused);
        assertThat(cluster.ran).isEmpty();

        operator.atTerminal();
        repair(refused, RepairOptions.of(REPLACE));

        assertThat(cluster.ran).containsExactly("recover --user root", "member replace m");
    }

    @Test
    void remembersThatAHostIsLost() {
        operator.atTerminal().typing("yes");
        Advice shrink = step(Action.SHRINK_CLUSTER).onlyIf(Precondition.Kind.MEMBER_UNWANTED);

        assertEnds(
                "manual",
                HOST_OFF,
                RepairOptions.of(step(Action.START_HOSTS))
                        .or(ifGone(step(Action.REPLACE_HOST)))
                        .or(shrink));

        assertThat(operator.notes().getLast()).startsWith("remaining: member replace m --host ADDRESS");
    }

    @Test
    void updatesAnOutdatedCopyOnceAndThenDiagnosesTheSameCluster() {
        operator.atTerminal().typing("yes");

        assertEnds("no-progress", OUTDATED, OUTDATED);

        assertThat(cluster.ran).containsExactly("cluster adopt prod --update");
    }

    static Stream<RepairOptions> manual() {
        return Stream.of(
                RepairOptions.of(step(Action.CORRECT_CLOCK), START),
                RepairOptions.of(step(Action.CORRECT_CLOCK)).or(REPLACE),
                RepairOptions.of(step(Action.STOP_DAMAGED)).or(FORCE),
                RepairOptions.of(ifGone(step(Action.ENABLE_COMMAND))).or(FORCE),
                RepairOptions.of(step(Action.REPLACE_HOST)),
                RepairOptions.of(step(Action.REMOVE_MEMBER), step(Action.START_AS_JOINING, "ETCD_NAME=m")));
    }

    @ParameterizedTest
    @MethodSource("manual")
    void doesNotGoAroundAManualStep(RepairOptions advice) {
        operator.atTerminal().typing("yes");

        assertEnds("manual", advice);

        assertThat(cluster.ran).isEmpty();
    }

    @Test
    void neverRunsACommandFromARecord() {
        operator.atTerminal().typing("yes");

        assertEnds(
                "recorded",
                RepairOptions.of(step(Action.CONTINUE_RECOVERY, "cluster down")).or(FORCE));

        assertThat(cluster.ran).isEmpty();
    }

    @Test
    void doesNotRepeatAStep() {
        operator.assumingYes();

        assertEnds("no-progress", RepairOptions.of(START), RepairOptions.of(START));

        assertThat(cluster.ran).containsExactly("cluster up");
    }

    @Test
    void endsWithTheErrorOfAStepThatChangedNothing() {
        operator.assumingYes();
        cluster.failure = Optional.of(OperatorException.of(ExitCode.IO, "the disk is full"));

        assertThatThrownBy(() -> repair(RepairOptions.of(START), RepairOptions.of(REPLACE)))
                .hasMessage("the disk is full");

        assertThat(operator.notes()).endsWith("failed: cluster up", "remaining: member replace m");
    }

    @Test
    void saysWhatWasDoneAfterCtrlC() {
        operator.assumingYes();
        cluster.failure = Optional.of(new Interruption(new InterruptedException()));

        assertThatThrownBy(() -> repair(RepairOptions.of(START))).isInstanceOf(Interruption.class);

        assertThat(operator.notes()).contains("interrupted: cluster up");
    }

    @Test
    void asksBeforeACommandThatHasNoPlan() {
        operator.atTerminal().typing("no");

        assertEnds("declined", RepairOptions.of(step(Action.DISARM_ALARM)));

        assertThat(cluster.ran).isEmpty();
    }

    @Test
    void adoptsOnlyIfTheRepairCanBeConfirmedAndThenNeedsNoSecondDiagnosis() throws Exception {
        var advice = RepairOptions.of(FOUND.advise(Action.REPLACE_MEMBER, List.of("m")));
        assertEnds("failed", advice);
        assertThat(cluster.ran).isEmpty();

        operator.assumingYes();
        repair(advice);

        assertThat(cluster.ran).containsExactly("cluster adopt etcd --hosts a", "member replace m");
    }

    @Test
    void aDryRunEndsAfterTheFirstStep() throws Exception {
        operator.asDryRun();

        repair(HOST_OFF, RepairOptions.of(REPLACE));

        assertThat(cluster.ran).containsExactly("recover force-new-cluster");
        assertThat(operator.notes()).contains("done: nothing was changed");
    }

    @Test
    void offersAPrecautionOnceAndListsItIfItIsDeclined() throws Exception {
        operator.atTerminal().typing("no");
        cluster.whenHealthy = RepairOptions.of(step(Action.PROMOTE_NOW));

        repair(RepairOptions.of(START));

        assertThat(cluster.ran).containsExactly("cluster up");
        assertThat(operator.notes()).endsWith("declined: member promote m", "remaining: member promote m");
        assertThat(operator.written()).contains("\"end\":\"healthy\"");
    }

    @Test
    void onlyAPersonCanAcceptAPrecaution() throws Exception {
        cluster.whenHealthy = RepairOptions.of(step(Action.PROMOTE_NOW));
        RepairLoop.run(invocation(OutputFormat.JSON).assumingYes(), cluster, cluster);
        assertThat(cluster.ran).isEmpty();

        operator.atTerminal().typing("yes");
        repair();

        assertThat(cluster.ran).containsExactly("member promote m");
    }

    @Test
    void aPersonReadsTheFaultOnceAndThenOneVerdictWithWhatRemains() throws Exception {
        FakeInvocation person = invocation(OutputFormat.AUTO).withBriefNotes().assumingYes();
        cluster.advice.add(RepairOptions.of(FOUND.advise(Action.REPLACE_MEMBER, List.of("m"))));
        cluster.whenHealthy = RepairOptions.of(step(Action.PROMOTE_NOW));

        RepairLoop.run(person, cluster, cluster);

        assertThat(person.notes()).noneMatch(note -> note.contains("adopt") || note.contains("remaining"));
        assertThat(cluster.shown)
                .satisfiesExactly(
                        fault -> assertThat(fault).contains("is degraded"),
                        verdict -> assertThat(verdict).contains("is healthy again after"),
                        next -> assertThat(next).isEqualTo("Next: member promote m"));
    }

    @Test
    void warnsOnlyOfALossThatThePlanDoesNotState() throws Exception {
        FakeInvocation person = invocation(OutputFormat.AUTO).withBriefNotes();
        Loss own = Loss.of(Loss.Kind.OWN_WRITES);
        cluster.advice.add(RepairOptions.of(step(Action.REBUILD_MEMBER).losing(own)));
        cluster.advice.add(RepairOptions.of(step(Action.REPLACE_MEMBER).losing(own.with(Loss.V2.LOST))));

        RepairLoop.run(person, cluster, cluster);

        assertThat(person.notes())
                .filteredOn(note -> note.startsWith("warning:"))
                .singleElement()
                .asString()
                .contains("v2");
    }

    private static FakeInvocation invocation(OutputFormat format) {
        return new FakeInvocation(Lines.bind(List.of(WITH_PLAN), List.of("plan")), format);
    }

    private void assertEnds(String end, RepairOptions... advice) {
        assertThatThrownBy(() -> repair(advice)).isInstanceOf(OperatorException.class);
        assertThat(operator.written()).contains("\"end\":\"" + end + "\"");
    }

    /** @param advice of one diagnosis after another; then the cluster is healthy */
    private void repair(RepairOptions... advice) throws Exception {
        cluster.advice.addAll(List.of(advice));
        RepairLoop.run(operator, cluster, cluster);
    }

    private static Advice step(Action action, String... arguments) {
        return KNOWN.advise(action, List.of("m"), arguments);
    }

    private static Advice ifGone(Advice step) {
        return step.onlyIf(Precondition.Kind.HOSTS_GONE, List.of("m"));
    }

    private static final class FakeTarget implements RepairTarget, InnerCommands {

        private final Deque<RepairOptions> advice = new ArrayDeque<>();
        private final List<String> ran = new ArrayList<>();
        private final List<String> shown = new ArrayList<>();
        private RepairOptions whenHealthy = RepairOptions.NONE;
        private Optional<RuntimeException> failure = Optional.empty();

        @Override
        public Assessment diagnose() {
            ClusterCondition state = advice.isEmpty() ? ClusterCondition.HEALTHY : ClusterCondition.DEGRADED;
            RepairOptions options = advice.isEmpty() ? whenHealthy : advice.remove();
            var diagnosis = new Diagnosis(state, state.severity(), List.of(), options, List.of(), List.of(state));
            ClusterEvidence evidence = ClusterEvidence.ofEndpoints(
                    new ProbeResult.Nothing(List.of()), "", ServingEvidence.NONE, Optional.empty(), LocalRecords.NONE);
            return new Assessment(evidence, diagnosis, List.of(), List.of(), List.of());
        }

        @Override
        public void diagnoseWith(String command) {
            ran.add(command);
        }

        @Override
        public Optional<Advice> adopt(Advice step) {
            run(step.command());
            return step.afterAdoption();
        }

        @Override
        public void run(String command) {
            ran.add(command);
            if (failure.isPresent()) {
                throw failure.get();
            }
        }

        @Override
        public CommandSpec declaration(String command) {
            return command.startsWith("alarm") || command.startsWith("member promote")
                    ? CommandSpec.named(command, "Has no plan").runs(_ -> {})
                    : WITH_PLAN;
        }

        @Override
        public <T> T as(String command, Work<T> work) {
            throw new AssertionError(command);
        }

        @Override
        public <T> T asOuter(Work<T> work) {
            throw new AssertionError("only the real target needs a session");
        }

        @Override
        public void show(View view) {
            shown.addAll(((ReportView) view).report().lines(false));
        }

        @Override
        public boolean sharesOutput() {
            return false;
        }
    }
}
