package dev.quorate.change.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.backup.salvage.BaseSnapshots;
import dev.quorate.base.failure.Hint;
import dev.quorate.cluster.data.KnownMembership;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.format.datadir.LogEnd;
import dev.quorate.format.datadir.LogPosition;
import dev.quorate.format.datadir.MemberDatabase;
import dev.quorate.format.datadir.MemberLog;
import dev.quorate.format.store.StoredCluster;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.file.SpecWriter;
import dev.quorate.session.StateDirectory;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.TestNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SurvivorsTest {
    private static final BaseSnapshots NO_SNAPSHOTS =
            BaseSnapshots.of(new StateDirectory(Path.of("unused")), List.of());

    private static final AtomicLong IDS = new AtomicLong();

    @TempDir
    private Path home;

    @Test
    void copiesOfOneMemberAreNoQuorum() {
        Survivor original = survivor(7, 9, Optional.empty());

        assertThat(Survivors.of(
                                List.of(original, new Survivor(original.node(), original.data())),
                                KnownMembership.of(3))
                        .haveQuorum())
                .isFalse();
    }

    @Test
    void areRefusedBeforeAnyMemberStopsIfThisMachineHasNoRoomForThem() throws Exception {
        assertThat(check(20_000)).isEqualTo(StepState.done());
        assertThat(check(1L << 60))
                .isInstanceOfSatisfying(
                        StepState.Blocked.class,
                        refusal -> assertThat(refusal.reason())
                                .startsWith("this machine has no room for the surviving data")
                                .contains(home.toString()));
    }

    private StepState check(long size) throws InterruptedException {
        Survivor small = survivor(7, 9, Optional.empty());
        var stored = new StoredCluster(Optional.empty(), 9, 2, List.of(), false, List.of(), Map.of(), List.of(), 0, 1);
        var data = new DataDirectory(
                small.data().log(),
                Optional.of(new MemberDatabase(9, Optional.empty(), size, stored)),
                Optional.empty());
        var choice = new SurvivorChoice(
                prod(), List.of(), KnownMembership.of(3), Optional.of("etcd1"), NO_SNAPSHOTS, Optional.empty());
        var saved = new SurvivingData(home.resolve("snapshots/survivor.db"), Optional.empty());
        Survivors found = Survivors.of(List.of(new Survivor(small.node(), data)), KnownMembership.of(1));
        return new CheckSurvivors(choice, saved, Optional.of(found), _ -> {}).inspect();
    }

    @Test
    void aMajorityWithItsDataIsStartedOnlyAfterAnUnfinishedRecoveryIsAborted() throws Exception {
        var choice = new SurvivorChoice(
                prod(), List.of(), KnownMembership.of(1), Optional.empty(), NO_SNAPSHOTS, Optional.empty());
        Survivors majority = Survivors.of(List.of(survivor(7, 9, Optional.empty())), KnownMembership.of(1));
        assertThat(choice.refusal(majority).toString())
                .contains("cluster up prod")
                .doesNotContain("abort");

        Path record = prod().clusterDirectory().state(StateFile.RECOVERY).path();
        Files.createDirectories(record.getParent());
        Files.createFile(record);

        assertThat(choice.refusal(majority).toString()).contains("run 'recover abort prod'");
        assertThat(choice.refusal(Survivors.NONE).toString()).doesNotContain("abort");
    }

    private KnownCluster prod() {
        ClusterSpec spec = ClusterSpec.of("prod", List.of(NodeSpec.of("etcd1", "10.0.0.1")));
        return KnownCluster.of(
                ClusterDocument.parse(home.resolve("cluster.yaml"), SpecWriter.write(spec, "For a test.")),
                new StateDirectory(home));
    }

    @Test
    void aChosenMemberWithoutDataIsRefused() {
        SurvivorChoice choice = new SurvivorChoice(
                prod(), List.of(), KnownMembership.of(3), Optional.of("etcd1"), NO_SNAPSHOTS, Optional.empty());

        assertThat(choice.refusal(Survivors.of(List.of(), KnownMembership.of(3))))
                .contains(StepState.blocked(
                        "etcd1 has no data that etcd can start with",
                        Hint.diagnose("to see the data of each member, run: recover prod")));
    }

    @Test
    void aChosenMemberIsUsedEvenIfItHasAQuorumOfItsOwn() {
        SurvivorChoice choice = new SurvivorChoice(
                prod(), List.of(), KnownMembership.of(3), Optional.of("etcd1"), NO_SNAPSHOTS, Optional.empty());

        assertThat(choice.refusal(Survivors.of(List.of(survivor(7, 9, Optional.empty())), KnownMembership.of(1))))
                .isEmpty();
    }

    @Test
    void areRefusedIfTheyHaveAQuorum() {
        assertThat(refusal(5, 7, 7)).isEmpty();
        assertThat(refusal(3, 7, 7)).contains("the cluster is not lost: 2 of 3 members have their data");
    }

    /** While the survivor is being stopped, nobody tells an empty member that the cluster exists already. */
    @Test
    void doNotCountAMemberThatHasOnlyStartedWithAnEmptyDirectory() {
        Survivor best = survivor(7, 22, Optional.empty());
        var stored = new StoredCluster(Optional.empty(), 22, 2, List.of(), false, List.of(), Map.of(), List.of(), 0, 1);
        var data = new DataDirectory(
                best.data().log(), Optional.of(new MemberDatabase(9, Optional.empty(), 1, stored)), Optional.empty());
        var kept = new Survivor(best.node(), data);

        assertThat(Survivors.of(List.of(kept, survivor(7, 3, Optional.empty())), KnownMembership.of(3))
                        .haveQuorum())
                .isFalse();
        assertThat(Survivors.of(List.of(kept, survivor(7, 22, Optional.empty())), KnownMembership.of(3))
                        .haveQuorum())
                .isTrue();
    }

    @Test
    void doNotCountAMemberThatItsOwnDataShowsAsRemoved() {
        Survivor removed = survivor(7, 22, Optional.empty());
        List<Member> left = List.of(new Member(-1, "etcd2", List.of(), List.of(), false));
        var stored = new StoredCluster(Optional.empty(), 22, 2, left, false, List.of(), Map.of(), List.of(), 0, 1);
        var data = new DataDirectory(
                removed.data().log(),
                Optional.of(new MemberDatabase(9, Optional.empty(), 1, stored)),
                Optional.empty());

        assertThat(Survivors.of(List.of(new Survivor(removed.node(), data)), KnownMembership.of(2))
                        .haveQuorum())
                .isFalse();
    }

    /** After an interrupted recovery, some members can have new data, whose log is shorter but has more. */
    @Test
    void areRefusedIfTheyAreFromDifferentClusters() {
        assertThat(refusal(5, 7, 255))
                .contains("the members have data from different clusters: etcd1 (cluster 7), etcd1 (cluster ff)");
    }

    @Test
    void reportDataThatCannotBeUsedAlthoughItMayHaveLaterWrites() {
        Survivor damaged = survivor(7, 9, Optional.of("the database is missing"));

        assertThat(Survivors.of(List.of(damaged), KnownMembership.of(3)).losses())
                .containsExactly("the data of etcd1, up to index 9, cannot be used: the database is missing");
    }

    @Test
    void sayThatTheDatabaseOfTheBestWasNotChecked() {
        Survivor unchecked = survivor(7, 9, Optional.empty());

        assertThat(Survivors.of(List.of(unchecked), KnownMembership.of(3)).losses())
                .containsExactly("the database of etcd1 was not checked for damage, because it was only read in part");
    }

    @Test
    void knowWhetherTheyHaveLessThanWasShown() {
        Survivors shown = Survivors.of(List.of(survivor(7, 9, Optional.empty())), KnownMembership.of(3));
        Survivors later = Survivors.of(List.of(survivor(7, 8, Optional.empty())), KnownMembership.of(3));

        assertThat(later.haveLessThan(shown)).isTrue();
        assertThat(shown.haveLessThan(later)).isFalse();
        assertThat(Survivors.of(List.of(), KnownMembership.of(3)).haveLessThan(shown))
                .isTrue();
    }

    private static String refusal(int voters, long... clusters) {
        List<Survivor> found = LongStream.of(clusters)
                .mapToObj(cluster -> survivor(cluster, 9, Optional.empty()))
                .toList();
        return Survivors.of(found, KnownMembership.of(voters))
                .refusal("prod", "start them")
                .map(StepState::toString)
                .orElse("");
    }

    private static Survivor survivor(long cluster, long index, Optional<String> damage) {
        LogPosition last = new LogPosition(2, index);
        LogEnd end = new LogEnd(Path.of("0.wal"), 0, 0);
        MemberLog log = new MemberLog(IDS.incrementAndGet(), cluster, last, 2, 1, index, false, end, Optional.empty());
        return new Survivor(
                TestNode.on(new FakeHost("etcd1"), Path.of("/var/lib/etcd")),
                new DataDirectory(log, Optional.empty(), damage));
    }
}
