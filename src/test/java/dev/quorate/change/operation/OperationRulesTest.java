package dev.quorate.change.operation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.change.recovery.FenceCluster;
import dev.quorate.change.recovery.Recovery;
import dev.quorate.change.replacement.ReplaceMember;
import dev.quorate.change.up.ClusterUp;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.cluster.records.UnfinishedOperation.Kind;
import dev.quorate.cluster.records.UnfinishedOperations;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.testing.Golden;
import java.lang.reflect.Constructor;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the real operations do about each unfinished one. */
class OperationRulesTest {

    /** By name, because most are private to their features. */
    private static final String OPERATIONS = """
            feature.admin.member.ManualStart$RemoveDropIn
            feature.admin.pki.ReplaceExpiredAuthority
            feature.admin.pki.InstallCertificates
            feature.admin.pki.IssueForAdopted
            feature.admin.pki.TrustOldAuthority
            feature.admin.pki.RotateAuthority
            feature.admin.cluster.RepairRehearsal
            feature.admin.cluster.GuardCluster
            feature.admin.cluster.RestartMembers
            feature.admin.cluster.ShrinkCluster
            feature.admin.cluster.UpdateFromHosts
            feature.admin.cluster.ClusterDown
            feature.admin.cluster.upgrade.ChangeVersion
            feature.rescue.snapshot.BackupAgentChange
            feature.rescue.snapshot.ScheduleChange
            feature.data.kube.RestartApiServers
            feature.practice.sandbox.CompleteSandbox
            feature.practice.sandbox.MemberChange
            feature.practice.sandbox.PurgeSandbox
            feature.practice.sandbox.SandboxUp
            feature.practice.drill.EndDrill
            feature.practice.drill.StartDrill
            change.certificate.AddAuthority
            change.runner.ShareJournal
            change.up.StartStoppedMembers
            change.replacement.ReplaceMember
            change.tls.TurnOnTls
            change.kubernetes.KubeadmRenewal
            change.recovery.AbortRecovery
            change.recovery.ForceInPlace
            change.recovery.RejoinMembers
            change.recovery.RebuildMember
            change.recovery.RecoverCertificates
            change.recovery.RecoverAuthentication
            change.recovery.FenceCluster
            """;

    @TempDir
    private Path home;

    private KnownCluster cluster;

    @BeforeEach
    void oneMember() {
        cluster = KnownCluster.of(
                ClusterDocument.parse(
                        home.resolve("prod.yaml"), "name: prod\nmembers: [{name: etcd1, address: 10.0.0.1}]\n"),
                new ClusterDirectory(home.resolve("prod")));
        JoinedMembers.keep(cluster.clusterDirectory(), cluster.spec());
        ClusterFile.write(cluster.clusterDirectory().state(StateFile.TLS_SWITCH).path(), "a phase is on record", true);
    }

    @Test
    void onlyASwitchToTlsAndARotationOfTheRollingChangesTakeAnotherTarget() {
        assertThat(List.of(Kind.SETTINGS, Kind.RESTART, Kind.VERSION, Kind.ROTATION, Kind.TLS_SWITCH))
                .filteredOn(OperationRules::takesAnotherTarget)
                .containsExactly(Kind.ROTATION, Kind.TLS_SWITCH);
    }

    @Test
    void theAnswersAreTheFrozenOnes() throws ReflectiveOperationException {
        StringBuilder answers = new StringBuilder();

        operations()
                .forEach((name, operation) -> answers.append("%s\n  ends:%s\n  waits for:%s\n"
                        .formatted(
                                name,
                                those(other -> ends(operation, other)),
                                those(other -> waits(operation, other)))));
        answers.append("cluster abort\n  ends:%s\n".formatted(those(OperationRules::abortEnds)));

        Golden.of(OperationRulesTest.class).check("answers.txt", answers.toString());
    }

    @Test
    void fencingAndComparingWaitForNothing() {
        assertThat(those(other -> waits(new ClusterUp(PlanOptions.COMPARISON), other)))
                .isEmpty();
        assertThat(those(other -> waits(new FenceCluster(), other))).isEmpty();
    }

    private boolean ends(ClusterOperation operation, UnfinishedOperation other) {
        return OperationRules.of(operation, other, cluster) == OperationRules.Verdict.ENDS;
    }

    private boolean waits(ClusterOperation operation, UnfinishedOperation other) {
        return OperationRules.of(operation, other, cluster) == OperationRules.Verdict.WAITS;
    }

    private static String those(Predicate<UnfinishedOperation> chosen) {
        return unfinished().entrySet().stream()
                .filter(each -> chosen.test(each.getValue()))
                .map(each -> " " + each.getKey())
                .collect(Collectors.joining());
    }

    private static Map<String, UnfinishedOperation> unfinished() {
        Map<String, UnfinishedOperation> all = new TreeMap<>();
        for (Kind kind : Kind.values()) {
            UnfinishedOperation begun = UnfinishedOperation.of(kind, "a command", "prod");
            switch (kind) {
                case RENEWAL, RECOVERY -> all.put(kind.name(), begun);
                case SETTINGS, RESTART, VERSION, ROTATION, TLS_SWITCH -> {
                    all.put(kind.name(), begun);
                    all.put(kind + "/exclusive", begun.inPhase("", true));
                }
                case GROW, SHRINK, REPLACEMENT -> {
                    for (String member : List.of("etcd1", "etcd2")) {
                        all.put(kind + "/" + member, begun.about(member));
                        if (kind != Kind.GROW) {
                            all.put(
                                    kind + "/" + member + "-left",
                                    UnfinishedOperations.afterLeaving(begun.about(member), "prod"));
                        }
                    }
                }
            }
        }
        all.put("ROTATION/back", UnfinishedOperations.returnToOldAuthority("prod"));
        return all;
    }

    private Map<String, ClusterOperation> operations() throws ReflectiveOperationException {
        Map<String, ClusterOperation> all = new TreeMap<>();
        for (String name : OPERATIONS.lines().toList()) {
            Class<?> type = Class.forName("dev.quorate." + name);
            all.put(type.getSimpleName(), (ClusterOperation) create(type));
        }
        all.put("ClusterUp", new ClusterUp(PlanOptions.NONE));
        all.put("ClusterUp, editing", new ClusterUp(PlanOptions.NONE).editingFile());
        all.put("ClusterUp, growing", ClusterUp.growing(cluster.spec().members(), PlanOptions.NONE));
        all.put("ReplaceMember, migrating", ((ReplaceMember) create(ReplaceMember.class)).partOf(cluster));
        return all;
    }

    private Object create(Class<?> type) throws ReflectiveOperationException {
        Constructor<?> constructor = Stream.of(type.getDeclaredConstructors())
                .max(Comparator.comparingInt(Constructor::getParameterCount))
                .orElseThrow();
        List<Object> arguments = new ArrayList<>();
        for (Class<?> parameter : constructor.getParameterTypes()) {
            arguments.add(sample(parameter));
        }
        constructor.setAccessible(true);
        return constructor.newInstance(arguments.toArray());
    }

    /** Null for what only a plan needs. */
    private Object sample(Class<?> type) throws ReflectiveOperationException {
        return switch (type.getSimpleName()) {
            case "boolean" -> false;
            case "String" -> "a command";
            case "Optional" -> Optional.empty();
            case "List" -> List.of();
            case "Set" -> Set.of();
            case "KnownCluster" -> cluster;
            case "Recovery" -> new Recovery(PlanOptions.NONE, 0, "token", Set.of(), Clock.systemUTC());
            case "NodeSpec" -> cluster.member("etcd1");
            case "EtcdVersion" -> cluster.spec().etcd().version();
            case "PlanOptions" -> PlanOptions.NONE;
            case "ClusterUp", "ReplaceMember", "VersionHop" -> create(type);
            default -> type.isEnum() ? type.getEnumConstants()[0] : null;
        };
    }
}
