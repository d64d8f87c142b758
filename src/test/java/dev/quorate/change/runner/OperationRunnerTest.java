package dev.quorate.change.runner;

import static dev.quorate.change.runner.FlagCommand.line;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Sleeper;
import dev.quorate.base.time.WorkingClock;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationTools;
import dev.quorate.change.recovery.FenceCluster;
import dev.quorate.change.step.host.KeepRecord;
import dev.quorate.change.step.member.PurgeData;
import dev.quorate.cluster.binary.EtcdBinaries;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.ClusterLock;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.home.UnattendedRepair;
import dev.quorate.cluster.hosts.ClusterHosts.Hosts;
import dev.quorate.cluster.hosts.OtherEtcd;
import dev.quorate.cluster.records.OperationJournal;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.diagnosis.result.SeenDiagnosis;
import dev.quorate.kernel.command.CommandRestart;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.ForwardingStep;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.file.ClusterText;
import dev.quorate.testing.Auditors;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.FakeInvocation;
import dev.quorate.testing.Lines;
import dev.quorate.testing.PlanHashes;
import dev.quorate.testing.TestRuns;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class OperationRunnerTest {

    private static final Path FLAG = Path.of("/etc/flag");
    private static final UnfinishedOperation SHRINK = UnfinishedOperation.of(
                    UnfinishedOperation.Kind.SHRINK, "cluster shrink etcd3", "prod")
            .about("etcd3")
            .in(UnfinishedOperation.State.RUNNING, "alice@laptop");

    @TempDir
    private Path home;

    private final Map<String, FakeHost> hosts = new LinkedHashMap<>();
    private final List<String> events = new ArrayList<>();
    private KnownCluster cluster;

    /** Writes a file on each host. */
    private class RaiseFlag implements ClusterOperation {

        private final boolean needsAll;
        private boolean asksOnItsWay;
        private Optional<UnfinishedOperation> record = Optional.empty();
        private Runnable meanwhile = () -> {};

        RaiseFlag(boolean needsAll) {
            this.needsAll = needsAll;
        }

        /** What happens while the operator reads the plan for the first time. */
        RaiseFlag meanwhile(Runnable happening) {
            meanwhile = happening;
            return this;
        }

        RaiseFlag recordedAs(UnfinishedOperation operation) {
            record = Optional.of(operation);
            return this;
        }

        @Override
        public Optional<UnfinishedOperation> record(KnownCluster cluster) {
            return record;
        }

        RaiseFlag askingBeforeTheLast() {
            asksOnItsWay = true;
            return this;
        }

        @Override
        public String name() {
            return "cluster flag";
        }

        @Override
        public List<Stage> plan(OperationContext cluster) {
            Stage stage = Stage.oneByOne(
                    cluster.reached(), member -> new KeepRecord(member.host(), "raise flag", FLAG, Optional.of("up")));
            return List.of(asksOnItsWay ? stage.askingBeforeLast("the last flag cannot be lowered") : stage);
        }

        @Override
        public Risk risk(PlanReport preview) {
            events.add("ask");
            meanwhile.run();
            meanwhile = () -> {};
            return new Risk.Disruption("flags will fly");
        }

        @Override
        public boolean needs(NodeSpec member, KnownCluster cluster) {
            return needsAll;
        }

        @Override
        public void begin(KnownCluster cluster) {
            events.add("begin");
        }

        @Override
        public void done(Invocation invocation, KnownCluster cluster, PlanReport report) {
            events.add("done, %d changes".formatted(report.changes()));
        }
    }

    @BeforeEach
    void threeHosts() {
        ClusterDocument document = ClusterDocument.parse(home.resolve("prod.yaml"), """
                name: prod
                token: kX2vTq8LmZ4wRb7NcY1s
                members:
                  - {name: etcd1, address: 10.0.0.1}
                  - {name: etcd2, address: 10.0.0.2}
                  - {name: etcd3, address: 10.0.0.3}
                """);
        ClusterSpec spec = document.spec();
        cluster = new KnownCluster(document, spec, new ClusterDirectory(home.resolve("prod")));
        spec.members()
                .forEach(member -> hosts.put(
                        member.name(),
                        new FakeHost(member.name()).answering("true", "").answeringBeginning("sh -c", "own")));
    }

    @Test
    void doesWhatWasShownAndAgreedTo() throws Exception {
        FakeInvocation invocation = line().atTerminal().typing("yes");

        runner().run(invocation, cluster, new RaiseFlag(true));

        assertThat(invocation.written()).contains("Raise flag on etcd1, etcd2 and etcd3 (not recorded yet).");
        assertThat(events).containsExactly("ask", "begin", "done, 3 changes");
        assertThat(flags()).containsExactly("etcd1", "etcd2", "etcd3");
    }

    @Test
    void aTerminalGetsTheTargetAndTheRiskOnceAndTheStepsOnRequest() throws Exception {
        FakeInvocation invocation = line().withBriefNotes().typing("?", "yes");

        runner().run(invocation, cluster, new RaiseFlag(true));

        assertThat(String.join("\n", invocation.notes()))
                .startsWith("Plan: cluster flag\n  Cluster  prod, etcd "
                        + cluster.spec().etcd().version())
                .contains(
                        cluster.member("etcd3").address(),
                        cluster.document().file().toString(),
                        "raise flag on all 3 members")
                .containsOnlyOnce("flags will fly");
        assertThat(invocation.written()).containsOnlyOnce("Raise flag on etcd1, etcd2 and etcd3");
    }

    @Test
    void doesNotAskAboutAPlanWhoseCheckRefusesIt() {
        record Refuse(StepLabel label) implements CheckStep {
            @Override
            public StepState inspect() {
                return StepState.blocked("no login", "log in");
            }

            @Override
            public boolean stopsPlan() {
                return true;
            }
        }
        var operation = new RaiseFlag(false) {
            @Override
            public List<Stage> plan(OperationContext cluster) {
                return List.of(
                        Stage.of(new Refuse(new StepLabel("check backup login", "etcd1"))),
                        super.plan(cluster).getFirst());
            }
        };

        assertThatThrownBy(() -> runner().run(line().atTerminal().typing("yes"), cluster, operation))
                .hasMessageContaining("cannot back up etcd1");

        assertThat(events).isEmpty();
    }

    @Test
    void changesNothingWithoutAYes() {
        FakeInvocation invocation = line().atTerminal().typing("no");

        assertThatThrownBy(() -> runner().run(invocation, cluster, new RaiseFlag(true)))
                .isInstanceOf(OperatorException.class)
                .hasMessage("the plan was not run");

        assertThat(events).containsExactly("ask");
        assertThat(flags()).isEmpty();
    }

    @Test
    void aDryRunShowsThePlanAndChangesNothing() throws Exception {
        FakeInvocation invocation = line().asDryRun();

        runner().run(invocation, cluster, new RaiseFlag(true));

        assertThat(invocation.written()).contains("Raise flag on etcd1, etcd2 and etcd3", "The plan has 1 step.");
        assertThat(events).doesNotContain("begin");
        assertThat(flags()).isEmpty();
    }

    @Test
    void asksAgainIfThereIsMoreToDoThanWasShown() throws Exception {
        raiseFlagOn("etcd2");
        FakeInvocation invocation = line().atTerminal().typing("yes", "yes");

        runner().run(
                        invocation,
                        cluster,
                        new RaiseFlag(true)
                                .meanwhile(() -> hosts.get("etcd2").files().delete(FLAG)));

        assertThat(events).containsExactly("ask", "ask", "begin", "done, 3 changes");
        assertThat(invocation.notes()).contains("The plan has changed since it was shown. This is the new plan:");
        assertThat(invocation.written())
                .contains("Raise flag on etcd1 and etcd3 (not recorded yet).")
                .contains("Raise flag on etcd1, etcd2 and etcd3 (not recorded yet).");
    }

    @Test
    void asksOnceIfThereIsLessToDoThanWasShown() throws Exception {
        FakeInvocation invocation = line().atTerminal().typing("yes");

        runner().run(invocation, cluster, new RaiseFlag(true).meanwhile(() -> raiseFlagOn("etcd2")));

        assertThat(events).containsExactly("ask", "begin", "done, 2 changes");
    }

    @Test
    void asksNothingWhereThereIsNothingToDo() throws Exception {
        hosts.keySet().forEach(this::raiseFlagOn);
        FakeInvocation invocation = line().atTerminal();

        runner().run(invocation, cluster, new RaiseFlag(true));

        assertThat(events).containsExactly("begin", "done, 0 changes");
        assertThat(invocation.notes()).containsExactly("cluster flag: already up to date");
    }

    @Test
    void theAnswerNoOnTheWayEndsThePlanThere() {
        FakeInvocation invocation = line().atTerminal().typing("yes", "no");

        assertThatThrownBy(() -> runner().run(invocation, cluster, new RaiseFlag(true).askingBeforeTheLast()))
                .isInstanceOfSatisfying(OperatorException.class, stopped -> {
                    assertThat(stopped.failure().what()).isEqualTo("cannot raise flag on etcd3: not confirmed");
                    assertThat(stopped.failure().hint()).isEqualTo("run 'cluster flag' again to continue");
                });

        assertThat(invocation.written())
                .contains("You will be asked again before the step 'raise flag on the last member': the last flag"
                        + " cannot be lowered");
        assertThat(flags()).containsExactly("etcd1", "etcd2");
    }

    @Test
    void whatIsAskedOnTheWayIsNotedWithYesOnTheLine() throws Exception {
        FakeInvocation invocation = line().assumingYes();

        runner().run(invocation, cluster, new RaiseFlag(true).askingBeforeTheLast());

        assertThat(invocation.notes()).contains("the last flag cannot be lowered: continuing because of --yes");
        assertThat(flags()).hasSize(3);
    }

    @Test
    void isNotBegunWithoutAHostThatItNeeds() {
        hosts.get("etcd2").answering("true", 1, "", "");
        FakeInvocation asked = line().atTerminal().typing("yes");
        FakeInvocation unasked = line().assumingYes();

        for (FakeInvocation invocation : List.of(asked, unasked)) {
            assertThatThrownBy(() -> runner().run(invocation, cluster, new RaiseFlag(true)))
                    .isInstanceOf(OperatorException.class)
                    .hasMessageContaining("cannot inspect etcd2");
        }

        assertThat(events).containsOnly("begin");
        assertThat(flags()).isEmpty();
    }

    @Test
    void leavesOutAHostThatItDoesNotNeedAndSaysSoAtTheEnd() {
        hosts.get("etcd2").answering("true", 1, "", "");
        FakeInvocation invocation = line().atTerminal().typing("yes");

        assertThatThrownBy(() -> runner().run(invocation, cluster, new RaiseFlag(false)))
                .isInstanceOf(OperatorException.class)
                .hasMessageContaining("cannot inspect etcd2");

        assertThat(events).containsExactly("ask", "begin", "done, 2 changes");
        assertThat(flags()).containsExactly("etcd1", "etcd3");
    }

    @Test
    void anotherSystemsEtcdOnOneHostStopsEverythingButFencing() throws Exception {
        hosts.get("etcd2")
                .answering(
                        OtherEtcd.search("etcd.service", cluster.spec().etcd().program())
                                .line(),
                        "found k3s sure /k3s\nport 2379\n");

        assertThatThrownBy(() -> runner().run(line().assumingYes(), cluster, new RaiseFlag(false)))
                .hasMessageContaining("already runs etcd");
        assertThatNoException().isThrownBy(() -> runner().run(line().assumingYes(), cluster, new FenceCluster()));
    }

    @Test
    void runsAnApprovedPlanWithoutQuestionsAndHasNothingToDoTheSecondTime() throws Exception {
        RaiseFlag operation = new RaiseFlag(true).askingBeforeTheLast();
        String hash = hashOf(operation);

        runner().run(line("--approve", hash), cluster, operation);
        runner().run(line("--approve", hash), cluster, operation);

        assertThat(events).containsSubsequence("done, 3 changes", "done, 0 changes");
    }

    @Test
    void refusesAPlanThatDiffersFromTheApprovedOneEvenWithYes() throws Exception {
        raiseFlagOn("etcd2");
        FakeInvocation invocation =
                line("--approve", hashOf(new RaiseFlag(true))).assumingYes();
        hosts.get("etcd2").files().delete(FLAG);

        assertThatThrownBy(() -> runner().run(invocation, cluster, new RaiseFlag(true)))
                .hasMessageContaining("differs from the approved plan");

        assertThat(invocation.written()).contains("Raise flag on etcd1, etcd2 and etcd3", hashOf(new RaiseFlag(true)));
        assertThat(flags()).isEmpty();
    }

    @Test
    void theSameStepsOnOtherHostsHaveAnotherHash() throws Exception {
        String before = hashOf(new RaiseFlag(true));
        ClusterDocument other = ClusterDocument.parse(
                home.resolve("prod.yaml"), cluster.document().text().replace("10.0.0.", "10.0.1."));
        cluster = new KnownCluster(other, other.spec(), cluster.clusterDirectory());

        assertThat(hashOf(new RaiseFlag(true))).isNotEqualTo(before);
    }

    @Test
    void aCommandThatAsksAboutAPlanMustTakeApprove() {
        CommandSpec command = CommandSpec.named("flag", "Raises flags").runs(_ -> {});
        FakeInvocation invocation =
                new FakeInvocation(Lines.bind(List.of(command), List.of("flag")), OutputFormat.SIMPLE);

        assertThatThrownBy(() -> runner().run(invocation.asDryRun(), cluster, new RaiseFlag(true)))
                .hasMessage("flag must declare PlanHash.APPROVE");
    }

    @Test
    void aPlanThatIsOnlyShownHasTheHashOfTheDryRun() throws Exception {
        FakeInvocation invocation = line();

        runner().preview().show(invocation, cluster, new RaiseFlag(true), true);

        assertThat(PlanHashes.in(invocation.written())).isEqualTo(hashOf(new RaiseFlag(true)));
        assertThat(invocation.notes()).containsExactly("Pass --approve to the command 'cluster flag'.");
    }

    @ParameterizedTest
    @EnumSource(
            value = OutputFormat.class,
            names = {"TABLE", "JSON", "YAML", "FIELDS"})
    void aDryRunHasTheHashInOtherFormatsToo(OutputFormat format) throws Exception {
        FakeInvocation invocation = new FakeInvocation(line(), format).asDryRun();

        runner().run(invocation, cluster, new RaiseFlag(true));

        assertThat(invocation.written()).contains(hashOf(new RaiseFlag(true)));
    }

    private String hashOf(ClusterOperation operation) throws Exception {
        FakeInvocation dryRun = line().asDryRun();
        runner().run(dryRun, cluster, operation);
        return PlanHashes.in(dryRun.written());
    }

    private void raiseFlagOn(String host) {
        hosts.get(host).withFile(FLAG, "up", FileAccess.PRIVATE);
    }

    @ParameterizedTest
    @CsvSource({"false, STOPPED", "true, STOPPED", "false, DEAD"})
    void saysAfterAFailureOrCtrlCWhichMembersAreDown(boolean interrupted, ServiceStatus.State third) {
        JoinedMembers.keep(cluster.clusterDirectory(), cluster.spec());
        hosts.values().forEach(host -> host.withService("etcd.service", ServiceStatus.State.RUNNING));
        hosts.get("etcd2").withFile(Path.of("/var/lib/etcd/member"), "", FileAccess.PRIVATE);
        hosts.get("etcd3").withService("etcd.service", third);
        if (third == ServiceStatus.State.DEAD) { // it has crashed in spite of its data
            hosts.get("etcd3").withFile(Path.of("/var/lib/etcd/member"), "", FileAccess.PRIVATE);
        }

        assertThatThrownBy(() -> runner().run(line(), cluster, new StopAndFail(interrupted)))
                .isInstanceOfSatisfying(FailureException.class, thrown -> {
                    assertThat(thrown.stoppedByOperator()).isEqualTo(interrupted);
                    assertThat(thrown.failure().hint()).endsWith("""

                etcd2 is down. To get it back, run 'cluster up prod --start-only'.
                etcd3 is down. To get it back, run 'recover prod' and follow its advice.""");
                });
        Thread.interrupted();
    }

    @Test
    void doesNotAdviseTheStartThatItHasJustRefused() {
        JoinedMembers.keep(cluster.clusterDirectory(), cluster.spec());
        hosts.values().forEach(host -> host.withService("etcd.service", ServiceStatus.State.RUNNING));
        hosts.get("etcd1").withFile(Path.of("/var/lib/etcd/member"), "", FileAccess.PRIVATE);

        assertThatThrownBy(() -> runner().run(line(), cluster, new StopAndRefuseStart()))
                .isInstanceOfSatisfying(
                        FailureException.class,
                        thrown -> assertThat(thrown.failure().hint())
                                .endsWith("etcd1 is down. To get it back, run 'recover prod' and follow its advice."));
    }

    @Test
    void anOperationThatIsPartOfACommandNeedsTheLockToo() {
        lockedByColleague();

        assertThatThrownBy(() -> TestRuns.change(runner(), cluster, new RaiseFlag(true), PlanListener.NONE))
                .hasMessageContaining("another console is changing prod");

        assertThat(flags()).isEmpty();
    }

    @Test
    void anAbortAbandonsAShrinkOnlyWhenItsConsoleHasStopped() throws Exception {
        journal().put(SHRINK);
        var abort = new ChangeAbort(runner(), line(), cluster);

        assertThatThrownBy(() -> ClusterLock.during(
                        cluster.clusterDirectory(),
                        "any words",
                        List.of(SHRINK.key()),
                        Clock.systemUTC(),
                        _ -> abort.run()))
                .hasMessage("'cluster shrink etcd3' is running now, and 'cluster abort' cannot stop it");
        assertThat(journal().read()).containsExactly(SHRINK);

        assertThat(abort.run()).isTrue();
        assertThat(journal().read()).isEmpty();
    }

    @Test
    void anAbortDoesNotAbandonAShrinkThatRunsOnAnotherMachine() throws Exception {
        journal().put(SHRINK);
        lockedByColleague();

        assertThatThrownBy(new ChangeAbort(runner(), line(), cluster)::run)
                .hasMessageContaining("cannot abandon 'cluster shrink etcd3': another console is changing prod");

        assertThat(journal().read()).containsExactly(SHRINK);
    }

    @Test
    void anUnattendedRepairStopsAtAQuestionOnTheWay() {
        try (var _ = new UnattendedRepair(true)) {
            assertThatThrownBy(() ->
                            runner().run(line().assumingYes(), cluster, new RaiseFlag(true).askingBeforeTheLast()))
                    .hasMessageContaining("does not decide this: the last flag cannot be lowered");
        }

        assertThat(flags()).containsExactly("etcd1", "etcd2");
    }

    @Test
    void anUnattendedRepairEndsNoOtherOperation() throws Exception {
        journal().put(SHRINK);
        var replacement = UnfinishedOperation.of(UnfinishedOperation.Kind.REPLACEMENT, "member replace etcd3", "prod")
                .about("etcd3");

        try (var _ = new UnattendedRepair(true)) {
            assertThatThrownBy(() ->
                            runner().run(line().assumingYes(), cluster, new RaiseFlag(true).recordedAs(replacement)))
                    .hasMessageContaining("this step would end it");
        }

        assertThat(flags()).isEmpty();
    }

    @Test
    void warnsAndGoesOnIfTheJournalCannotBeWritten() throws Exception {
        Path directory =
                cluster.clusterDirectory().state(StateFile.OPERATIONS).path().getParent();
        Files.createDirectories(directory.getParent());
        Files.writeString(directory, "not a directory");
        List<String> warnings = new ArrayList<>();
        var recorder = new OperationRecorder(
                new RaiseFlag(true).recordedAs(SHRINK), runner().access().offline(cluster), warnings::add);

        recorder.before(new KeepRecord(hosts.get("etcd1"), "raise flag", FLAG, Optional.of("up")));

        assertThat(warnings).singleElement().asString().contains("cannot write", "run 'cluster shrink etcd3 prod'");
    }

    @Test
    void saysIfTheHostsCouldNotBeAskedWhatIsUnfinished() throws Exception {
        JoinedMembers.keep(cluster.clusterDirectory(), cluster.spec());
        journal().put(SHRINK);
        ClusterServices access = runner().access();

        UnfinishedSurvey found =
                access.unfinished(cluster, access.offline(cluster).all());

        assertThat(found.operations()).singleElement().matches(SHRINK::isSameAs);
        assertThat(found.unchecked()).isPresent();
    }

    /** Always has something to do. */
    private record Due(Step wrapped) implements ForwardingStep {
        @Override
        public StepState inspect() {
            return StepState.needed("due");
        }
    }

    @Test
    void touchesNoDataOnAnotherMachineAlthoughThePlanHasNoCheck() {
        hosts.get("etcd1")
                .answering(
                        ShellScript.file("own-addresses", "list the host's addresses")
                                .reads()
                                .line(),
                        "10.0.0.2");
        var operation = new OneStep(node -> new Due(new PurgeData(node)));

        assertThatThrownBy(() -> runner().run(line().assumingYes(), cluster, operation))
                .hasMessageContaining("that machine has the address of etcd2");
    }

    @Test
    void fencingDoesNotWaitForTheLockOfThisMachine() throws Exception {
        FakeInvocation invocation = line().assumingYes();

        ClusterLock.during(
                cluster.clusterDirectory(),
                "recover restore",
                Clock.systemUTC(),
                () -> runner().run(RunRequest.of(invocation, cluster, new FenceCluster())));

        assertThat(invocation.notes()).anyMatch(note -> note.contains("continuing without the lock"));
    }

    @Test
    void fencingDoesNotWaitForTheLockOfAColleague() throws Exception {
        lockedByColleague();
        FakeInvocation invocation = line().assumingYes();

        runner().run(invocation, cluster, new FenceCluster());

        assertThat(invocation.notes()).anyMatch(note -> note.contains("alice@laptop"));
    }

    @Test
    void beginsAgainIfAnotherConsoleHasAppliedSettingsSinceTheyWereRead() {
        ClusterDirectory directory = cluster.clusterDirectory();
        JoinedMembers.keep(directory, cluster.spec());
        cluster.recordApplied();
        KnownCluster read = cluster.reread();
        cluster.with(text -> new ClusterText(text.text() + "etcd: {version: 3.6.16}\n"))
                .recordApplied();

        assertThatThrownBy(() -> runner().run(line().assumingYes(), read, new RaiseFlag(true)))
                .isInstanceOf(CommandRestart.class);

        assertThat(flags()).isEmpty();
    }

    @Test
    void anUnfinishedUpEndsWhenAnotherCommandHasGivenAllMembersItsFile() throws Exception {
        JoinedMembers.keep(cluster.clusterDirectory(), cluster.spec());
        cluster.recordApplied();
        KnownCluster edited = cluster.reread().with(text -> new ClusterText(text.text() + "etcd: {version: 3.6.16}\n"));
        edited.keep();
        journal().put(UnfinishedOperation.of(UnfinishedOperation.Kind.SETTINGS, "cluster up", "prod"));
        KnownCluster halfway = edited.reread();
        runner().run(line().assumingYes(), halfway, new RaiseFlag(true));
        assertThat(journal().read()).hasSize(1);

        runner().run(line().assumingYes(), halfway, new RaiseFlag(true) {
            @Override
            public void done(Invocation invocation, KnownCluster cluster, PlanReport report) {
                cluster.recordApplied();
            }
        });

        assertThat(journal().read()).isEmpty();
    }

    private void lockedByColleague() {
        hosts.put(
                "etcd1",
                new FakeHost("etcd1")
                        .answering("true", "")
                        .answeringBeginning("sh -c", "held cluster shrink etcd3 of alice@laptop"));
    }

    private OperationJournal journal() {
        return new OperationJournal(cluster.clusterDirectory());
    }

    private List<String> flags() {
        return hosts.values().stream()
                .filter(host -> host.files().stat(FLAG).isPresent())
                .map(FakeHost::name)
                .toList();
    }

    private OperationRunner runner() {
        Host here = new FakeHost("this machine").answering("uname -n", "laptop");
        OperationTools tools = new OperationTools(
                here,
                new EtcdBinaries(here, Map.of("HOME", home.toString())),
                _ -> {
                    throw new AssertionError("no etcd is asked");
                },
                new WorkingClock(Clock.systemUTC()),
                Sleeper.real());
        return new OperationRunner(
                _ -> connected(), tools, Auditors.in(home), _ -> Optional.empty(), SeenDiagnosis::addCorruption);
    }

    private Hosts connected() {
        return new Hosts() {
            @Override
            public Host of(NodeSpec member) {
                return hosts.get(member.name());
            }

            @Override
            public void close() {}
        };
    }
}
