package dev.quorate.feature.practice.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.feature.practice.sandbox.SandboxProcesses;
import dev.quorate.testing.TestPorts;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.Shell;
import dev.quorate.testing.etcd.SlowDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Drills, one after the other, on one cluster of local processes. */
@Timeout(300)
class DrillsIT {

    /** One for each thing that can be lost: a member's data, the quorum, all data, keys, the unity of the cluster, trust. */
    private static final List<String> MAIN_DRILLS = List.of("disk-lost", "quorum-lost", "all-lost", "keys-deleted");

    @TempDir
    private static Path home;

    private static DrillOperator operator;

    /** The members have a loopback network of their own: other tests must not take the ports of a member that is down. */
    @BeforeAll
    static void createCluster() throws IOException {
        String network = TestPorts.network();
        operator = new DrillOperator(
                home,
                "lab",
                IntStream.rangeClosed(1, 6).mapToObj(host -> network + host).toList());
        operator.create(
                EtcdBinaries.V3_6, "service: {manager: process}\nconfiguration: {options: {snapshot-count: 1000}}");
    }

    @AfterAll
    static void killMembers() {
        SandboxProcesses.endAllBelow(home);
    }

    static List<String> drills() {
        return operator.drills();
    }

    static List<String> otherDrills() {
        return drills().stream().filter(drill -> !MAIN_DRILLS.contains(drill)).toList();
    }

    @ParameterizedTest
    @FieldSource("MAIN_DRILLS")
    void isPassedByDoingWhatRecoverRecommends(String drill) throws Exception {
        operator.pass(drill);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("otherDrills")
    void everyOtherIsPassedByDoingWhatRecoverRecommends(String drill) throws Exception {
        operator.pass(drill);
    }

    @ParameterizedTest
    @ValueSource(strings = {"all-lost", "two-clusters", "failing-disk"})
    void dataIsPutBackWithoutARepair(String drill) {
        operator.giveUp(drill);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("drills")
    void isUndoneWithoutARepair(String drill) {
        operator.giveUp(drill);
    }

    @Test
    void damagedDatabasesAreSalvagedWithoutALoss() throws Exception {
        assertThat(operator.pass("all-damaged")).isZero();
    }

    @Tag("long")
    @Test
    void aSurvivorThatHadFallenBehindLosesNoMoreThanWasStated() throws Exception {
        String survivor = operator.clients().leader().equals("etcd3") ? "etcd2" : "etcd3";
        operator.beforeDisaster(() -> {
            SandboxProcesses.endAllBelow(operator.directory().resolve("members/" + survivor));
            LockSupport.parkNanos(Duration.ofSeconds(5).toNanos());
        });

        assertThat(operator.pass("quorum-lost")).isPositive();
    }

    @Tag("long")
    @Test
    void noSpaceRestartsNoMemberThatTheQuorumNeeds() {
        List<Long> before = List.of(process("etcd1"), process("etcd2"));
        String third = Long.toString(process("etcd3"));
        operator.after("Lower ", () -> Shell.run(home, List.of("kill", "-STOP", third)));

        Program.Result start = operator.attempt("drill start no-space lab --yes");
        List<Long> after = List.of(process("etcd1"), process("etcd2"));
        Shell.run(home, List.of("kill", "-CONT", third));
        operator.run("wait healthy; drill end --yes");

        assertThat(after).as(start.text()).isEqualTo(before);
        assertThat(start.errorText()).contains("quorum");
    }

    private static long process(String member) {
        return SandboxProcesses.below(operator.directory().resolve("members/" + member))
                .getFirst()
                .pid();
    }

    /** The mean since the member started is still good. */
    @Test
    void aLeaderWhoseDiskHasBecomeSlowIsToldToHandOver() throws Exception {
        operator.run("put /fast 1;".repeat(100));
        String slow = operator.clients().leader();
        try (var _ = operator.clients().writer();
                var _ = new SlowDisk(process(slow), "500ms")) {
            String assessment = operator.attempt("recover --dial-timeout 10s").output();

            assertThat(assessment).contains("the leader's disk is slow", "on the leader " + slow);
            operator.run(assessment.replaceFirst("(?s).*\ndo: (move-leader [^\n]+).*", "$1 --yes"));
            assertThat(operator.clients().leader()).isNotEqualTo(slow);
            assertThat(operator.run("recover --dial-timeout 10s").output())
                    .contains("lab: healthy", "slow disk on " + slow);
        }
    }

    @Test
    void doesNotStartWithoutTheNameOfTheCluster() {
        assertRefused("drill start quorum-lost", "confirmation is required");
        assertRefused("drill start random lab --yes", "runs only on the sandbox");
        assertRefused("drill start quorum-lost --yes", "you must specify the name of the cluster together with --yes");
    }

    @Test
    void neverStartsOnAProtectedCluster() {
        operator.run("protect lab");
        try {
            assertRefused(
                    "unlock 1m practice; drill start quorum-lost lab --yes", "is never allowed on a protected cluster");
        } finally {
            operator.run("unlock 1m practice; unprotect lab --yes");
        }
    }

    @Test
    void aDryRunShowsTheSnapshotBeforeTheDisasterAndStartsNothing() {
        assertThat(operator.run("drill start quorum-lost --dry-run").output())
                .containsSubsequence("Save a snapshot", "Crash ", "Move the data of ");

        assertRefused("drill check", "no drill is running");
        assertRefused("drill end", "no drill is running");
    }

    @Test
    void runsOneDrillAtATime() {
        operator.run("drill start keys-deleted lab --yes");

        Program.Result second = operator.attempt("drill start quorum-lost lab --yes");
        operator.run("drill end --yes");

        assertThat(second.error()).anyMatch(line -> line.contains("keys-deleted is still running"));
    }

    @Test
    void oldDataIsNotPutBackForAMemberThatWasRemovedByHand() throws InterruptedException {
        operator.run("drill start disk-lost lab --yes");
        String victim = Stream.of("etcd1", "etcd2", "etcd3")
                .filter(name ->
                        Files.exists(operator.directory().resolve("members/" + name + "/var/lib/etcd/.drill-member")))
                .findFirst()
                .orElseThrow();
        Waits.await("the member is removed")
                .pollInterval(Duration.ofMillis(500))
                .until(() ->
                        operator.attempt("member remove " + victim + " --yes").status() == 0);

        Program.Result early = operator.attempt("drill end --yes");
        operator.run("member replace " + victim + " --yes; drill end --yes");

        assertThat(early.error()).anyMatch(line -> line.contains("its old data cannot be restored"));
    }

    private static void assertRefused(String line, String reason) {
        Program.Result result = operator.attempt(line);

        assertThat(result.status()).isNotZero();
        assertThat(result.error()).anyMatch(error -> error.contains(reason));
        assertThat(operator.directory().resolve("drill")).doesNotExist();
    }
}
