package dev.quorate.diagnosis.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.RunReports;
import dev.quorate.cluster.node.SampleFacts;
import dev.quorate.diagnosis.collect.RememberedFindings;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.LocalRecords;
import dev.quorate.diagnosis.evidence.RunEvidence;
import dev.quorate.diagnosis.evidence.ServingEvidence;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.diagnosis.result.Observation;
import dev.quorate.diagnosis.result.SeenDiagnosis;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberHashes;
import dev.quorate.session.health.RevisionGap;
import dev.quorate.session.health.UncomparedMember;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code status} and {@code recover} say after {@code recover} has found something that the endpoints do not show. */
class RememberedFindingsTest {
    private static final Instant NOW = Instant.parse("2026-12-18T12:00:00Z");
    private static final Map<String, Integer> DIFFERENT = Map.of("etcd1", 7, "etcd2", 7, "etcd3", 8);
    private static final Map<String, Integer> SAME = Map.of("etcd1", 7, "etcd2", 7, "etcd3", 7);
    private static final String NO_SPACE = "memberID:1 alarm:NOSPACE ";

    @TempDir
    private Path directory;

    @Test
    void corruptionFoundDuringAnotherAlarmIsRemembered() {
        recover(new BrokenCluster().serving(NO_SPACE).serving().serving().measured(DIFFERENT, Map.of()));

        assertThat(status(NOW)).isEqualTo(ClusterCondition.CORRUPT);
        assertThat(status(NOW.plus(Duration.ofDays(1)))).isEqualTo(ClusterCondition.CORRUPT);
    }

    @Test
    void aFullDiskFoundDuringAnAlarmIsRemembered() {
        recover(new BrokenCluster().serving(NO_SPACE).serving().servingOnFullDisk());

        assertThat(status(NOW)).isEqualTo(ClusterCondition.SERVES_ON_FULL_DISK);
    }

    @Test
    void onlyACompleteComparisonClearsCorruption() {
        recover(three().measured(DIFFERENT, Map.of()));

        assertThat(recover(three().with(uncompared(UncomparedMember.Reason.TIMED_OUT)))
                        .condition())
                .isEqualTo(ClusterCondition.CORRUPT);
        recover(new BrokenCluster()
                .serving()
                .serving()
                .stopped(2, 9)
                .with(uncompared(UncomparedMember.Reason.NOT_SERVING)));
        assertThat(status(NOW)).isEqualTo(ClusterCondition.CORRUPT);

        assertThat(recover(three().measured(SAME, Map.of())).healthy()).isTrue();
        assertThat(status(NOW)).isEqualTo(ClusterCondition.HEALTHY);
    }

    @Test
    void aClusterThatCouldNotBeComparedIsNotHealthy() {
        Diagnosis found = recover(three().with(uncompared(UncomparedMember.Reason.TIMED_OUT)));

        assertThat(found.condition()).isEqualTo(ClusterCondition.UNVERIFIED);
        assertThat(found.unchecked()).contains(Observation.unknown(Observation.Subject.DATA_HASHES, "etcd3", "why"));
        assertThat(found.steps()).extracting(Advice::action).containsExactly(Action.COMPARE_SLOWLY);
    }

    @Test
    void advisesALoginAsRootOnlyIfNoMemberGaveItsHash() {
        MemberHashes none = uncompared(UncomparedMember.Reason.FAILED);
        var some = new MemberHashes(
                100, Map.of(new Endpoint("http://etcd1:2379"), 7), RevisionGap.NONE, none.uncompared());

        assertThat(recover(three().with(none)).steps())
                .extracting(Advice::action)
                .containsExactly(Action.LOG_IN);
        assertThat(recover(three().with(some)).steps())
                .extracting(Advice::action)
                .containsExactly(Action.DIAGNOSE);
    }

    @Test
    void aLearnerCannotBeComparedAndIsNotAFault() {
        Diagnosis found = recover(three().with(uncompared(UncomparedMember.Reason.LEARNER)));

        assertThat(found.healthy()).isTrue();
        assertThat(found.unchecked()).contains(Observation.skipped(Observation.Subject.DATA_HASHES, "etcd3", "why"));
    }

    @Test
    void aDeletedDatabaseIsRememberedUntilTheHostsAreCheckedAgain() {
        BrokenCluster cluster = three();
        cluster.runs = new RunEvidence(
                new RunReports(
                        Map.of("etcd1", List.of(SampleFacts.of(HostFact.Kind.AT_RISK, "db was deleted", "copy it"))),
                        Map.of()),
                Optional.empty());

        recover(cluster);
        assertThat(status(NOW)).isEqualTo(ClusterCondition.AT_RISK);

        recover(three());
        assertThat(status(NOW)).isEqualTo(ClusterCondition.HEALTHY);
    }

    @Test
    void aLearnerWithItsDiskDoesNotMakeAMajority() {
        assertThat(withDisks(three().serving().asLearner(), "etcd1", "etcd2").hasDisksAgain())
                .isTrue();
        assertThat(withDisks(three().serving().asLearner(), "etcd1", "etcd4").hasDisksAgain())
                .isFalse();
    }

    private static ClusterEvidence withDisks(BrokenCluster cluster, String one, String other) {
        List<HostFact> mounted = List.of(HostFact.of(HostFact.Kind.DISK_MOUNTED, "/data is mounted again"));
        cluster.runs =
                new RunEvidence(new RunReports(Map.of(one, mounted, other, mounted), Map.of()), Optional.empty());
        return cluster.evidence();
    }

    @Test
    void aRestartOfAllMembersEndsEveryFindingButCorruption() {
        ClusterState state = three().evidence().state().orElseThrow();

        recover(new BrokenCluster().serving().serving().servingOnFullDisk());
        SeenDiagnosis.endBefore(new ClusterDirectory(directory), state, NOW.minusSeconds(1), NOW);
        assertThat(status(NOW)).isEqualTo(ClusterCondition.SERVES_ON_FULL_DISK);
        SeenDiagnosis.endBefore(new ClusterDirectory(directory), state, NOW.plusSeconds(1), NOW);
        assertThat(status(NOW)).isEqualTo(ClusterCondition.HEALTHY);

        recover(three().measured(DIFFERENT, Map.of()));
        SeenDiagnosis.endBefore(new ClusterDirectory(directory), state, NOW.plusSeconds(1), NOW);
        assertThat(status(NOW)).isEqualTo(ClusterCondition.CORRUPT);
    }

    private static MemberHashes uncompared(UncomparedMember.Reason reason) {
        return new MemberHashes(100, Map.of(), RevisionGap.NONE, List.of(new UncomparedMember("etcd3", reason, "why")));
    }

    private static BrokenCluster three() {
        return new BrokenCluster().serving().serving().serving();
    }

    private Diagnosis recover(BrokenCluster cluster) {
        ClusterEvidence evidence = cluster.evidence();
        Assessment found =
                DiagnosisRules.assess(evidence.with(records(evidence.state().orElseThrow(), NOW)));
        new RememberedFindings(found, new ClusterDirectory(directory)).remember(NOW);
        return found.diagnosis();
    }

    /** The condition that {@code status} shows when the endpoints look healthy. */
    private ClusterCondition status(Instant now) {
        ClusterState state = three().evidence().state().orElseThrow();
        return DiagnosisRules.assess(ClusterEvidence.ofEndpoints(
                        state, "", ServingEvidence.NONE, Optional.empty(), records(state, now)))
                .condition();
    }

    private LocalRecords records(ClusterState state, Instant now) {
        return new LocalRecords(
                now, SeenDiagnosis.of(new ClusterDirectory(directory), state, now), List.of(), false, false);
    }
}
