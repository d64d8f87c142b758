package dev.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.KnownLogLine;
import dev.quorate.base.failure.Hint;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.cluster.node.UsableHints;
import dev.quorate.diagnosis.check.SampleReadings;
import dev.quorate.diagnosis.detect.CheckTable;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.reading.Readings;
import dev.quorate.diagnosis.repair.Repairs;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.diagnosis.rules.DiagnosisRules;
import dev.quorate.diagnosis.rules.RandomClusters;
import dev.quorate.diagnosis.vet.RuntimeCheck;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.Plan;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.PlanRunner;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepOutcome;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.ServiceSpec;
import dev.quorate.model.spec.ServiceSpec.Manager;
import dev.quorate.model.spec.StatefulSetSpec;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.MemberHashes;
import dev.quorate.testing.FakeCluster;
import dev.quorate.testing.SourceText;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The operator is never sent to a command that is refused for the way in which the members run. */
class AdviceForEveryRuntimeTest {

    /** {@code OperationRunner} passes the failures of these classes through {@link UsableHints}. */
    private static final Pattern PLANS = Pattern.compile("change/.*|adoption/Check.*");

    private static final Pattern FAILURE =
            Pattern.compile("OperatorException|[bB]locked\\(|MemberConflict\\(|fault\\(|Hint\\.");

    /** The callers of these classes do that. */
    private static final Pattern FILTERED_BY_CALLER =
            Pattern.compile("diagnosis/check/.*|.*/(ClientAdvice|HostFact|ClusterAuthority)");

    private static final Pattern FILTERED_IN_PLACE = Pattern.compile("UsableHints|hints\\.in\\(");

    /** Classes whose texts are printed only where the command works. */
    private static final Pattern UNREACHABLE = Pattern.compile(String.join(
            "|",
            // They are about a host that is reached by SSH, or about a PKI that Quorate keeps.
            "adapter/(remote|x509)/.*|model/pki/.*|.*/(AuthorityExport|Contradictions|HostKeyRule|RevokedCertificates|StoreChecks)",
            // They are stored in a snapshot, which may be restored anywhere, and name the runbook for the other
            // runtimes.
            "format/salvage/(OtherLoss|PartialAccess)",
            // They only recognize commands.
            ".*/(EarlierChanges|SharedOperations)",
            // They are part of the command that they name, or of one that is refused with it.
            "feature/practice/drill/.*|feature/admin/cluster/upgrade/.*|change/schedule/.*",
            ".*/(ApiServerPause|RotateAuthority|RotationKeys|BackupAgentChange|BackupReinstaller|CheckInPlace|CheckServed|ClusterCommands|ClusterDown|KnownBackups|LostHosts|MigrateCommands|RecoverCertificates|ChangeAbort|ScheduleChange|ScheduleStatus|SchedulesView|ShrinkCluster|TrustOldAuthority|UnfinishedOperations)",
            // They ask the runtime first.
            "change/runtime/.*|.*/(GuardCluster|ManualStart|Recovery|RemovedMember|TlsRequirements|WholeJob)"));

    /** Declarations of commands, and their help. */
    private static final Pattern DECLARATION = Pattern.compile("CommandSpec|\\bcommand\\(|Flag\\.|Argument\\.");

    private static final List<MemberRuntime> RUNTIMES = ServiceLoader.load(MemberRuntime.class).stream()
            .map(ServiceLoader.Provider::get)
            .toList();

    private static final List<String> RESTRICTED = Stream.of(OwnerTask.values())
            .flatMap(task -> task.commands().stream())
            .toList();

    /** A command of one word is also an ordinary word. */
    private static final List<Mention> MENTIONS = RESTRICTED.stream()
            .filter(command -> command.contains(" "))
            .map(Mention::of)
            .toList();

    /** @param words the command without its flag, which is much faster to search for than {@code pattern} */
    private record Mention(String command, String words, Pattern pattern) {
        static Mention of(String command) {
            return new Mention(
                    command,
                    command.split(" --")[0],
                    Pattern.compile("\\b" + command.replace(" --", "\\b[^;]*--") + "\\b"));
        }

        boolean isIn(String text) {
            return text.contains(words) && pattern.matcher(text).find();
        }
    }

    /** The texts that name a command that some runtime refuses. */
    private static List<SourceText> texts;

    @BeforeAll
    static void readSource() throws IOException {
        texts = SourceText.all().stream()
                .filter(text -> MENTIONS.stream().anyMatch(mention -> mention.isIn(text.text())))
                .filter(text -> !text.file().matches("console/help/.*|.*Help|.*/OwnerTask"))
                .filter(text -> !DECLARATION.matcher(text.code()).find())
                .filter(text -> !RESTRICTED.contains(text.text()))
                .toList();
        assertThat(texts).isNotEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void everyTextThatNamesARefusedCommandIsFilteredOrCannotBePrinted(Manager manager) {
        assertThat(naming(manager)
                        .filter(text -> !isFiltered(text))
                        .filter(text -> !UNREACHABLE.matcher(text.file()).matches()))
                .as("texts to pass through UsableHints")
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void whatIsLeftOfAFilteredTextWorks(Manager manager) {
        naming(manager).filter(AdviceForEveryRuntimeTest::isFiltered).forEach(text -> {
            String usable = hints(manager).in(text.text());

            assertThat(usable).as("%s", text).isNotBlank().doesNotContain("{");
            assertThat(refusedIn(usable, manager)).as("%s", text).isEmpty();
        });
    }

    @ParameterizedTest
    @EnumSource
    void noExplanationOfALogLineNamesARefusedCommand(Manager manager) {
        assertThat(KnownLogLine.all())
                .extracting(KnownLogLine::remedy)
                .allSatisfy(remedy -> assertThat(refusedIn(remedy, manager)).isEmpty());
    }

    @ParameterizedTest
    @EnumSource
    void noProcedureOfAnOwnerNamesARefusedCommand(Manager manager) {
        runtime(manager)
                .owner()
                .reserved()
                .values()
                .forEach(reservation ->
                        assertThat(refusedIn(reservation.procedure(), manager)).isEmpty());
    }

    @ParameterizedTest
    @EnumSource
    void noActionIsOfferedWithARefusedCommand(Manager manager) {
        var repairs = new Repairs(RandomClusters.evidence(0, cluster(manager)), List.of());
        for (Action action : Action.values()) {
            Advice step = repairs.step(action, List.of("etcd1"), "recover restore a.db", "b", "c");

            RepairOptions first = new RuntimeCheck(repairs).of(RepairOptions.of(step));
            RepairOptions alternative = new RuntimeCheck(repairs)
                    .of(RepairOptions.of(repairs.step(Action.DIAGNOSE)).or(step));

            assertThat(first.steps()).as("%s", action).isNotEmpty();
            assertUsable(first.or(alternative), manager);
        }
    }

    /** The runtimes supply their own advice for machines and logs, so that nothing is left to withdraw. */
    @ParameterizedTest
    @EnumSource
    void noDiagnosisNamesARefusedCommand(Manager manager) {
        for (int seed = 0; seed < 300; seed++) {
            Diagnosis diagnosis = DiagnosisRules.assess(RandomClusters.evidence(seed, cluster(manager)))
                    .diagnosis();

            assertUsable(diagnosis.options(), manager);
            assertThat(diagnosis.advice())
                    .map(Advice::effect)
                    .as("seed %d", seed)
                    .noneMatch(effect -> effect.matches("(?s).*'host \\w+.*' does not work.*"));
            assertThat(diagnosis.healthy() || !diagnosis.advice().isEmpty())
                    .as("seed %d has advice", seed)
                    .isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aKnownBugLeadsToAnUpgradeOnlyWhereQuorateCanUpgrade(Manager manager) throws InterruptedException {
        FakeCluster old = new FakeCluster("a:2379")
                .member(1, "a", "a:2379")
                .running("3.5.1")
                .answering("a:2379", 1, 1, 9);
        ClusterEvidence evidence = SampleReadings.evidence(
                        ClusterProbe.require(old, EtcdSettings.Timeouts.DEFAULT),
                        MemberHashes.NONE,
                        Readings.NONE,
                        Instant.EPOCH)
                .with(RandomClusters.evidence(0, cluster(manager)).site());
        boolean upgrades = runtime(manager).owner().allows(OwnerTask.CHANGE_VERSION);

        assertThat(CheckTable.outcomes(evidence))
                .filteredOn(outcome -> outcome.id().equals("known-bug"))
                .flatMap(outcome -> outcome.with(hints(manager)).findings())
                .singleElement()
                .extracting(Finding::remedy)
                .asString()
                .contains(
                        upgrades ? "upgrade to 3." : MemberOwner.procedure(OwnerTask.CHANGE_VERSION, cluster(manager)));
    }

    /** A step may say that a command is refused. */
    private static void assertUsable(RepairOptions options, Manager manager) {
        for (Advice step : options.steps()) {
            assertThat(refusedIn(step.text().replaceFirst("'[^']*' does not work", ""), manager))
                    .as(step.text())
                    .isEmpty();
        }
    }

    private static ClusterSpec cluster(Manager manager) {
        ServiceSpec service = switch (manager) {
            case SYSTEMD -> ServiceSpec.DEFAULT;
            case PROCESS -> ServiceSpec.PROCESSES;
            case STATIC_POD -> ServiceSpec.STATIC_PODS;
            case CONTAINER -> ServiceSpec.CONTAINERS;
            case K3S -> ServiceSpec.K3S;
            case RKE2 -> ServiceSpec.RKE2;
            case STATEFULSET ->
                ServiceSpec.of(new StatefulSetSpec(
                        Optional.empty(), "prod", "db", "etcd", Optional.empty(), "etcd", "busybox"));
        };
        return ClusterSpec.of("prod", List.of(NodeSpec.of("etcd1", "10.0.0.1"))).withService(service);
    }

    @Test
    void aRefusedStepIsDroppedIfAnotherOneIsLeft() {
        String hint = "authentication is enabled; if the root password is lost, set a new one with recover auth";

        assertThat(hints(Manager.STATEFULSET).in(hint)).isEqualTo("authentication is enabled");
        assertThat(hints(Manager.SYSTEMD).in(hint)).isEqualTo(hint);
    }

    @Test
    void theOnlyStepIsReplacedByTheProcedureOfTheOwner() {
        Hint hint = Hint.fix("run 'recover certificates prod'").thenRepeat();

        assertThat(hints(Manager.STATEFULSET).in(hint).remedy())
                .contains(
                        "update the Secrets that the pods mount, and run 'cluster restart'; then run 'cluster adopt prod --force'");
    }

    @Test
    void aRefusedStepOfAPlanIsChangedInItsStateAndInItsFailure() {
        Step step =
                new BlockedStep(StepState.blocked("it has data", "move it aside, or run: cluster down --member etcd1"));
        PlanReport found = new PlanRunner(Clock.systemUTC(), 1)
                .preview(Plan.ofCommand("member replace", List.of(Stage.of(step))), PlanListener.NONE);

        StepOutcome outcome =
                found.withHints(hints(Manager.CONTAINER)::in).outcomes().getFirst();

        assertThat(outcome.before()).isEqualTo(StepState.blocked("it has data", "move it aside"));
        assertThat(outcome.described().hint()).isEqualTo("move it aside");
    }

    private record BlockedStep(StepState inspect) implements CheckStep {
        @Override
        public StepLabel label() {
            return new StepLabel("check data", "etcd1");
        }
    }

    @Test
    void theRefusedCommandsOfARunbookAreListedWithWhatToDoInstead() {
        assertThat(hints(Manager.STATEFULSET).refusals(List.of("host facts", "cluster up")))
                .containsExactly(
                        "'host facts' does not work for a StatefulSet pod; instead, run 'host logs' for its log, or use kubectl");
    }

    private static Stream<SourceText> naming(Manager manager) {
        return texts.stream().filter(text -> !refusedIn(text.text(), manager).isEmpty());
    }

    private static boolean isFiltered(SourceText text) {
        return (PLANS.matcher(text.file()).matches()
                        && FAILURE.matcher(text.code()).find())
                || FILTERED_BY_CALLER.matcher(text.file()).matches()
                || FILTERED_IN_PLACE.matcher(text.code()).find();
    }

    /** Searches for the names of the commands, and so does not depend on how {@link UsableHints} finds them. */
    private static List<String> refusedIn(String text, Manager manager) {
        return MENTIONS.stream()
                .filter(mention -> mention.isIn(text))
                .map(Mention::command)
                .filter(command -> runtime(manager).refusal(command).isPresent())
                .toList();
    }

    private static UsableHints hints(Manager manager) {
        return new UsableHints(runtime(manager).owner(), "cluster adopt prod --force");
    }

    private static MemberRuntime runtime(Manager manager) {
        return RUNTIMES.stream()
                .filter(runtime -> runtime.manager() == manager)
                .findFirst()
                .orElseThrow();
    }
}
