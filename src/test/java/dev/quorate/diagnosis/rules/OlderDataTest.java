package dev.quorate.diagnosis.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.backup.snapshot.LastSnapshot;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.records.RevisionRecord;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.session.health.MemberHashes;
import dev.quorate.session.health.RevisionGap;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OlderDataTest {
    private static final String FROM_ETCD3 = "recover force-new-cluster prod --from etcd3";
    private static final String REBUILD_ETCD3 = "recover member etcd3 prod";
    private static final String DISCARD_ETCD3 = REBUILD_ETCD3 + " --discard-writes";

    private final BrokenCluster two = new BrokenCluster().serving().serving();

    @Test
    void keepsTheDataOfAStoppedMemberIfTheOthersStartedEmpty() {
        assertThat(commands(two.stoppedAt(5000))).containsExactly(FROM_ETCD3, DISCARD_ETCD3);
    }

    @Test
    void keepsThatDataAlthoughTheEmptyClusterHasNearlyReachedItsRevision() {
        assertThat(commands(two.stoppedAt(150).had(5000, false))).containsExactly(FROM_ETCD3, DISCARD_ETCD3);
    }

    @Test
    void prefersASnapshotThatIsNewerThanTheStoppedMember() {
        assertThat(commands(two.stoppedAt(1000).had(5000, false).saved(snapshot(4000))))
                .startsWith("recover restore a.db prod", FROM_ETCD3);
    }

    /** cluster up compares them again, in the right order. */
    @Test
    void aMemberThatWasReadAfterTheLeaderMayBeSlightlyAhead() {
        assertThat(commands(two.stoppedAt(101))).containsExactly("cluster up prod --start-only");
    }

    @Test
    void rebuildsASingleMemberThatLacksWrites() {
        assertThat(commands(two.serving().lacking(7))).containsExactly(REBUILD_ETCD3);
    }

    @Test
    void restoresASnapshotIfAllMembersStartedEmpty() {
        assertThat(commands(two.serving().had(5000, false).saved(snapshot(4000))))
                .startsWith("recover restore a.db prod");
    }

    @Test
    void doesNotRecommendASnapshotOfTheEmptyCluster() {
        assertThat(commands(two.serving().had(5000, false).saved(snapshot(90))))
                .startsWith("snapshot list --context prod");
    }

    @Test
    void looksAtASilentHostBeforeGivingUpItsData() {
        assertThat(two.off().had(5000, false).diagnosis().advice().getFirst().effect())
                .startsWith("start the host of etcd3");
    }

    @Test
    void acceptsTheSmallerLossOfARestoreBySomebodyElse() {
        assertThat(two.serving().had(150, false).assessment().condition()).isEqualTo(ClusterCondition.HEALTHY);
    }

    @Test
    void keepsTheSmallerOfTwoClustersOnlyIfTheLargerIsKnownToHaveLostItsData() {
        two.serving().answering(1, "etcd1", 100).answering(1, "etcd2", 100).answering(2, "etcd3", 5000);

        assertThat(commands(two)).containsExactly(REBUILD_ETCD3, FROM_ETCD3);
        assertThat(commands(two.had(4000, false))).containsExactly(FROM_ETCD3, REBUILD_ETCD3);
    }

    private static LastSnapshot snapshot(long revision) {
        return new LastSnapshot(Path.of("a.db"), Instant.EPOCH, revision);
    }

    private static List<String> commands(BrokenCluster cluster) {
        return cluster.diagnosis().advice().stream().map(Advice::command).toList();
    }

    @Test
    void comparesTheDataBeforeItGivesUpAServingMemberThatIsSlightlyAhead() {
        var gap =
                new RevisionGap(100, Map.of(new Endpoint("10.0.0.2:2379"), 99L, new Endpoint("10.0.0.3:2379"), 99L), 3);

        assertThat(two.serving()
                        .with(new MemberHashes(99, Map.of(), gap, List.of()))
                        .diagnosis()
                        .advice())
                .extracting(Advice::action)
                .containsExactly(Action.COMPARE_DATA, Action.REBUILD_MEMBER, Action.FORCE_FROM_MEMBER);
    }

    @Test
    void continuesFromADamagedMemberThatHasMoreThanAllThatServe() {
        var gap = new RevisionGap(100, Map.of(new Endpoint("10.0.0.2:2379"), 99L), 2);

        assertThat(commands(two.withDatabaseOnly(500).with(new MemberHashes(99, Map.of(), gap, List.of()))))
                .contains("recover force-new-cluster prod --from etcd3")
                .doesNotContain("recover force-new-cluster prod --from etcd1");
    }

    @Test
    void keepsTheOriginalMemberAfterANewClusterHasPassedItsRevision() {
        DataDirectory kept = MemberFixtures.dataAt(3, 50, 10).orElseThrow();
        var original = new DataDirectory(
                MemberFixtures.log(MemberFixtures.CLUSTER + 1, 2, 10), kept.database(), Optional.empty());
        two.stopped(MemberFixtures.findings(Optional.of(original), "", List.of()));
        assertThat(commands(two)).containsExactly(REBUILD_ETCD3);

        two.highest = Optional.of(
                new RevisionRecord(Path.of("revision"), Instant.EPOCH, 50, true, RevisionRecord.Break.OTHER_ID));

        assertThat(two.diagnosis().steps()).as("both choices give data up").isEmpty();

        assertThat(commands(two)).containsExactly(FROM_ETCD3, REBUILD_ETCD3);
    }
}
