package dev.quorate;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.Architectures.LayeredArchitecture;
import dev.quorate.base.failure.Interruption;
import dev.quorate.feature.Feature;
import dev.quorate.kernel.plan.ForwardingStep;
import dev.quorate.kernel.plan.Step;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Holds the layout: who may see whom, and which library lives where. */
class ArchitectureTest {

    /** From the top. The root package, which wires them, is above all. */
    private static final List<String> LAYERS = List.of(
            "console",
            "feature",
            "diagnosis",
            "change",
            "backup",
            "adoption",
            "cluster",
            "session",
            "model",
            "format",
            "adapter",
            "kernel",
            "base");

    /** A feature is a package in one of the groups below {@code feature}. */
    private static final String FEATURES = "dev.quorate.feature.*.(*)..";

    static final JavaClasses PROGRAM = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .withImportOption(location -> !location.contains("/etcd/grpc/proto/")) // generated
            .importPackages("dev.quorate");

    /** In this class, because each process would import the program again for a class of its own. */
    @Nested
    class Members extends MemberRules {}

    @Nested
    class DiagnosisStages extends DiagnosisStageRules {}

    @Test
    void packagesFormNoCycle() {
        slices().matching("dev.quorate.(**)")
                .should()
                .beFreeOfCycles()
                .because("a part that sees its user can neither be understood nor tested alone")
                .check(PROGRAM);
    }

    @Test
    void eachLayerUsesOnlyThoseBelowIt() {
        LayeredArchitecture layers = layeredArchitecture()
                .consideringOnlyDependenciesInLayers()
                .ensureAllClassesAreContainedInArchitecture()
                .layer("program")
                .definedBy("dev.quorate");
        List<String> above = new ArrayList<>(List.of("program"));
        for (String layer : LAYERS) {
            layers = layers.layer(layer)
                    .definedBy("dev.quorate." + layer + "..")
                    .whereLayer(layer)
                    .mayOnlyBeAccessedByLayers(above.toArray(String[]::new));
            above.add(layer);
        }

        layers.whereLayer("program").mayNotBeAccessedByAnyLayer().check(PROGRAM);
    }

    @Test
    void theConsoleKnowsNoFeature() {
        noClasses()
                .that(inPackage("console"))
                .should()
                .dependOnClassesThat(areFeatures())
                .because("a new command must not touch the console")
                .check(PROGRAM);
    }

    @Test
    void featuresDoNotKnowEachOther() {
        slices().matching(FEATURES)
                .should()
                .notDependOnEachOther()
                .because("what two features need belongs in a lower layer")
                .check(PROGRAM);
    }

    @Test
    void theProgramKnowsOnlyTheEntryOfAFeature() {
        noClasses()
                .that(areInRoot())
                .should()
                .dependOnClassesThat(areFeatures().and(not(assignableTo(Feature.class))))
                .because("a feature says itself what its commands need")
                .check(PROGRAM);
    }

    @ParameterizedTest
    @CsvSource({
        "io.etcd, adapter.etcd.grpc",
        "io.grpc, adapter.etcd.grpc",
        "io.netty, adapter.etcd.grpc",
        "io.vertx, adapter.etcd.grpc",
        "net.schmizz, adapter.remote.ssh",
        "com.hierynomus, adapter.remote.ssh",
        "org.bouncycastle, adapter.x509",
        "org.apache.commons.compress, format.snapshot",
        "org.apache.commons.io, base.files",
        "com.github.difflib, cluster.files",
        "io.airlift, format.snapshot",
    })
    void libraryIsSealedInOnePackage(String library, String home) {
        noClasses()
                .that(not(inPackage(home)))
                .should()
                .dependOnClassesThat(resideInAnyPackage(library + ".."))
                .because("one package translates " + library
                        + " into our terms, so that it can be replaced or mended there")
                .check(PROGRAM);
    }

    @ParameterizedTest
    @CsvSource({
        "org.jline, console.terminal, kernel.output.DisplayWidth base.failure.Nearest, utils.WCWidth utils.Levenshtein",
        "org.yaml.snakeyaml, model.spec, kernel.output.YamlRenderer, DumperOptions.* emitter.Emitter events.* nodes.Tag",
        "com.google.protobuf, adapter.etcd.grpc, kernel.output.ProtobufMessage, CodedOutputStream",
    })
    void libraryIsSealedButForOneUtility(String library, String home, String user, String utility) {
        DescribedPredicate<JavaClass> isUser = DescribedPredicate.describe(
                user, each -> each.getName().matches("dev.quorate.(" + user.replace(' ', '|') + ")"));

        noClasses()
                .that(not(inPackage(home).or(isUser)))
                .should()
                .dependOnClassesThat(resideInAnyPackage(library + ".."))
                .because("one package translates " + library + " into our terms")
                .check(PROGRAM);
        noClasses()
                .that(isUser)
                .should()
                .dependOnClassesThat(resideInAnyPackage(library + "..")
                        .and(not(nameMatching(library + ".(" + utility.replace(' ', '|') + ")"))))
                .because("output needs this utility, but neither a terminal nor a connection")
                .check(PROGRAM);
    }

    @Test
    void springStaysAtTheEdge() {
        noClasses()
                .that(not(areInRoot().or(inPackage("console"))))
                .should()
                .dependOnClassesThat(resideInAnyPackage("org.springframework.."))
                .because("everything below the console is plain Java")
                .check(PROGRAM);
    }

    @Test
    void socketsAreNotWaitedForByVirtualThreads() {
        noClasses()
                .that(inPackage("kernel.plan"))
                .or(inPackage("adapter.remote.ssh"))
                .or()
                .haveFullyQualifiedName("dev.quorate.session.EndpointQuery")
                .or()
                .haveFullyQualifiedName("dev.quorate.base.concurrent.ParallelWork")
                .or()
                .haveFullyQualifiedName("dev.quorate.adapter.etcd.grpc.ConnectionDiagnosis")
                .should()
                .callMethod(Thread.class, "ofVirtual")
                .orShould()
                .callMethod(Executors.class, "newVirtualThreadPerTaskExecutor")
                .because("the program would end 300 ms later (see the concurrent package)")
                .check(PROGRAM);
    }

    @Test
    void stepsAreFinalAndBlindToSessionAndOutput() {
        DescribedPredicate<JavaClass> steps =
                assignableTo("dev.quorate.kernel.plan.Step").and(not(JavaClass.Predicates.INTERFACES));

        classes()
                .that(steps)
                .and()
                .doNotHaveFullyQualifiedName("dev.quorate.kernel.plan.InformedStep")
                .should()
                .haveModifier(JavaModifier.FINAL)
                .because("a step is one thing, not a family; all but what is common to those that act upon what they"
                        + " found")
                .allowEmptyShould(true)
                .check(PROGRAM);
        noClasses()
                .that(steps)
                .should()
                .dependOnClassesThat(resideInAnyPackage("dev.quorate.session")
                        .or(inPackage("kernel.output"))
                        .or(inPackage("kernel.command")))
                .because("a plan does the same whoever runs it and however it is shown")
                .allowEmptyShould(true)
                .check(PROGRAM);
    }

    @Test
    void aStepThatWrapsAnotherForwardsToIt() {
        fields().that()
                .haveRawType(Step.class)
                .and()
                .areDeclaredInClassesThat(assignableTo(Step.class))
                .should()
                .beDeclaredInClassesThat(assignableTo(ForwardingStep.class))
                .because("a wrapper that lists the methods by hand drops the next one")
                .check(PROGRAM);
    }

    /** Drills and the sandbox cause outages on purpose, and the commands of etcdctl do what they are told. */
    @ParameterizedTest
    @CsvSource({
        "Services, stop|kill|killAndStop, StopMember|StopOldMember|ForceMember|DisturbMember|DrillContext|DataDamage",
        "Services, start, StartMember|DataDamage",
        "Services, restart, RestartMember|RestartUnresponsiveMember",
        "Membership, remove, RemoveMember|MemberCommands",
        "Membership, add, AddMember|MemberCommands",
        "RemoveMember, <init>, LeaveStages|MoveFormerDataAside|PromoteMember",
        "StartMember, withNewData, JoinStages|RestoreStages",
        "StopMember, regardlessOfQuorum, JoinInTemporaryContainer|JoinInTemporaryPod|StartPrecautions|TakeOutOfService|RemovalStages|MoveData|MoveLeftoversAside|StopOldMember|FenceMember|PutBackData|ForceInPlace|PurgeSandbox|SandboxCommands|DataDamage|DatabaseDamage",
    })
    void nothingGoesAroundTheStepsThatGuardAMember(String type, String methods, String callers) {
        DescribedPredicate<JavaAccess<?>> guarded = DescribedPredicate.describe(
                type + "." + methods,
                access -> access.getTargetOwner().getSimpleName().equals(type)
                        && access.getName().matches(methods));
        noClasses()
                .that(not(inPackage("adapter")))
                .and()
                .haveNameNotMatching(".*\\.(" + callers + ")(\\$.*)?")
                .should()
                .accessTargetWhere(guarded)
                .because("these steps ask the QuorumPolicy and check the member's data")
                .check(PROGRAM);
    }

    /** Each class in the list throws the interruption again, reports it, or is the end of a thread or a question. */
    @Test
    void onlyKnownClassesCatchAnInterruption() {
        Set<String> catching = new TreeSet<>();
        for (JavaClass type : PROGRAM) {
            if (type.getCodeUnits().stream()
                    .flatMap(code -> code.getTryCatchBlocks().stream())
                    .flatMap(block -> block.getCaughtThrowables().stream())
                    // The compiler itself catches Throwable, for resources and record patterns.
                    .filter(caught -> !caught.isEquivalentTo(Throwable.class))
                    .anyMatch(caught -> caught.reflect().isAssignableFrom(Interruption.class))) {
                catching.add(type.getName().replaceAll(".*\\.|\\$.*", ""));
            }
        }

        assertThat(catching)
                .as("a wider catch than OperatorException can swallow Ctrl-C")
                .isSubsetOf("""
                        AttachedJob AuditTrail AuthTrial AuthWatchdog BoundedCalls Certificate ChangeCopier ChangeFeed
                        Checkpoint ClusterMonitor EncryptedKeys EndpointSurvey EtcdctlRun FollowCommand HealthWatch
                        HostKeyCheck JournalTail JournalMerger BackgroundProcessMain KeyChanges KeyEdit KeyFile KeyRestore
                        LeaseSession LeaveGuard LoadChecks Lookups SessionValues OperationRun OperationRunner PasteGuard
                        PresentedKey PrivateKeys QuorateApplication RepeatedCommand ReplRunner RunningWatch ScriptRun
                        SelfCheck ShellOutput SigningRequest SnapshotChoice SnapshotCopier SnapshotKeys SnapshotRestorer
                        OpenedSnapshot SeriesSnapshots PackedFile
                        SnapshotTimer SshConnector SshHandshake StepRun SystemShell TunnelTask Writers
                        """.split("\\s+"));
    }

    @Test
    void onlyTheRootAndTheConsoleOwnTheStandardStreams() {
        noClasses()
                .that(not(areInRoot().or(inPackage("console"))))
                .should()
                .accessField(System.class, "out")
                .orShould()
                .accessField(System.class, "err")
                .orShould()
                .accessField(System.class, "in")
                .because("stdout is data: whoever prints past the invocation breaks pipes and colours")
                .check(PROGRAM);
    }

    @Test
    void onlyTheApplicationEndsTheProcess() {
        noClasses()
                .that(not(areInRoot()))
                .should()
                .callMethod(System.class, "exit", int.class)
                .orShould()
                .callMethod(Runtime.class, "halt", int.class)
                .because("a command that ends the console takes the operator's session with it")
                .check(PROGRAM);
    }

    @Test
    void timeIsReadAndSpentInOnePlace() {
        noClasses()
                .that(not(inPackage("base.time")))
                .should()
                .callMethod(Thread.class, "sleep", long.class)
                .orShould()
                .callMethod(Thread.class, "sleep", Duration.class)
                .orShould()
                .callMethod(Instant.class, "now")
                .orShould()
                .callMethod(LocalDateTime.class, "now")
                .orShould()
                .callMethod(ZonedDateTime.class, "now")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .because("tests hand in a Clock and a Pause, and every wait is bounded and can be interrupted")
                .check(PROGRAM);
    }

    @Test
    void onlyJournalFileReadsTheJournal() {
        DescribedPredicate<JavaClass> knowsPaths = DescribedPredicate.describe(
                "get the path of a journal file",
                each -> each.getCodeUnitAccessesFromSelf().stream()
                        .anyMatch(call -> call.getTarget()
                                .getFullName()
                                .matches(".*(JournalFile.path|ClusterDirectory.journal)\\(\\)")));

        noClasses()
                .that(knowsPaths.and(not(nameMatching(".*\\.(JournalFile|ScratchCopy)"))))
                .should()
                .dependOnClassesThat(nameMatching("java.nio.file.Files|.*\\.(AtomicFile|SmallFile)"))
                .because("each reader would decide for itself what a damaged file means")
                .check(PROGRAM);
    }

    @Test
    void noStaticStateChanges() {
        fields().that()
                .areStatic()
                .should()
                .beFinal()
                .because("two consoles in one process, as in tests, must not meet")
                .check(PROGRAM);
    }

    @Test
    void everyPackageIsNullMarked() {
        Set<String> unmarked = PROGRAM.stream()
                .map(JavaClass::getPackage)
                .filter(each -> !each.isAnnotatedWith(NullMarked.class))
                .map(JavaPackage::getName)
                .collect(Collectors.toCollection(TreeSet::new));

        assertThat(unmarked)
                .as("packages without @NullMarked in package-info.java")
                .isEmpty();
    }

    @Test
    void noSimpleNameIsUsedTwice() {
        Map<String, List<String>> packagesByName = PROGRAM.stream()
                .filter(JavaClass::isTopLevelClass)
                .filter(each -> !each.getSimpleName().equals("package-info"))
                .collect(Collectors.groupingBy(
                        JavaClass::getSimpleName, Collectors.mapping(JavaClass::getPackageName, Collectors.toList())));

        assertThat(packagesByName)
                .as("types that a reader can tell apart by their imports only")
                .allSatisfy((name, packages) -> assertThat(packages).as(name).hasSize(1));
    }

    private static DescribedPredicate<JavaClass> areInRoot() {
        return DescribedPredicate.describe(
                "are in the root package", each -> each.getPackageName().equals("dev.quorate"));
    }

    private static DescribedPredicate<JavaClass> areFeatures() {
        return resideInAnyPackage(FEATURES);
    }

    static DescribedPredicate<JavaClass> inPackage(String name) {
        return resideInAnyPackage("dev.quorate." + name + "..");
    }
}
